// SPDX-License-Identifier: Apache-2.0
// What a template adds to the list of one of its collections, and to the page of a record.
import type {Row} from "jotchain/types";
import type {ComponentChildren as Children} from "preact";
import type {Topic} from "../state/events";
import type {TableColumn} from "../ui/table";
import type {TickedAction} from "./ticked";

export type ListAdditions<V = unknown> = {
  /** Only these functions get the usual buttons.  The template has forms for the others. */
  offered?: string[];
  buttons?: Children;
  /** Returns the actions for this number of ticked rows. */
  bulk?: (count: number) => TickedAction[];
  /** The members that get no column, and the columns that follow the others. */
  omitted?: string[];
  columns?: TableColumn<V>[];
  sort?: string;
  /** The rows have room for a button, a picture or two lines. */
  isTall?: boolean;
  /** Adds data from other collections to some rows.  `topics` names these. */
  extend?: (rows: Row<V>[], signal: AbortSignal) => Promise<Row<V>[]>;
  topics?: Topic[];
};

export type RecordAdditions = {
  /** The function behind the button "Correct".  No other one then gets the usual button. */
  correction?: string;
  /** The columns, linked tables and actions that the page leaves out. */
  omitted?: string[];
  buttons?: Children;
  notes?: Children;
  sections?: Children;
  aside?: Children;
};
