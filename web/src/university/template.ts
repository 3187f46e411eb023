// SPDX-License-Identifier: Apache-2.0
// What the university adds to the application.
import {collections} from "../state/network";
import type {Page} from "../state/router";
import type {CollectionTraits, GuideTask, Template} from "../state/template";
import {addTexts, t} from "../texts";
import {Starts, linkToActivity, useTasks} from "./home";
import english from "./texts/en";

type Part = CollectionTraits & {unlisted: string[]; pages: [string, Page][]};

/** By the main collection of each part. */
const PARTS: Record<string, Part> = {
  students: {
    icon: "person",
    unlisted: [],
    pages: [["students", {load: async () => (await import("./campus/student")).StudentsPage}]],
  },
  // The records contain whole files.  Only an export has their technical members.
  certificates: {
    icon: "paper",
    readableMembers: ["courses", "shows", "state"],
    unlisted: ["certificate_logo", "certificate_site"],
    pages: [
      ["certificates", {load: async () => (await import("./certificates/page")).CertificatesPage}],
      ["issue", {load: async () => (await import("./certificates/issue_page")).IssuePage}],
    ],
  },
  courses: {
    icon: "book",
    unlisted: ["enrolled", "enrolments", "former_enrolments", "grades"],
    pages: [["courses", {load: async () => (await import("./campus/course")).CoursesPage}]],
  },
  proposals: {
    icon: "vote",
    title: "description",
    unlisted: ["votes"],
    pages: [["proposals", {load: async () => (await import("./campus/votes")).VotesPage}]],
  },
  nfts: {
    icon: "token",
    unlisted: ["nft_pictures"],
    pages: [["nfts", {load: async () => (await import("./campus/tokens")).TokensPage}]],
  },
};

const GUIDE = [
  {name: "cancel", icon: "book", page: "students", needs: "former_enrolments"},
  {name: "changeId", icon: "person", page: "students", needs: "former_enrolments"},
  {name: "grade", icon: "book", page: "courses", needs: "grades"},
  {name: "certify", icon: "paper", page: "students", needs: "certificate_site"},
] as const;

const listGuideTasks = (): GuideTask[] =>
  GUIDE.filter(({needs}) => collections.value.includes(needs)).map(({name, icon, page}) => ({
    icon,
    link: `#${page}`,
    texts: t.university.guide[name],
  }));

const loadTexts = async (language: string): Promise<object> =>
  language === "de" ? (await import("./texts/de")).default : english;

/** `parts` are the collections of the university that the network has. */
export async function makeTemplate(parts: string[]): Promise<Template> {
  await addTexts(loadTexts);
  return {
    pages: new Map(parts.flatMap((name) => PARTS[name].pages)),
    collections: new Map(
      parts.flatMap((name): [string, CollectionTraits][] => [
        [name, PARTS[name]],
        ...PARTS[name].unlisted.map((one): [string, object] => [one, {}]),
      ]),
    ),
    functions: new Map([
      ["continue_certificate", "internal"],
      ["record_publication", "internal"],
      ["set_certificate_logo", "internal"],
      ["cancel_enrolment", "moving"],
    ]),
    dates: ["born"],
    roles: [
      "registrar",
      "teacher",
      "publisher",
      "reads_students",
      "reads_grades",
      "reads_certificates",
    ],
    words: () => t.university,
    Starts,
    useTasks,
    linkToActivity,
    listGuideTasks,
  };
}
