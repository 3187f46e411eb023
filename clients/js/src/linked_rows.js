// SPDX-License-Identifier: Apache-2.0
// Which linked rows a declared certificate can have.  The issuer names them, and the contract does
// not read them.  So `jotchain site` and each verifier check them.
/** @import * as T from "./types.js" */
/** @import {FindRecord} from "./shown_values.js" */
import {partOf} from "./certificate_kinds.js";
import {toBytes} from "./encoding.js";
import {privateSchema} from "./schema.js";
import {kindOfRows, readShownValues} from "./shown_values.js";

export const LINKED_ROWS_MAX = 120;
// `fits_one_proof` in src/tasks/certificates/record_credential.cpp has these two limits too.
const SOURCES_MAX = 249;
const QUERY_BYTES_MAX = 14_500;
/** The rest of a proof is for the Merkle paths, the contract and the votes. */
const RECORD_BYTES_MAX = 384 * 1024;
const SEALED = [{"...": "A".repeat(43)}];

/** Numbers, dates and times of one type have the order of their digits. @param {unknown} value */
const rankOf = (value) => BigInt(String(value).replace(/(?!^-)\D/g, ""));

/** @param {unknown} cell @param {{op: string, value?: any, variable?: string}} condition */
function meetsCondition(cell, {op, value, variable}) {
  // It depends on the day, so only the site's list of outdated certificates can tell.
  if (variable === "today") return true;
  if (op === "empty") return (cell === undefined || cell === "") === value;
  if (op === "eq" || op === "ne") return (cell === value) === (op === "eq");
  if (op === "in") return value.includes(cell);
  if (cell === undefined) return false;
  const [a, b] = [rankOf(cell), rankOf(value)];
  return partOf({lt: a < b, le: a <= b, gt: a > b, ge: a >= b}, op) ?? false;
}

/**
 * Returns whether each row is named once, belongs to the record and meets the condition.
 * @param {T.CertificateKind} kind @param {T.ShownSelection} issued @param {FindRecord} find
 */
export function hasValidRows(kind, {record, rows}, find) {
  if (!rows || rows.keys.length === 0) return true;
  if (kind.rows?.collection !== rows.collection || new Set(rows.keys).size < rows.keys.length)
    return false;
  const conditions = [
    {member: kind.rows.by, op: "eq", value: record},
    ...kind.rows.where.map(Object),
  ];
  const members = conditions.map(({member}) => member);
  return rows.keys.every((key) => {
    const cells = readShownValues(kindOfRows(kind, rows), {record: key, members}, find);
    return conditions.every((one) => meetsCondition(partOf(cells, one.member), one));
  });
}

/** @param {T.CertificateKind} kind @param {T.RecordName[]} sources @param {FindRecord} find */
export function fitsOneProof({contract}, sources, find) {
  const distinct = new Map(sources.map((one) => [`${one.collection}/${one.key}`, one]));
  const query = [...distinct.keys()].map((name) => `&record=${encodeURIComponent(name)}`).join("");
  const stored = [...distinct.values()].map(({collection, key}) =>
    Object.entries(Object(find(collection, key))).map(([name, value]) => {
      const schema = partOf(contract, "collections", collection, "schema", "properties", name);
      return [name, schema && privateSchema(schema) ? SEALED : value];
    }),
  );
  // In a contract in parts, each further collection needs its owner and its part.
  const further = partOf(contract, "parts")
    ? new Set(sources.map((one) => one.collection)).size - 1
    : 0;
  return (
    distinct.size + 2 * further <= SOURCES_MAX &&
    // `jotchain site` also escapes these characters.
    query.replace(/[!'()*]/g, "%00").length + 256 * further <= QUERY_BYTES_MAX &&
    toBytes(JSON.stringify(stored)).length <= RECORD_BYTES_MAX
  );
}
