// SPDX-License-Identifier: Apache-2.0
// A cell of a record in the language of a document, or the node's cause for its absence.
import type {RegisterTable} from "jotchain/api";
import {findDigests} from "jotchain/disclosures";
import type {Row} from "jotchain/types";
import type {Column} from "../registers/columns";
import {findHolder, findMark} from "../registers/derived_values";
import {inWords} from "../registers/places";
import {zoneOf} from "../registers/scope";
import {findChoice, findColumnIn, withoutNumber} from "../registers/served_columns";
import {showKey, showValue} from "../registers/titles";
import {contracts, indexTables, memberOf, textOf} from "../state/descriptions";
import {requestContracts} from "../state/network";
import {missingValues} from "../state/records";
import {language, t} from "../texts";
import "../texts/en/columns";
import {withoutDirections} from "../texts/format";
import {formatDateIn, formatDecimalIn} from "../texts/locale_spelling";
import {LOCALES} from "./locales";
import {writeTime} from "./times";

/** `tables` have the labels of the document's language. */
export type DocumentLanguage = {locale: string; tables: Map<string, RegisterTable>};
/** `reason` is in the language of the user. */
export type Gap = {kind: "gap"; reason: string; isEmpty?: boolean};
/** The text of a picture is its data: URL. */
export type Cell = {kind: "text" | "picture"; text: string} | Gap;

/** `cause` is one of the node's, or a key of `t.documents.causes`. */
export function makeGap(cause: string): Gap {
  const {marks} = t.formula;
  const reason = textOf(memberOf(t.documents.causes, cause) ?? memberOf(marks, cause));
  return {kind: "gap", reason: reason || marks.invalid, isEmpty: cause === "empty"};
}

/** Keys and the digits after a decimal mark have Latin digits, so all numbers get them. */
const withLatinDigits = (locale: string): string => `${locale}-u-nu-latn`;

export const writeDate = (locale: string, date: string): string =>
  formatDateIn(withLatinDigits(locale), date);

export async function requestLanguage(
  locale: string,
  signal: AbortSignal,
): Promise<DocumentLanguage> {
  const code = locale.slice(0, 2);
  const all = code === language.value ? contracts.value : await requestContracts(code, signal);
  return {locale, tables: indexTables(all)};
}

export const writeHeading = ({tables}: DocumentLanguage, {scope, name}: Column): string =>
  findColumnIn(tables.get(scope.name), name)?.label || inWords(withoutNumber(scope.name, name));

function writeValue({locale, tables}: DocumentLanguage, column: Column, value: unknown): string {
  const {
    scope,
    name,
    declared: {kind},
    target,
    isOwner,
  } = column;
  if (typeof value === "boolean") return LOCALES.get(locale)![value ? "yes" : "no"];
  if (typeof value !== "string") return showValue(column, value);
  if (target) return showKey(target, value);
  if (kind === "date") return writeDate(locale, value);
  if (kind === "time") return writeTime(withLatinDigits(locale), value, zoneOf(scope.name));
  if (kind === "decimal") return formatDecimalIn(withLatinDigits(locale), value);
  if (isOwner || column.type.show) return showValue(column, value);
  return findChoice(findColumnIn(tables.get(scope.name), name), value)?.label || value;
}

export const valueIn = (row: Row<unknown>, column: Column): unknown =>
  memberOf(findHolder(column, row), column.name);

export function findCause(row: Row<unknown>, column: Column): string | undefined {
  const value = valueIn(row, column);
  if (column.isDerived) return findMark(value);
  const state = textOf(memberOf(row.missing, column.name));
  const [digest] = findDigests(value);
  if (state || !digest) return state;
  const causes = {not_for_you: "withheld", not_delivered: "not_delivered", deleted: "erased"};
  return causes[missingValues.get(digest)?.missing ?? "not_for_you"];
}

export function readCell(written: DocumentLanguage, row: Row<unknown>, column: Column): Cell {
  const cause = findCause(row, column);
  if (cause) return makeGap(cause);
  const items = [valueIn(row, column)].flat().map((item) => writeValue(written, column, item));
  const text = withoutDirections(items.join(", ")).trim();
  return text ? {kind: "text", text} : makeGap("empty");
}
