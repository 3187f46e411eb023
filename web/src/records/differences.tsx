// SPDX-License-Identifier: Apache-2.0
// Compares two versions of a record.
import {isSealed} from "jotchain";
import {canonicalJson, isObject} from "jotchain/encoding";
import {compareNames, entriesOf, isAuthor, isEmptyList} from "../forms/schema";
import {members} from "../state/network";
import {t} from "../texts";
import {labelOf} from "../texts/format";
import {Value} from "../ui/values";

export type Difference = {name: string; before: unknown; after: unknown};

export const isSame = (a: unknown, b: unknown) =>
  canonicalJson(a ?? null) === canonicalJson(b ?? null);

/** A record that is not an object has the member `value`, as in the API. */
export const membersOf = (value: unknown) =>
  new Map(isObject(value) || value === undefined ? entriesOf(value) : [["value", value]]);

export function findDifferences(older: unknown, newer: unknown): Difference[] {
  const [before, after] = [membersOf(older), membersOf(newer)];
  return [...new Set([...before.keys(), ...after.keys()])].sort(compareNames)
    .map((name) => ({name, before: before.get(name), after: after.get(name)}))
    .filter((one) => !isSame(one.before, one.after));
}

/** Is false for a member such as `changed_by`, which only repeats who has signed. */
export const isContent = ({name, after}: Difference) =>
  !(isAuthor(name) && typeof after === "string" && members.value.has(after));

const isAbsent = (value: unknown) => value === undefined || value === "" || isEmptyList(value);

export const ValueOrEmpty = ({value}: {value: unknown}) =>
  isAbsent(value) ? <i>{t.records.empty}</i> : <Value value={value}/>;

/** Continues a sentence that begins with the name of a person. */
export function DifferenceInWords({name, before, after}: Difference) {
  const label = t.records.inSentence(labelOf(name));
  const old = <del><Value value={before}/></del>;
  const fresh = <ins><Value value={after}/></ins>;
  if (isAbsent(after))
    return <>{t.records.removed(label)}{!isAbsent(before) && !isSealed(before) && <> ({old})</>}</>;
  if (isSealed(after) && (isSealed(before) || isAbsent(before)))
    return <>{t.records.changed(label)}</>;
  if (isAbsent(before)) return <>{t.records.set(label)} {fresh}</>;
  return <>{t.records.changed(label)} {t.records.from} {old} {t.records.to} {fresh}</>;
}

export const DifferencesInWords = ({differences}: {differences: Difference[]}) =>
  <>{differences.map((one, index) => <>{index > 0 && ", "}<DifferenceInWords {...one}/></>)}</>;
