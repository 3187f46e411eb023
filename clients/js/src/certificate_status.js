// SPDX-License-Identifier: Apache-2.0
// Compares issued certificates with the current records, as `jotchain site` does.
/** @import {Client} from "./client.js" */
/** @import * as T from "./types.js" */

const KEYS_PER_REQUEST = 40;

/** @param {Client} client @param {string} collection @param {string[]} keys */
async function readRows(client, collection, keys) {
  const remaining = [...new Set(keys)];
  /** @type {Map<string, T.Row<any>>} */
  const rows = new Map();
  while (remaining.length > 0) {
    const key = remaining.splice(0, KEYS_PER_REQUEST);
    for await (const row of client.records(collection, {key, private: true}))
      rows.set(row.key, row);
  }
  return rows;
}

/** @param {T.CertificateRecord} record */
const gradeKeys = ({courses, student}) => courses.map((course) => `${course}/${student}`);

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
  const grades = await readRows(client, "grades", issued.flatMap(gradeKeys));
  /** @param {T.CertificateRecord} record */
  const rowsOf = (record) =>
    [students.get(record.student), ...gradeKeys(record).map((key) => grades.get(key))];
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
