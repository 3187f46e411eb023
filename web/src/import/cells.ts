// SPDX-License-Identifier: Apache-2.0
// Recognises what spreadsheet programs and typing mistakes do to cells.
import {trimEnd} from "./csv";

const ERROR_VALUES = ["#N/A", "#REF!", "#VALUE!", "#DIV/0!", "#NAME?", "#NULL!", "#NUM!", "#SPILL!",
  "#CALC!", "#ERROR!", "#NV", "#WERT!", "#BEZUG!", "#ZAHL!"];

export const hasLineBreak = (cell: string) => /[\r\n]/.test(cell);
export const isErrorValue = (cell: string) =>
  ERROR_VALUES.includes(cell) || /^(#{3,}|Err:\d{3})$/.test(cell);
export const mayHaveLostLetter = (cell: string) => /\ufffd|\?[A-Za-z\u00c0-\u017f]/.test(cell);

/** Removes all spaces at an end that has a non-breaking one. */
export function trimNonBreakingSpaces(cell: string) {
  const trimmed = trimEnd(cell, " \u00a0");
  const rest = cell.includes("\u00a0", trimmed.length) ? trimmed : cell;
  return rest.replace(/^ *\u00a0[ \u00a0]*/, "");
}

/** Two words that differ by one wrong, missing or moved letter have a variant in common. */
function listVariants(text: string) {
  if (!/^[\p{L} ]{5,40}$/u.test(text)) return [];
  const word = text.toLowerCase();
  return [word, ...word.split("").map((_, at) => word.slice(0, at) + word.slice(at + 1))];
}

/** For a column with few different values, maps each single one to a similar, frequent one. */
export function findMisspellings(cells: string[]) {
  const VALUES_MAX = 200, FREQUENT_MIN = 10;
  const counts = new Map<string, number>();
  const meant = new Map<string, string | undefined>();
  for (const cell of cells)
    if (counts.set(cell, (counts.get(cell) ?? 0) + 1).size > VALUES_MAX) return meant;
  const frequent = new Map([...counts].filter(([, count]) => count >= FREQUENT_MIN)
    .flatMap(([value]) => listVariants(value).map((variant) => [variant, value] as const)));
  for (const [value, count] of counts)
    if (count === 1)
      meant.set(value, listVariants(value).map((one) => frequent.get(one)).find(Boolean));
  return meant;
}
