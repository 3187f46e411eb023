// SPDX-License-Identifier: Apache-2.0
// What the university adds to the application.
import {collections} from "../state/network";
import type {Page} from "../state/router";
import type {GuideTask, Template} from "../state/template";
import {addTexts, t} from "../texts";
import {labelOf} from "../texts/format";
import {Starts, describeResult, linkToActivity, useTasks} from "./home";
import english from "./texts/en";

type Part = {icon: string; unlisted: string[]; pages: [string, Page][]};

/** By the main collection of each part. */
const PARTS: Record<string, Part> = {
  students: {icon: "person", unlisted: [], pages: [
    ["students", {load: async ([id]) => id ? (await import("./campus/student")).StudentPage
      : (await import("./campus/students")).StudentsPage}]]},
  certificates: {icon: "paper", unlisted: ["certificate_logo", "certificate_site"], pages: [
    ["certificates", {load: async () => (await import("./certificates/page")).CertificatesPage}],
    ["issue", {load: async () => (await import("./certificates/issue_page")).IssuePage}]]},
  courses: {icon: "book", unlisted: ["enrolled", "enrolments", "former_enrolments", "grades"],
    pages: [
      ["courses", {load: async () => (await import("./campus/courses")).CoursesPage}]]},
  proposals: {icon: "vote", unlisted: ["votes"], pages: [
    ["proposals", {load: async () => (await import("./campus/votes")).VotesPage}]]},
  nfts: {icon: "token", unlisted: ["nft_pictures"], pages: [
    ["nfts", {load: async () => (await import("./campus/tokens")).TokensPage}]]},
};

const GUIDE = [
  {name: "cancel", icon: "book", page: "students", needs: "former_enrolments"},
  {name: "changeId", icon: "person", page: "students", needs: "former_enrolments"},
  {name: "grade", icon: "book", page: "courses", needs: "grades"},
  {name: "certify", icon: "paper", page: "students", needs: "certificate_site"},
] as const;

const listGuideTasks = (): GuideTask[] =>
  GUIDE.filter(({needs}) => collections.value.includes(needs))
    .map(({name, icon, page}) => ({icon, link: `#${page}`, texts: t.university.guide[name]}));

/** The other members of a certificate are technical.  Only an export has them. */
const listCertificateMembers = (): Map<string, string> => new Map([
  ["courses", labelOf("courses")], ["shows", t.university.certified], ["state", labelOf("state")]]);

const loadTexts = async (language: string): Promise<object> =>
  language === "de" ? (await import("./texts/de")).default : english;

/** `parts` are the collections of the university that the network has. */
export async function makeTemplate(parts: string[]): Promise<Template> {
  await addTexts(loadTexts);
  const keep = (...names: string[]): string[] => names.filter((name) => parts.includes(name));
  const isCertificates = (name: string): boolean => keep("certificates").includes(name);
  return {
    id: parts.join(),
    pages: new Map(parts.flatMap((name) => PARTS[name].pages)),
    lists: new Map(parts.map((name) => [name, PARTS[name].icon])),
    withRecordPages: keep("students", "courses", "certificates"),
    unlisted: parts.flatMap((name) => PARTS[name].unlisted),
    // Certificates are found through their students, because their records contain whole files.
    unsearched: keep("certificates"),
    internalFunctions: ["continue_certificate", "record_publication", "set_certificate_logo"],
    usualImports: ["register_student", "issue_grade"],
    dates: ["born"],
    roles: ["registrar", "teacher", "publisher", "reads_students", "reads_grades",
      "reads_certificates"],
    labels: () => t.university.labels,
    explainRole: (role) => role === "publisher" ? t.university.publisher : undefined,
    Starts, useTasks, linkToActivity, describeResult, listGuideTasks,
    describeActivity: (action) => new Map(Object.entries(t.university.did)).get(action),
    listShownMembers: (name) => isCertificates(name) ? listCertificateMembers() : undefined,
    notErasing: ["cancel_enrolment"],
    warnOfErasure: (names) =>
      names.some(isCertificates) ? t.university.eraseCertificates : undefined,
  };
}
