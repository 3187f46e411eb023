// SPDX-License-Identifier: Apache-2.0
// An admin can rename the columns of the template, so this folder finds them by their first names.
import type {ListOptions, Row} from "jotchain/types";
import {type Column, findOrMakeColumn, listColumns} from "../registers/columns";
import {scopeOfCollection} from "../registers/scope";
import {columnOf} from "../registers/served_columns";
import {memberOf} from "../state/descriptions";
import {VALUES_ONLY, listAllRecords} from "../state/records";

export const readCell = (table: string, {value}: Row<unknown>, column: string): unknown =>
  memberOf(value, columnOf(table, column));

export const findTableColumn = (table: string, column: string): Column =>
  findOrMakeColumn(listColumns(table), scopeOfCollection(table), [columnOf(table, column)]);

export const selectBy = (table: string, values: Record<string, string>): ListOptions["where"] =>
  Object.fromEntries(Object.entries(values).map(([name, one]) => [columnOf(table, name), one]));

/** Returns the public values of the rows that have these values, in the order of their keys. */
export const listPublicRows = (
  table: string,
  values: Record<string, string>,
  signal: AbortSignal,
): Promise<Row<unknown>[]> =>
  listAllRecords(table, {
    ...VALUES_ONLY,
    where: selectBy(table, values),
    sort: "key",
    private: false,
    signal,
  });
