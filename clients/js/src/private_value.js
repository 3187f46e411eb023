// SPDX-License-Identifier: Apache-2.0
// The private values in the tables of a statement.
/** @import {Change} from "./statement_types.js" */
/** @import {Json} from "./types.js" */
import {isSealed} from "./disclosures.js";
import {isObject} from "./encoding.js";

/**
 * Stands in the place of a digest, so no text or JSON in a record can imitate it.  The revisions
 * of a record share one object for as long as they have the digest.
 */
export class PrivateValue {
  /** @type {Json | undefined} */
  value;
  /** Why there is no `value`. @type {"erased" | "expired" | "withheld" | undefined} */
  missing = "withheld";
  /** @type {Change | undefined} */
  erasure;

  /** @param {string} digest */
  constructor(digest) {
    this.digest = digest;
  }

  /** For `isObject`, which must not take it for an object of the record. */
  get [Symbol.toStringTag]() {
    return "PrivateValue";
  }

  /** The form in a report. */
  toJSON() {
    return [this.missing ? {"...": this.digest} : {disclosed: this.value}];
  }
}

/**
 * Changes the JSON in place, and returns it.
 * @param {any} json @param {(digest: string) => PrivateValue} replace @returns {any}
 */
export function replaceDigests(json, replace) {
  if (isSealed(json)) return replace(json[0]["..."]);
  if (typeof json === "object" && json !== null)
    for (const name of Object.keys(json)) json[name] = replaceDigests(json[name], replace);
  return json;
}

/**
 * Calls `visit` for a value and for all values in it, but not for those in a private one.
 * @param {any} value @param {(part: any) => void} visit
 */
export function visitParts(value, visit) {
  visit(value);
  if (Array.isArray(value) || isObject(value))
    for (const part of Object.values(value)) visitParts(part, visit);
}

/** @param {unknown} value */
export const countMissing = (value) => listPrivate(value).filter((one) => one.missing).length;

/** @param {unknown} value */
export function listPrivate(value) {
  /** @type {PrivateValue[]} */
  const found = [];
  visitParts(value, (part) => {
    if (part instanceof PrivateValue) found.push(part);
  });
  return found;
}

/** Whether a member is absent or `[]`. @param {unknown} cell */
export const isEmptyCell = (cell) =>
  cell === undefined || (Array.isArray(cell) && cell.length === 0);

/** @param {Map<string, unknown>} before @param {Map<string, unknown>} after */
export const listChanged = (before, after) =>
  [...new Set([...before.keys(), ...after.keys()])].filter(
    (name) => !isSameValue(before.get(name), after.get(name)),
  );

/** Compares private values by their digests. @param {any} a @param {any} b @returns {boolean} */
export function isSameValue(a, b) {
  if (a instanceof PrivateValue && b instanceof PrivateValue) return a.digest === b.digest;
  if (!(Array.isArray(a) && Array.isArray(b)) && !(isObject(a) && isObject(b))) return a === b;
  const parts = Object.entries(a);
  return (
    parts.length === Object.keys(b).length &&
    parts.every(([name, part]) => Object.hasOwn(b, name) && isSameValue(part, Object(b)[name]))
  );
}

/** A program reads a stored `[]` as null, and can write it back.
 * @param {any} value @param {any} stored @returns {any} */
export function restoreCleared(value, stored) {
  if (value === null) return stored !== undefined && isEmptyCell(stored) ? [] : null;
  if (Array.isArray(value)) return value.map((item, at) => restoreCleared(item, stored?.[at]));
  if (!isObject(value)) return value;
  const members = Object.entries(value);
  return Object.fromEntries(
    members.map(([name, member]) => [name, restoreCleared(member, Object(stored)[name])]),
  );
}
