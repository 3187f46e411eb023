// SPDX-License-Identifier: Apache-2.0
import type {
  SheetPicture,
  SheetPictureMark,
  SheetPictureRow,
  SheetPictureTable,
} from "jotchain/api";

/** In the order of their keys, 1 to 5. */
export const ROW_CHOICES = ["record", "left_out", "header", "new_table", "heading"] as const;
export type RowChoice = (typeof ROW_CHOICES)[number];
/** A column begins a further table, or the tables on its two sides become one. */
export type ColumnChoice = "split" | "join";
/** A row in one of its tables.  It has no mark outside of them. */
export type Spot = {row: SheetPictureRow; mark?: SheetPictureMark};

/** The picture shows what these notes say. */
export const PICTURED_NOTES = new Set([
  "below_range",
  "beside_table",
  "footer_row",
  "formula_rows",
  "numbering_rows",
  "odd_rows",
  "omitted_records",
  "omitted_rows",
  "outside_table",
  "prepared_rows",
  "repeated_header",
  "title_row",
]);

const LETTERS = 26;

/** Returns A for 0, and AA for 26. */
export const nameSheetColumn = (index: number): string =>
  (index < LETTERS ? "" : nameSheetColumn(Math.floor(index / LETTERS) - 1)) +
  String.fromCharCode("A".charCodeAt(0) + (index % LETTERS));

export const hasColumn = (table: SheetPictureTable, column: number): boolean =>
  column >= table.first_column && column <= table.last_column;

/** A heading has a text, and perhaps a number beside it. */
export const mayBeHeading = ({cells}: SheetPictureRow, table: SheetPictureTable): boolean =>
  cells.filter((cell, column) => cell && hasColumn(table, column)).length <= 2;

/** Returns the row of a spot, and the other headings of its table, which become the same column. */
export function listHeadings({rows}: SheetPicture, {row, mark}: Spot): number[] {
  const isAlike = ({table, doubt}: SheetPictureMark): boolean =>
    table === mark!.table && doubt?.code === "odd_heading";
  return rows.filter((one) => one === row || one.marks.some(isAlike)).map((one) => one.row);
}

/** Returns the list with or without these rows. */
export const toggleRows = (list: number[] = [], rows: number[], isIn: boolean): number[] => [
  ...list.filter((row) => !rows.includes(row)),
  ...(isIn ? rows : []),
];
