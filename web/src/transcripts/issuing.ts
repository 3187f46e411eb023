// SPDX-License-Identifier: Apache-2.0
// Signs certificates, with the page's signer or with `jotchain login --browser`.
import {NotFinalError, TerminalSigner} from "jotchain";
import {createCertificate} from "jotchain/certificates";
import type {CertificateRequest} from "jotchain/types";
import {numberOf} from "../certificates/rows";
import {findChange} from "../state/change_list";
import {type Change, save} from "../state/changes";
import {finalHeight} from "../state/network";
import {useQuery} from "../state/query";
import {listAllRecords, readRecord, readRecords} from "../state/records";
import {linkTo} from "../state/router";
import {client} from "../state/session";
import {requireTokenSigner} from "../state/signer";
import {t} from "../texts";
import {SITE, readSite} from "./status";

/** Returns what a certificate of this student can say, or null if there is no such student. */
async function readSources(id: string) {
  const [site, student, rows] = await Promise.all([readSite(),
    readRecord<{name: unknown; department: string}>("students", id),
    listAllRecords<{course: string; grade: unknown}>("grades", {where: {student: id}})]);
  if (!student) return null;
  const courses = await readRecords<{name: string}>("courses", rows.map(({value}) => value.course));
  const grades = rows.flatMap(({key, height, value: {course, grade}}) => {
    const row = courses.get(course);
    return !row || typeof grade !== "string" ? []
      : {key, course, grade, name: row.value.name, height: Math.max(height, row.height)};
  });
  const {name, department} = student.value;
  // A publication also writes the record of the site, but it does not delay certificates.
  const siteHeight = site && !site.value.published ? site.height : 0;
  return {site: site?.value, grades, height: student.height, siteHeight,
    student: {id, department, name: typeof name === "string" ? name : ""}};
}

export type Sources = NonNullable<Awaited<ReturnType<typeof readSources>>>;
export const useSources = (student: string) =>
  useQuery([SITE, "students", "grades", "courses"], () => readSources(student), [student]);
export const canCertify = ({student, grades}: Sources) => !!student.name && grades.length > 0;

/** Says which record is not final, or returns "".  The user's waiting corrections count too. */
export function describeDelay({student, height, siteHeight, grades}: Sources, courses?: string[]) {
  const isFinal = (collection: string, key: string, changedAt: number) =>
    changedAt <= finalHeight.value && findChange(collection, key)?.state.value !== "waiting";
  const chosen = grades.filter(({course}) => courses?.includes(course) ?? true);
  const open = chosen.find((grade) => !isFinal("grades", grade.key, grade.height));
  const texts = t.transcripts;
  if (open) return texts.notFinal(texts.gradeIn(open.name));
  if (!isFinal("students", student.id, height)) return texts.notFinal(texts.studentRecord);
  return siteHeight > finalHeight.value ? texts.notFinal(texts.siteAddress) : "";
}

function explainDelay(error: unknown): never {
  const {notFinal, otherSource} = t.transcripts;
  throw error instanceof NotFinalError ? new Error(notFinal(otherSource)) : error;
}

async function requireSaved(changes: Change[]) {
  for (const change of changes)
    if (!await change.waitUntilSaved()) throw new Error(change.note.value);
}

/** Returns when the node has accepted the certificate.  `saved` is settled by its block. */
export async function issue(request: CertificateRequest) {
  const {signer} = client;
  if (signer instanceof TerminalSigner) {
    const accepted = await signer.issueCertificate(client, request);
    return {id: accepted.certificate, saved: client.follow(accepted.id, {until: "block"})};
  }
  const {id, transactions} =
    await createCertificate(client, requireTokenSigner(), request).catch(explainDelay);
  const description = {title: `${t.transcripts.certificate} ${numberOf(id)}`,
    link: linkTo("certificates", id), records: [{collection: "certificates", key: id}]};
  const changes = [];
  for (const actions of transactions) changes.push(await save(actions, description));
  return {id, saved: requireSaved(changes)};
}
