// SPDX-License-Identifier: Apache-2.0
// Says which record each pasted row means, and which of its cells it changes.
import type {Row} from "jotchain/types";
import type {Column} from "../../registers/columns";
import {findHolder} from "../../registers/derived_values";
import {cleanText} from "../../texts/unicode";
import {escapeFormulas} from "../../ui/download";
import type {GridRange} from "../shown_list";

/**
 * A pasted row.  `texts` has only the cells that differ from those of its record.  That is the one
 * below it, unless the row has a key of its own.
 */
export type PastedRow = {record?: Row<unknown>; texts: Map<string, string>; ownKey?: string};

export type Cell = [Column, string];
export type Records = Map<string, Row<unknown>>;

export type PasteTarget = {
  /** The names of the columns that form the key. */
  key: string[];
  columns: Column[];
  known: Records;
  /** Returns the text that copying the cell would give. */
  spell: (column: Column, record: unknown) => string;
};

/** Repeats the cells if they fit into the selection several times, as a single one does. */
export function fillSelection<C>(cells: C[][], {rowCount, columnCount}: GridRange): C[][] {
  const repeat = <T>(items: T[], size: number): T[] =>
    size > 0 && size % items.length === 0
      ? Array.from({length: size}, (_, index) => items[index % items.length])
      : items;
  const fits = rowCount % cells.length === 0 && columnCount % cells[0].length === 0;
  return fits ? repeat(cells, rowCount).map((row) => repeat(row, columnCount)) : cells;
}

/** It misses a key in a local spelling.  The importer still finds that record. */
function writeKey(cells: Cell[]): string {
  const parts = cells.map(([{kind}, text]) =>
    kind === "int" && /^\d{1,15}$/.test(text) ? Number(text) : cleanText(text),
  );
  return parts.length === 1 ? String(parts[0]) : JSON.stringify(parts);
}

export function matchRow(
  cells: Cell[],
  below: Row<unknown> | undefined,
  table: PasteTarget,
): PastedRow {
  const isKey = ([{name}]: Cell): boolean => table.key.includes(name);
  const select = (record?: Row<unknown>): Cell[] =>
    cells.filter(([column, text]) => {
      const shown = table.spell(column, findHolder(column, record));
      return text !== shown && text !== escapeFormulas(shown);
    });
  const toTexts = (some: Cell[]): Map<string, string> =>
    new Map(some.map(([{name}, text]) => [name, text]));
  const pastedKey = toTexts(select(below).filter((cell) => isKey(cell) && cell[1].trim()));
  const selectValues = (record?: Row<unknown>): Cell[] =>
    select(record).filter((one) => !isKey(one));
  if (pastedKey.size === 0) return {record: below, texts: toTexts(selectValues(below))};
  const key = table.key
    .flatMap((name) => table.columns.filter((one) => one.name === name))
    .map((column): Cell => [
      column,
      pastedKey.get(column.name) ?? escapeFormulas(table.spell(column, below?.value)),
    ]);
  const ownKey = writeKey(key);
  const record = table.known.get(ownKey);
  return {record, ownKey, texts: toTexts([...key, ...selectValues(record)])};
}
