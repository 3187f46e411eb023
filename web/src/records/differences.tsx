// SPDX-License-Identifier: Apache-2.0
// Compares two versions of a record.
import {isSealed} from "jotchain";
import {canonicalJson, isObject} from "jotchain/encoding";
import {compareNames, isAuthor, isEmptyList} from "../registers/arguments";
import {type Column, findOrMakeColumn, isRevision, isSignOff} from "../registers/columns";
import {NO_SCOPE} from "../registers/scope";
import type {Titles} from "../registers/titles";
import {entriesOf, memberOf, textOf} from "../state/descriptions";
import {members as wallets} from "../state/network";
import {t} from "../texts";
import "../texts/en/register";
import {ColumnValue} from "./column_value";

export type Difference = {
  name: string; column: Column; before: unknown; after: unknown;
  /** The name under which the column was stored, if it has another one now. */
  formerName?: string;
  /** The value has got the new type of its column, in which it can look the same. */
  isConverted?: boolean;
};

export const isSame = (a: unknown, b: unknown) =>
  canonicalJson(a ?? null) === canonicalJson(b ?? null);

/** A record that is not an object has the column `value`, as in the API. */
export const membersOf = (value: unknown) =>
  new Map(isObject(value) || value === undefined ? entriesOf(value) : [["value", value]]);

export function findDifferences(
  older: unknown, newer: unknown, columns: Column[] = [], converted: string[] = [],
): Difference[] {
  const [before, after] = [membersOf(older), membersOf(newer)];
  const scope = columns[0]?.scope ?? NO_SCOPE;
  const others = [...before.keys(), ...after.keys()].sort(compareNames);
  return [...new Set([...columns.map(({name}) => name), ...others])]
    .filter((name) => converted.includes(name) || !isSame(before.get(name), after.get(name)))
    .map((name) =>
      ({name, column: findOrMakeColumn(columns, scope, [name]), before: before.get(name),
        after: after.get(name), isConverted: converted.includes(name)}));
}

/** Is false for the revision, and for a column such as `changed_by`, which repeats the author. */
export const isContent = ({name, column, after}: Difference) => !isRevision(column) &&
  !(!column.scope.isDescribed && isAuthor(name) && typeof after === "string" &&
    wallets.value.has(after));

export const isAbsent = (value: unknown) =>
  value === undefined || value === "" || isEmptyList(value);

export const ValueOrEmpty = ({column, value}: {column: Column; value: unknown}) =>
  isAbsent(value) ? <i>{t.records.empty}</i> : <ColumnValue column={column} value={value} isPlain/>;

/** Continues a sentence that begins with the name of a person. */
export function DifferenceInWords(props: Difference & {titles?: Titles}) {
  const {column, before, after, formerName, titles} = props;
  if (isSignOff(column)) return <>{(after ? t.signs.hasSigned : t.signs.hasRemoved)(
    textOf(memberOf(after ?? before, "meaning")))}</>;
  const label = t.common.inSentence(column.label) +
    (formerName ? ` (${t.register.formerName(formerName)})` : "") +
    (props.isConverted ? ` (${t.register.newType})` : "");
  const old = <del><ColumnValue column={column} value={before} titles={titles} isPlain/></del>;
  const fresh = <ins><ColumnValue column={column} value={after} titles={titles} isPlain/></ins>;
  if (isAbsent(after))
    return <>{t.records.removed(label)}{!isAbsent(before) && !isSealed(before) && <> ({old})</>}</>;
  if (isSealed(after) && (isSealed(before) || isAbsent(before)))
    return <>{t.records.changed(label)}</>;
  if (isAbsent(before)) return <>{t.records.set(label)} {fresh}</>;
  return <>{t.records.changed(label)} {t.records.from} {old} {t.records.to} {fresh}</>;
}

export const DifferencesInWords =
  ({differences, titles}: {differences: Difference[]; titles?: Titles}) =>
  <>{differences.map((one, index) =>
    <>{index > 0 && ", "}<DifferenceInWords {...one} titles={titles}/></>)}</>;
