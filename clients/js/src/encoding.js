// SPDX-License-Identifier: Apache-2.0
// Bytes, hashes and JSON, as section 1 of docs/SPEC.md defines them.
import {InputError, VerificationError, verify} from "./errors.js";

const DEPTH_MAX = 32;
const ARGUMENTS_MAX = 8192;  // of a call
const encoder = new TextEncoder();
const decoder = new TextDecoder("utf-8", {fatal: true, ignoreBOM: true});

/** Joins bytes and the UTF-8 of texts. @param {(string | Uint8Array)[]} parts */
export function toBytes(...parts) {
  if (parts.length === 1 && typeof parts[0] === "string") return encoder.encode(parts[0]);
  const arrays = parts.map((one) => typeof one === "string" ? encoder.encode(one) : one);
  const joined = new Uint8Array(arrays.reduce((sum, {length}) => sum + length, 0));
  let offset = 0;
  for (const array of arrays) {
    joined.set(array, offset);
    offset += array.length;
  }
  return joined;
}

/** @param {number} count */
export const randomBytes = (count) => crypto.getRandomValues(new Uint8Array(count));

/** @param {(string | Uint8Array)[]} parts */
export const sha256 = async (...parts) =>
  new Uint8Array(await crypto.subtle.digest("SHA-256", toBytes(...parts)));

/** @param {Uint8Array} bytes */
export const toHex = (bytes) =>
  Array.from(bytes, (byte) => byte.toString(16).padStart(2, "0")).join("");

/** @param {string} text */
export const fromHex = (text) =>
  Uint8Array.from(text.match(/../g) ?? [], (pair) => parseInt(pair, 16));

/** @param {string} text */
export const hashText = async (text) => toHex(await sha256(text));

/** @param {string} base64 */
const toUrlAlphabet = (base64) =>
  base64.replaceAll("+", "-").replaceAll("/", "_").replaceAll("=", "");

/** @param {string | Uint8Array} data */
export function toBase64url(data) {
  const bytes = typeof data === "string" ? encoder.encode(data) : data;
  // Node.js has this method only from version 25 on.
  const native = /** @type {{toBase64?: (options: object) => string}} */ (bytes);
  if (native.toBase64) return native.toBase64({alphabet: "base64url", omitPadding: true});
  let binary = "";
  for (let at = 0; at < bytes.length; at += ARGUMENTS_MAX)
    binary += Reflect.apply(String.fromCharCode, null, bytes.subarray(at, at + ARGUMENTS_MAX));
  return toUrlAlphabet(btoa(binary));
}

/** Accepts only what `toBase64url` writes. @param {string} text */
export function fromBase64url(text) {
  const message = "The data is damaged: a text is not base64url.";
  verify(typeof text === "string" && /^[\w-]*$/.test(text) && text.length % 4 !== 1, message);
  const binary = atob(text.replaceAll("-", "+").replaceAll("_", "/"));
  verify(toUrlAlphabet(btoa(binary)) === text, message);
  const bytes = new Uint8Array(binary.length);
  for (let at = 0; at < binary.length; at++) bytes[at] = binary.charCodeAt(at);
  return bytes;
}

/** @param {unknown} value @returns {value is Record<string, any>} */
export const isObject = (value) => Object.prototype.toString.call(value) === "[object Object]";

/**
 * Writes canonical JSON, without members that are undefined.  Refuses what nodes would refuse.
 * @param {unknown} value @returns {string}
 */
export function canonicalJson(value, depth = 0) {
  if (depth > DEPTH_MAX) throw new InputError(`A value has more than ${DEPTH_MAX} levels.`);
  if (typeof value === "string" && !/[\0\ud800-\udfff]/.test(value)) return JSON.stringify(value);
  if (Array.isArray(value)) return `[${Array.from(value, (one) => canonicalJson(one, depth + 1))}]`;
  if (isObject(value)) {
    const names = Object.keys(value).filter((name) => value[name] !== undefined).sort();
    if (/[^\x01-\x7f]/.test(names.join(""))) throw new InputError("Member names must be ASCII.");
    const members =
      names.map((name) => `${JSON.stringify(name)}:${canonicalJson(value[name], depth + 1)}`);
    return `{${members.join(",")}}`;
  }
  const isValid = typeof value === "string" ? !/[\0\p{Surrogate}]/u.test(value)
    : value === null || typeof value === "boolean" || Number.isSafeInteger(value);
  if (isValid) return JSON.stringify(value);
  throw new InputError("The ledger stores only JSON with whole numbers and valid Unicode text.");
}

/** @param {string} json */
const removeStrings = (json) => json.replace(/\\./g, "").replace(/"[^"]*"/g, "");

/** @param {string} json */
const countMembers = (json) => removeStrings(json).split(":").length - 1;

/** Unlike JSON.parse, refuses duplicate members and fractions. @param {Uint8Array} bytes */
export function parseJson(bytes) {
  try {
    const text = decoder.decode(bytes);
    const value = JSON.parse(text);
    if (!/\d[.eE]|-0/.test(removeStrings(text)) &&
      countMembers(text) === countMembers(canonicalJson(value))) return value;
  } catch { /* The message of JSON.parse could quote a secret. */ }
  throw new VerificationError("The data is damaged: it is not JSON that the protocol allows.");
}

/** @param {unknown} value */
export const encodeJson = (value) => toBase64url(canonicalJson(value));

/** @param {string} text */
export const decodeJson = (text) => parseJson(fromBase64url(text));
