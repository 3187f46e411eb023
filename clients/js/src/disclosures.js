// SPDX-License-Identifier: Apache-2.0
// Private values, as section 12 of docs/SPEC.md defines them.
/** @import {Json, PrivateItem, Sealed} from "./types.js" */
import {decodeJson, isObject, sha256, toBase64url, toBytes} from "./encoding.js";
import {verify} from "./errors.js";

export const DISCLOSURE_CHARACTERS_MAX = 16_384;
const SALT_BYTES_MIN = 22;

/** @param {string} disclosure */
export const digestOf = async (disclosure) => toBase64url(await sha256(disclosure));

/** @param {unknown} value */
const isDigest = (value) =>
  isObject(value) && typeof value["..."] === "string" && Object.keys(value).length === 1;

/**
 * Returns whether a private value is not revealed.  No revealed value can have this form.
 * @param {unknown} value @returns {value is Sealed}
 */
export const isSealed = (value) => Array.isArray(value) && value.length === 1 && isDigest(value[0]);

/** @param {unknown} value @returns {Record<string, any>[]} */
function findObjects(value) {
  if (Array.isArray(value)) return value.flatMap(findObjects);
  return isObject(value) ? [value, ...findObjects(Object.values(value))] : [];
}

/** @param {unknown} value @returns {string[]} */
export const findDigests = (value) => findObjects(value).filter(isDigest).map((one) => one["..."]);

/** @param {string} text @returns {Json} */
export function openDisclosure(text) {
  const parts = text.length <= DISCLOSURE_CHARACTERS_MAX && decodeJson(text);
  verify(Array.isArray(parts) && parts.length === 2 && typeof parts[0] === "string" &&
    toBytes(parts[0]).length >= SALT_BYTES_MIN &&
    !findObjects(parts).some((one) => "..." in one || "_sd" in one), "A disclosure is not valid.");
  return parts[1];
}

/** @param {string} token @param {string[]} disclosures */
export const joinSdJwt = (token, disclosures) =>
  disclosures.length ? [token, ...disclosures, ""].join("~") : token;

/** Returns the token, and the disclosed values by their digests. @param {string} text */
export async function splitSdJwt(text) {
  const [token, ...disclosures] = text.split("~");
  verify(!disclosures.pop(), "The last ~ is missing after the disclosures.");
  /** @type {Map<string, Json>} */
  const values = new Map();
  for (const one of disclosures) values.set(await digestOf(one), openDisclosure(one));
  verify(values.size === disclosures.length, "A disclosure occurs twice.");
  return {token, values};
}

/** @param {any} value @param {Map<string, Json>} values by their digests @returns {any} */
export function reveal(value, values) {
  if (isSealed(value) && values.has(value[0]["..."])) return values.get(value[0]["..."]);
  if (Array.isArray(value)) return value.map((item) => reveal(item, values));
  if (!isObject(value)) return value;
  const members = Object.entries(value).map(([name, member]) => [name, reveal(member, values)]);
  return Object.fromEntries(members);
}

/**
 * Takes each value from its disclosure, because the digest does not cover the node's copy of it.
 * @param {{private?: Record<string, PrivateItem>}} answer @returns {Promise<any>}
 */
export async function revealAnswer(answer) {
  if (!answer.private) return answer;
  const values = new Map();
  /** @type {[string, PrivateItem][]} */
  const missing = [];
  await Promise.all(Object.entries(answer.private).map(async ([digest, item]) => {
    if (typeof item.disclosure !== "string") return missing.push([digest, item]);
    verify(await digestOf(item.disclosure) === digest,
      "The node has sent a private value that does not match its digest. Use another node.");
    values.set(digest, openDisclosure(item.disclosure));
  }));
  const restricted = Object.entries(answer.private).filter(([, item]) => item.organisations);
  const readers = restricted.length > 0 &&
    {readers: Object.fromEntries(restricted.map(([digest, item]) => [digest, item.organisations]))};
  return reveal({...answer, ...readers, private: Object.fromEntries(missing)}, values);
}
