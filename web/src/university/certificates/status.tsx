// SPDX-License-Identifier: Apache-2.0
// Finds certificates, and whether they still agree with the records.
import {findOutdated} from "jotchain/certificate_status";
import type {
  CertificateRecord, CertificateSite, Correction, ListOptions, Row,
} from "jotchain/types";
import {type Grade, keysOfEnrolment} from "../campus/data";
import {type Listed, StatusPill} from "../../certificates/kind";
import type {SitePlace} from "../../certificates/site_place";
import {network} from "../../state/network";
import {useQuery} from "../../state/query";
import {listAllRecords, listRecords, readRecord, readRecords} from "../../state/records";
import {linkTo} from "../../state/router";
import {client} from "../../state/session";
import {t} from "../../texts";
import "../texts/en_pages";
import {formatList, labelOf} from "../../texts/format";
import {listAdmins} from "../../widgets/values";
import {SOURCES, type Scope} from "./notices";

/** A record with what lists show about it.  `holder` is the current name, or else the ID. */
export type Certificate = CertificateRecord & Listed & {subject: string; corrections: Correction[]};

const NEWEST_CHECKED = 50;
const CHANGED_STUDENTS_CHECKED = 20;

export const SITE = "certificate_site";
export const readSite = () => readRecord<CertificateSite>(SITE, "site");

export const findPlace = (): SitePlace => ({
  sites: SITE, logos: "certificate_logo", key: "site", page: "#certificates",
  issued: "certificates", sources: ["certificates", "students", "grades"],
  actions: {setSite: "set_certificate_site", setLogo: "set_certificate_logo", publish: "record_publication"},
  usualName: network.value.name, advice: t.certificates.askForSite(listAdmins()),
  texts: t.certificates,
});

export const titleOf = (isTranscript: boolean) =>
  isTranscript ? t.certificates.transcript : t.certificates.certificate;

/** Returns a function that gives the name for a key, or else the key itself. */
export async function readNames(collection: "students" | "courses", keys: string[]) {
  const rows = await readRecords<{name: unknown}>(collection, keys);
  return (key: string) => {
    const name = rows.get(key)?.value.name;
    return typeof name === "string" ? name : key;
  };
}

export async function addStatus(rows: Row<CertificateRecord>[]): Promise<Row<Certificate>[]> {
  const records = rows.map(({value}) => value);
  const [outdated, nameOfStudent, nameOfCourse, site] = await Promise.all([
    findOutdated(client, records),
    readNames("students", records.map(({student}) => student)),
    readNames("courses", records.map(({courses}) => courses[0])),
    readSite(),
  ]);
  return rows.map((row) => {
    const {id, state, student, courses, transcript} = row.value;
    const subject = courses.length === 1 ? nameOfCourse(courses[0]) : titleOf(transcript);
    const corrections = outdated.get(id) ?? [];
    const status = state === "withdrawn" ? row.value.replaced_by ? "replaced" : state
      : state === "issued" && site?.value.published?.left_out.includes(id) ? "rejected"
      : corrections.length > 0 ? "outdated" : state;
    return {...row, value: {...row.value, status, subject, corrections, record: student,
      holder: nameOfStudent(student)}};
  });
}

/** Leaves out the private values, because credentials are long. */
const listPublic = (options: ListOptions) =>
  listAllRecords<CertificateRecord>("certificates", {...options, private: false});
const listOfStudent = (student: string) => listPublic({where: {student}, sort: "-issued_at"});

/** Returns the certificates whose grade in this course was written again after their proof. */
async function listRegraded(course: string) {
  const rows = (await listPublic({q: `"${course}"`, where: {state: "issued"}}))
    .filter(({value}) => value.courses.includes(course));
  const keysOf = ({value: {student}}: Row<CertificateRecord>) => keysOfEnrolment({course, student});
  const grades = await readRecords<Grade>("grades", rows.flatMap(keysOf), {private: false});
  const gradeOf = (row: Row<CertificateRecord>) =>
    keysOf(row).map((key) => grades.get(key)).find((grade) => grade?.value.course === course);
  return rows.filter((row) => (gradeOf(row)?.height ?? Infinity) > row.value.proven);
}

async function listChangedStudents() {
  const {transactions} = await client.transactions({limit: 200});
  const records = transactions.flatMap(({records}) => records);
  const gradeKeys = records.flatMap(({collection, key}) => collection === "grades" ? key : []);
  // With more slashes, a key does not show where the ID of the student begins.
  const unclear = await readRecords<Grade>("grades",
    gradeKeys.filter((key) => key.split("/").length > 2), {private: false});
  const students = records.flatMap(({collection, key}) => collection === "students" ? key
    : collection === "grades" ? unclear.get(key)?.value.student ?? key.split("/")[1] : []);
  return [...new Set(students)].slice(0, CHANGED_STUDENTS_CHECKED);
}

/** Returns the newest certificates, and those of the students whose records were changed last. */
async function listRecent() {
  const {records, next} = await listRecords<CertificateRecord>("certificates",
    {where: {state: "issued"}, sort: "-issued_at", limit: NEWEST_CHECKED, private: false});
  for (const student of next ? await listChangedStudents() : [])
    records.push(...await listOfStudent(student));
  return [...new Map(records.map((row) => [row.key, row])).values()];
}

/** Without a student or a course, this checks only recent work.  The list checks everything. */
export async function describeOutdated({student, course}: Scope) {
  const candidates =
    student ? listOfStudent(student) : course ? listRegraded(course) : listRecent();
  const rows = (await addStatus(await candidates)).filter(({value}) => value.status === "outdated");
  if (rows.length === 0) return undefined;
  const names = [...new Set(rows.map(({value}) => value.holder))];
  const holders = names.length > 3 ? t.certificates.students(names.length) : formatList(names);
  return {
    title: t.certificates.outdatedCount(rows.length),
    text: t.certificates.issuedTo(holders),
    link: linkTo("certificates", rows.length > 1 ? "outdated" : rows[0].key),
  };
}

export function CertificatesOf({student}: {student: string}) {
  const {data: rows} =
    useQuery([...SOURCES, SITE], () => listOfStudent(student).then(addStatus), [student]);
  return !rows?.length ? null : <section>
    <h2>{labelOf("certificates")}</h2>
    <ul>{rows.map(({key, value}) => <li key={key} class="between">
      <a href={linkTo("certificates", key)}>{value.subject}</a>
      <StatusPill status={value.status} texts={t.certificates}/>
    </li>)}</ul>
  </section>;
}
