// SPDX-License-Identifier: Apache-2.0
// Checks arguments before they are signed.  Otherwise a private value with a mistyped name would be
// signed in plain text.
/** @import {Schema} from "./types.js" */
import {DISCLOSURE_CHARACTERS_MAX, digestOf, isSealed} from "./disclosures.js";
import {
  canonicalJson, encodeJson, isObject, parseJson, randomBytes, toBase64url, toBytes,
} from "./encoding.js";
import {ArgumentError} from "./errors.js";
import {findFormatMismatch, findRangeMismatch} from "./formats.js";

/** @type {Record<string, [string, (value: unknown) => boolean]>} */
const TYPES = {
  array: ["a list", (value) => Array.isArray(value)],
  boolean: ["true or false", (value) => typeof value === "boolean"],
  integer: ["a whole number", (value) => Number.isSafeInteger(value)],
  object: ["an object", isObject],
  string: ["text", (value) => typeof value === "string"],
};

/** An import asks for the same ones in each row. @type {WeakMap<Schema, Schema>} */
const plainSchemas = new WeakMap();

/**
 * Returns the schema of the plain value if the argument is private.
 * @param {Schema} schema @returns {Schema | undefined}
 */
export function privateSchema(schema) {
  const {items, description = ""} = schema;
  if (items?.properties?.["..."] && !plainSchemas.has(schema))
    plainSchemas.set(schema, parseJson(toBytes(description.replace(/^private /, ""))));
  return plainSchemas.get(schema);
}

/** The argument that names further organisations that may read the private values of a call. */
export const READERS = "@readers";

/** Whether the private values of a call are only for organisations. @param {Schema} schema */
export const isRestricted = ({properties = {}}) => Object.hasOwn(properties, READERS);

/**
 * Says where the readers are that a call must have (docs/SPEC.md, "Readers that follow from a
 * member").  Any admin can write this list, so its parts can be missing.
 * @param {Schema} schema of the arguments
 * @returns {Partial<Record<"argument" | "collection" | "key" | "member", string>>[]}
 */
export function listReaderSources({properties}) {
  const [, text] = /^readers (\[.*)/s.exec(properties?.[READERS]?.description ?? "") ?? [];
  try {
    return !text ? [] : JSON.parse(text).map((/** @type {unknown} */ source) => Object.fromEntries(
      Object.entries(Object(source)).filter(([, part]) => typeof part === "string")));
  } catch {
    return [];
  }
}

/** @param {unknown} values @param {string} [path] such as `record.buyer` @returns {unknown} */
export const findArgument = (values, path) => path === undefined ? undefined : path.split(".")
  .reduce((part, name) => isObject(part) && Object.hasOwn(part, name) ? part[name] : undefined, values);

/** @param {number} size @param {string} what */
function checkRange(size, what, min = -Infinity, max = Infinity) {
  if (size < min) return `must ${what} at least ${min}`;
  if (size > max) return `must ${what} at most ${max}`;
}

/**
 * Returns the reason, without looking at members and items.
 * @param {Schema} schema @param {any} value
 */
function findMismatch(schema, value) {
  const [name, hasType] = TYPES[schema.type ?? "object"];
  if (!hasType(value)) return `must be ${name}`;
  for (const allowed of [schema.enum, "const" in schema ? [schema.const] : undefined]) {
    const texts = allowed?.map((one) => canonicalJson(one));
    if (texts && !texts.includes(canonicalJson(value))) return `must be ${texts.join(" or ")}`;
  }
  if (schema.type === "integer") return checkRange(value, "be", schema.minimum, schema.maximum);
  if (schema.type === "string" || schema.type === "array")
    return checkRange([...value].length, "have a length of",
      schema.minLength ?? schema.minItems, schema.maxLength ?? schema.maxItems) ??
      findFormatMismatch(schema.format ?? "", value) ?? findRangeMismatch(schema, value);
}

const SALT_BYTES = 16;
let unusedSalts = new Uint8Array();

/** In a browser, one call for random bytes takes as long for 256 salts as for a few. */
function makeSalt() {
  if (unusedSalts.length === 0) unusedSalts = randomBytes(256 * SALT_BYTES);
  const salt = unusedSalts.subarray(0, SALT_BYTES);
  unusedSalts = unusedSalts.subarray(SALT_BYTES);
  return toBase64url(salt);
}

/** Checks the arguments of one transaction, and collects the disclosures of its private values. */
export class Sealer {
  /** @type {string[]} */
  disclosures = [];

  /**
   * Returns a copy with digests instead of private values.  Throws ArgumentError.
   * @param {Schema} schema @param {any} value @param {string[]} path @returns {Promise<any>}
   */
  async seal(schema, value, path = []) {
    const isOnLedger = isSealed(value) || (Array.isArray(value) && value.length === 0);
    const plain = isOnLedger ? undefined : privateSchema(schema);
    if (plain) return this.#sealPrivate(plain, value, path);
    const reason = findMismatch(schema, value);
    if (reason) throw new ArgumentError(path, reason);
    // With this argument, the transaction is invalid if a new version lifts the restriction first.
    if (isObject(value) && isRestricted(schema))
      value = {...value, [READERS]: value[READERS] ?? []};
    if (isObject(value)) return this.#sealMembers(schema, value, path);
    if (!schema.items) return value;
    const items = [];
    for (const [index, item] of value.entries())
      items.push(await this.seal(schema.items, item, [...path, String(index)]));
    return items;
  }

  /** @param {Schema} schema @param {Record<string, unknown>} value @param {string[]} path */
  async #sealMembers({properties = {}, required = []}, value, path) {
    const given = Object.keys(value).filter((name) => value[name] !== undefined);
    const members = [];
    for (const name of new Set([...given, ...required].sort())) {
      const place = [...path, name];
      if (!Object.hasOwn(properties, name)) throw new ArgumentError(place, "is not an argument");
      if (!given.includes(name)) throw new ArgumentError(place, "is missing");
      members.push([name, await this.seal(properties[name], value[name], place)]);
    }
    return Object.fromEntries(members);
  }

  /** @param {Schema} schema @param {unknown} value @param {string[]} path */
  async #sealPrivate(schema, value, path) {
    const checked = value === null ? null : await this.seal(schema, value, path);
    const disclosure = encodeJson([makeSalt(), checked]);
    if (disclosure.length > DISCLOSURE_CHARACTERS_MAX)
      throw new ArgumentError(path, "must have at most 12,000 bytes");
    this.disclosures.push(disclosure);
    return [{"...": await digestOf(disclosure)}];
  }
}
