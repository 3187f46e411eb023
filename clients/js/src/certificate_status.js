// SPDX-License-Identifier: Apache-2.0
// Compares issued certificates with the current records, as `jotchain site` does.
/** @import {Client} from "./client.js" */
/** @import * as T from "./types.js" */

export const KEYS_PER_REQUEST = 40;

/** @param {Client} client @param {string} collection @param {string[]} keys */
export async function readRows(client, collection, keys, isPrivate = true) {
  const remaining = [...new Set(keys)];
  /** @type {Map<string, T.Row<any>>} */
  const rows = new Map();
  while (remaining.length > 0) {
    const key = remaining.splice(0, KEYS_PER_REQUEST);
    for await (const row of client.records(collection, {key, private: isPrivate, raw: true}))
      rows.set(row.key, row);
  }
  return rows;
}

/**
 * Returns a function that finds the grades of these certificates.  If an id contains a slash, the
 * key COURSE/STUDENT can belong to another pair, so the node searches for such a grade.
 * @param {Client} client @param {T.CertificateRecord[]} records
 */
async function readGrades(client, records) {
  const pairs = records.flatMap(({courses, student}) => courses.map((course) => [course, student]));
  const rows = [...(await readRows(client, "grades", pairs.map((pair) => pair.join("/")))).values()];
  const unclear = pairs.filter((pair) => pair.join("").includes("/"));
  for (const student of new Set(unclear.map(([, student]) => student)))
    for await (const row of client.records("grades", {where: {student}, private: true, raw: true}))
      rows.push(row);
  const byPair =
    new Map(rows.map((row) => [JSON.stringify([row.value.course, row.value.student]), row]));
  /** @param {T.CertificateRecord} record */
  return ({courses, student}) =>
    courses.map((course) => byPair.get(JSON.stringify([course, student])));
}

/**
 * Compares values, not digests: a corrected department gives the same name a new digest.
 * @param {T.CertificateRecord} record @param {(T.Row<any> | undefined)[]} rows
 * @returns {T.Correction[]}
 */
function compare({courses, shows}, [student, ...grades]) {
  if (!shows || Array.isArray(shows)) return [];
  const pairs = courses.map((course, index) =>
    ({course, then: shows.grades?.[index], now: grades[index]?.value.grade}));
  return [{then: shows.name, now: student?.value.name}, ...pairs]
    .filter(({then, now}) => then !== now)
    .map((pair) => ({...pair, now: typeof pair.now === "string" ? pair.now : undefined}));
}

/**
 * Returns the corrections of those certificates that are out of date, by their ids.  Pass records
 * without private values, because credentials are long.  The user must be a reader of students,
 * grades and certificates.
 * @param {Client} client @param {T.CertificateRecord[]} records
 */
export async function findOutdated(client, records) {
  const issued = records.filter(({state}) => state === "issued");
  const students = await readRows(client, "students", issued.map(({student}) => student));
  const gradesOf = await readGrades(client, issued);
  /** @param {T.CertificateRecord} record */
  const rowsOf = (record) => [students.get(record.student), ...gradesOf(record)];
  const changed =
    issued.filter((one) => rowsOf(one).some((row) => !row || row.height > one.proven));
  /** @type {Map<string, T.Correction[]>} */
  const outdated = new Map();
  for (const [id, {value}] of await readRows(client, "certificates", changed.map(({id}) => id))) {
    const corrections = compare(value, rowsOf(value));
    if (corrections.length > 0) outdated.set(id, corrections);
  }
  return outdated;
}

/**
 * Returns whether the website knows the last change of a record, such as a withdrawal.
 * @param {T.CertificateSite | undefined} site @param {{height: number}} row
 */
export const isPublished = (site, {height}) => height <= (site?.published?.height ?? 0);
