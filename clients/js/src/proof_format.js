// SPDX-License-Identifier: Apache-2.0
// The members of a proof.  A format is a function that accepts a value, a pattern for a text, a
// list with the format of all items, or an object in which optional members end with `?`.
/** @import {Block, Proof} from "./types.js" */
import {fromBase64url, hashText, isObject, toHex} from "./encoding.js";
import {verify} from "./errors.js";
import {isPublicKey, readSelfSignedToken, readToken} from "./tokens.js";

const RECORDS_MAX = 256;
const WITNESSES_MAX = 128;

/** @param {any} format @param {unknown} value @returns {boolean} */
export function matches(format, value) {
  if (typeof format === "function") return format(value);
  if (format instanceof RegExp) return typeof value === "string" && format.test(value);
  if (Array.isArray(format))
    return Array.isArray(value) && value.every((item) => matches(format[0], item));
  if (!isObject(value)) return false;
  const unknown = new Set(Object.keys(value));
  return Object.entries(format).every(([member, inner]) => {
    const name = member.replace("?", "");
    return unknown.delete(name) ? matches(inner, value[name]) : name !== member;
  }) && unknown.size === 0;
}

/** @param {any} ids */
function isWitnessList(ids) {
  if (!matches([/^[\w-]{43}$/], ids) || ids.length > WITNESSES_MAX) return false;
  const hashes = ids.map(fromBase64url).map(toHex);
  return hashes.join() === [...new Set(hashes)].sort().join();
}

const ANY = () => true;
/** @param {any} value */
const COUNT = (value) => Number.isInteger(value) && value >= 0;
const TEXT = /^/;
export const HASH = /^[0-9a-f]{64}$/;
export const NAME = /^[a-z][a-z0-9_]{0,63}$/;
const CHECKPOINT = {height: COUNT, id: HASH};
const FINALITY = {
  candidates: ANY, final: ANY, justified: ANY, restarts: COUNT, witnesses_changed: COUNT,
  checkpoint_interval: (/** @type {any} */ blocks) => COUNT(blocks) && blocks > 0,
  voters: isWitnessList, witnesses: isWitnessList,
};
const STEP = {finality: FINALITY, source: CHECKPOINT, target: CHECKPOINT,
  signatures: (/** @type {any} */ all) => isObject(all) && matches([TEXT], Object.values(all))};
const RECORD = {collection: NAME, key: TEXT, path: [HASH], shared: COUNT,
  "value?": ANY, "leaf?": {key_hash: HASH, value_hash: HASH}};
const BLOCK = {
  height: COUNT, prev_hash: HASH, iat: COUNT, difficulty: COUNT, work: TEXT, nonce: TEXT,
  entries: {count: COUNT, root: HASH}, receipts_root: HASH, state_root: HASH, ledger_root: HASH,
  history_root: HASH, "segment?": HASH, "network?": ANY,
};

/** Returns the format that applies to this kind of proof. @param {Record<string, any>} payload */
function formatOf({steps, receipt}) {
  const entry = receipt?.entry === undefined ? {} : {entry: TEXT, entry_path: [HASH]};
  return {
    iss: TEXT, iat: COUNT, jwk: ANY, network: HASH, "history?": {block: TEXT, path: [HASH]},
    "vouchers?": Array.isArray, start: {block: TEXT, ...steps && {finality: FINALITY, path: [HASH]}},
    ...steps && {steps: [STEP], keys: [isPublicKey], "final?": TEXT},
    ...receipt ? {receipt: {index: COUNT, line: isObject, path: [HASH], ...entry}}
      : {records: [RECORD]},
  };
}

/** Checks the signature and the members, but not what they claim. @param {string} token */
export async function readProof(token) {
  const {kid, payload} = await readSelfSignedToken(token, "proof+jwt");
  const facts = payload.records?.length ?? 1;
  verify(matches(formatOf(payload), payload) && payload.iss === kid && facts > 0 &&
    facts <= RECORDS_MAX && payload.steps?.length !== 0, "The members of the proof are not valid.");
  return /** @type {Proof} */ (payload);
}

/** @param {string} token */
export async function readBlock(token) {
  const {payload} = readToken(token, "block+jwt");
  verify(matches(BLOCK, payload), "The proof contains a damaged block.");
  return /** @type {Block} */ ({...payload, id: await hashText(token)});
}
