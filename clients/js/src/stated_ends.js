// SPDX-License-Identifier: Apache-2.0
// The last day of a certificate whose `until` is a private or a derived column.  The contract cannot
// read such a column, so the issuer states the day, and `jotchain site` compares it with the column.
/** @import {Client} from "./client.js" */
/** @import * as T from "./types.js" */
import {partOf} from "./certificate_kinds.js";
import {KEYS_PER_REQUEST} from "./certificate_status.js";
import {isSealed} from "./disclosures.js";
import {hasStatus} from "./errors.js";
import {readShownValues} from "./shown_values.js";

const UNREAD_CAUSES = ["withheld", "not_delivered"];

/** @typedef {{expires?: string, isHidden?: boolean, isLost?: boolean}} End */

/** Only an empty cell gives no end.  The day of one that is erased or cannot be computed is lost.
 * @param {T.CertificateKind} kind @param {Partial<T.Row<unknown>>} row @returns {End} */
export function findEnd(kind, {value, derived, missing}) {
  const {until} = kind;
  if (!until) return {};
  const cell =
    partOf(derived, until) ??
    readShownValues(kind, {record: "", members: [until]}, () => value)[until];
  if (typeof cell === "string") return {expires: cell};
  const cause = partOf(cell, "missing") ?? partOf(missing, until);
  if (cause && !UNREAD_CAUSES.includes(cause)) return {isLost: true};
  return {isHidden: !!cause || isSealed(cell)};
}

/**
 * Returns the ends by the keys of their records.  It is empty if the user may not read the table.
 * @param {Client} client @param {T.CertificateKind} kind @param {string[]} keys
 * @param {boolean} isPrivate whether the table has private columns
 */
export async function readStatedEnds(client, kind, keys, isPrivate) {
  /** @type {Map<string, End>} */
  const ends = new Map();
  try {
    for (const rest = [...new Set(keys)]; rest.length > 0;) {
      const options = {key: rest.splice(0, KEYS_PER_REQUEST), private: isPrivate, linked: true};
      for await (const row of client.records(kind.collection, {...options, raw: true}))
        ends.set(row.key, findEnd(kind, row));
    }
  } catch (error) {
    if (!hasStatus(error, 403)) throw error;
  }
  return ends;
}
