// SPDX-License-Identifier: Apache-2.0
// Copies a range so that a spreadsheet reads the same values, and that it pastes back unchanged.
import {findDigests} from "jotchain/disclosures";
import {canonicalJson} from "jotchain/encoding";
import {isFile} from "jotchain/file_values";
import {sleep} from "jotchain/time";
import type {Row} from "jotchain/types";
import {membersOf} from "../../records/differences";
import {reportFailure} from "../../records/failure";
import {isEmptyList} from "../../registers/arguments";
import {type Column, isSignOff} from "../../registers/columns";
import {findHolder, findMark} from "../../registers/derived_values";
import {labelChoice} from "../../registers/scope";
import {showValue} from "../../registers/titles";
import {memberOf, textOf} from "../../state/descriptions";
import {t} from "../../texts";
import "../../texts/en/transfer";
import {fold, formatNumber} from "../../texts/format";
import {findSign} from "../../texts/locale_spelling";
import type {GridRange} from "../shown_list";
import {type CopiedCell, writeHtmlRange, writeRange} from "./range_text";

export const RANGE_ROWS_MAX = 10_000,
  RANGE_CHARACTERS_MAX = 4_000_000;
/** Spreadsheet programs round longer numbers, and disagree about earlier days. */
const DIGITS_MAX = 15,
  FIRST_DAY = "1900-03-01";

export function checkSize(rows: number, characters = 0): void {
  if (rows > RANGE_ROWS_MAX || characters > RANGE_CHARACTERS_MAX)
    throw new Error(
      t.clipboard.tooLarge(formatNumber(RANGE_ROWS_MAX), formatNumber(RANGE_CHARACTERS_MAX)),
    );
}

/** The import takes a label only if it can mean nothing else. */
function spellChoice({scope, path, choices}: Column, choice: string): string {
  const label = labelChoice(scope, path, choice);
  const isAmbiguous = choices!.some(
    (other) =>
      other !== choice && [other, labelChoice(scope, path, other)].map(fold).includes(fold(label)),
  );
  return isAmbiguous ? choice : label;
}

/** A reference has its key, because titles need not differ.  What the user cannot read is empty. */
function spell(column: Column, value: unknown): string {
  if (column.isDerived && (value === null || findMark(value))) return "";
  const items = [value].flat();
  if (items.length > 0 && items.every(isFile))
    return items.map((file) => showValue(column, file)).join(", ");
  if (value === undefined || isEmptyList(value) || findDigests(value).length > 0) return "";
  if (isSignOff(column)) return textOf(memberOf(value, "meaning"));
  if (typeof value === "object") return canonicalJson(value);
  if (typeof value !== "string" || column.isOwner) return showValue(column, value);
  if (column.choices) return spellChoice(column, value);
  return column.kind === "date" ? value : (column.type.edit?.(value) ?? value);
}

export function copyCell(column: Column, record: unknown): CopiedCell {
  const value = membersOf(record).get(column.name);
  const [text, stored] = [spell(column, value), String(value)];
  const isNumber = column.type.cellClass === "number" || typeof value === "number";
  if (isNumber && /^-?[\d.]+$/.test(stored) && stored.replace(/\D/g, "").length <= DIGITS_MAX)
    return {text, kind: "number", value: stored};
  const isDate = column.kind === "date" && text === value && text >= FIRST_DAY;
  return isDate ? {text, kind: "date", value: text} : {text, kind: "text"};
}

function writeFlavours(range: GridRange, rows: Row<unknown>[]): Record<string, string> {
  const columns = range.list.gridColumns.slice(range.column, range.column + range.columnCount);
  const cells = rows.map((row) =>
    columns.map(({column}, index): CopiedCell =>
      column
        ? copyCell(column, findHolder(column, row))
        : {text: range.column + index === 0 ? row.key : "", kind: "text"},
    ),
  );
  const mark = findSign(t.locale, "decimal") === "," ? "comma" : "point";
  return {"text/plain": writeRange(cells), "text/html": writeHtmlRange(cells, mark)};
}

/** `navigator.clipboard` would parse the HTML, and browsers then remove or report its styles. */
function fillClipboard(flavours: Record<string, string>): void {
  function fill(event: ClipboardEvent): void {
    event.preventDefault();
    event.stopImmediatePropagation();
    for (const [type, text] of Object.entries(flavours)) event.clipboardData!.setData(type, text);
  }
  addEventListener("copy", fill, true);
  const isDone = document.execCommand("copy");
  removeEventListener("copy", fill, true);
  if (!isDone) throw new Error(t.clipboard.notCopied);
}

/** The rows may still have to be read, so the clipboard is filled after the user's event. */
export function copyRange(range: GridRange, event: ClipboardEvent): void {
  async function copy(): Promise<void> {
    checkSize(range.rowCount);
    const [rows] = await Promise.all([range.readRows(range.rowCount), sleep(0)]);
    fillClipboard(writeFlavours(range, rows));
  }
  event.preventDefault();
  if (range.rowCount > 0) copy().catch(reportFailure(t.common.copy));
}
