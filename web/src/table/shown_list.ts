// SPDX-License-Identifier: Apache-2.0
// A list as the user has arranged it.  The grid, the clipboard, print and export all work from it.
import {signal} from "@preact/signals";
import type {RegisterView} from "jotchain/api";
import type {ListOptions, Row} from "jotchain/types";
import type {VNode} from "preact";
import type {GridColumn, TitledRow} from "../records/columns";
import type {Column} from "../registers/columns";
import type {Filter, TotalKind} from "../state/list_views";
import {route} from "../state/router";
import {walletId} from "../state/session";

export type ShownList = {
  collection: string;
  title: string;
  view?: RegisterView;
  columns: Column[];
  /** The visible columns, in their order. */
  gridColumns: GridColumn[];
  /** The view, the search, the filters and the order, or the keys of the ticked rows. */
  options: ListOptions;
  filters: Filter[];
  /** Is empty, or `MEMBER`, `month:MEMBER` or `year:MEMBER`. */
  group: string;
  /** What the row of totals shows, by column. */
  totals: Map<string, TotalKind>;
  /** Adds what the cells need besides the records. */
  extend: (rows: Row<unknown>[], signal: AbortSignal) => Promise<TitledRow[]>;
};

/** A new row begins with the value that a filter asks for, so that the list will have it. */
export function findFilterValue({filters}: ShownList, {name, isList}: Column): unknown {
  const {oneOf, refers} = filters.find(({member}) => member === name) ?? {};
  if (isList) return undefined;
  return oneOf?.length === 1 ? oneOf[0] : refers;
}

/** The selected cells. */
export type GridRange = {
  list: ShownList;
  /** The first of them in `list.columns`, and their number. */
  column: number;
  columnCount: number;
  /** Is 0 in a new row. */
  rowCount: number;
  /** Returns rows from the top of the range as the user sees them, but fewer at the list's end. */
  readRows: (count: number) => Promise<TitledRow[]>;
};

/** What the browser prints in place of the grid. */
export const printout = signal<VNode | undefined>(undefined);
route.subscribe(() => (printout.value = undefined));
walletId.subscribe(() => (printout.value = undefined));
