// SPDX-License-Identifier: Apache-2.0
// Compares rows with records.  Private values are plain if they are known, and digests otherwise.
import {findDigests} from "jotchain/disclosures";
import {canonicalJson, isObject} from "jotchain/encoding";
import type {Action} from "jotchain/types";
import {memberOf} from "../forms/schema";

export type Values = Record<string, unknown>;
export type Difference = {member: string; before: unknown; after: unknown};

const AUDIT_MEMBERS = ["by", "changed_by", "changed_at"];

export const isEqual = (a: unknown, b: unknown) =>
  a === b || (a !== undefined && b !== undefined && canonicalJson(a) === canonicalJson(b));
export const isUnreadable = (value: unknown) => findDigests(value).length > 0;
export const asText = (value: unknown) =>
  typeof value === "string" ? value : JSON.stringify(value) ?? "";
/** A record that is not an object has the member `value`. */
export const membersOf = (value: unknown): Values => isObject(value) ? value : {value};

/** Returns the arguments of an action, or the members of its only argument. */
export function valuesOf({action, ...values}: Action): Values {
  const [first, ...others] = Object.values(values);
  return others.length === 0 && isObject(first) ? first : values;
}

export const isPartOfKey = (key: string, value: unknown) =>
  `/${key}/`.includes(`/${asText(value)}/`);

/** Returns whether the key comes from the values, and the record or the key has each of them. */
export function describesRecord(values: Values, key: string, record: unknown) {
  const isStored = ([name, value]: [string, unknown]) => memberOf(record, name) === undefined
    ? isEqual(record, value) || isPartOfKey(key, value) : isEqual(memberOf(record, name), value);
  return Object.values(values).some((value) => isPartOfKey(key, value)) &&
    Object.entries(values).every(isStored);
}

/** Ignores the members that say who changed the record and when, unless `values` has them. */
export function compareRecords(before: unknown, after: unknown, values: Values): Difference[] {
  const [old, now] = [before, after].map(membersOf);
  return Object.keys({...old, ...now})
    .filter((member) => member in values || !AUDIT_MEMBERS.includes(member))
    .map((member) => ({member, before: memberOf(old, member), after: memberOf(now, member)}))
    .filter((difference) => !isEqual(difference.before, difference.after));
}
