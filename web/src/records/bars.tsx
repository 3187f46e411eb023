// SPDX-License-Identifier: Apache-2.0
// If a record adds up a column of whole numbers in its linked rows, each row shows its share.
import type {Row} from "jotchain/types";
import type {VNode} from "preact";
import {findSumOf} from "../registers/derived";
import type {Member} from "../registers/members";
import {memberOf} from "../state/descriptions";
import type {TableColumn} from "./columns";

/** Returns the derived column that has the total, if the column gets bars. */
export const findBarTotal = ({member}: TableColumn, reference: Member): string | undefined =>
  member?.schema.type === "integer" && !member.isDerived ? findSumOf(member, reference) : undefined;

/** A column keeps its plain cells if the user lacks the total, or if an amount is no part of it. */
export function addBars(column: TableColumn, rows: Row<unknown>[], total: unknown): TableColumn {
  const amountOf = ({value}: Row<unknown>): number =>
    Number(memberOf(value, column.member!.name) ?? 0);
  if (typeof total !== "number" || !rows.every((row) => amountOf(row) >= 0)) return column;
  const cell = (row: Row<unknown>): VNode => (
    <div class="share">
      {column.cell(row)}
      <meter aria-label={column.title} max={total || 1} value={amountOf(row)} />
    </div>
  );
  return {...column, class: undefined, cell};
}
