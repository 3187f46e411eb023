// SPDX-License-Identifier: Apache-2.0
// If a record adds up a column of whole numbers in its linked rows, each row shows its share.
import type {Row} from "jotchain/types";
import type {VNode} from "preact";
import {type Column, isMain} from "../../registers/columns";
import {findSumOf} from "../../registers/derived";
import {memberOf} from "../../state/descriptions";
import type {GridColumn} from "../columns";

/** Returns the derived column that has the total, if the column gets bars. */
export const findBarTotal = ({column}: GridColumn, reference: Column): string | undefined =>
  column?.kind === "int" && !column.isDerived ? findSumOf(column, reference) : undefined;

/** The only main column of a list compares the rows, if it has whole numbers. */
export function findComparedColumn(columns: GridColumn[]): GridColumn | undefined {
  const main = columns.filter(({column}) => column && isMain(column));
  const {kind, isDerived, isPrivate} = main[0]?.column ?? {};
  return main.length === 1 && kind === "int" && !isDerived && !isPrivate ? main[0] : undefined;
}

const readAmount = ({column}: GridColumn, {value}: Row<unknown>): number =>
  Number(memberOf(value, column!.name) ?? 0);

export const addUp = (column: GridColumn, rows: Row<unknown>[]): number =>
  rows.reduce((sum, row) => sum + readAmount(column, row), 0);

/** A column keeps its plain cells if the user lacks the total, or if an amount is no part of it. */
export function addBars(column: GridColumn, rows: Row<unknown>[], total: unknown): GridColumn {
  const amountOf = (row: Row<unknown>): number => readAmount(column, row);
  if (typeof total !== "number" || !rows.every((row) => amountOf(row) >= 0)) return column;
  const cell = (row: Row<unknown>): VNode => (
    <div class="share">
      {column.cell(row)}
      <meter aria-label={column.title} max={total || 1} value={amountOf(row)} />
    </div>
  );
  return {...column, class: undefined, cell};
}
