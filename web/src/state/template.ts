// SPDX-License-Identifier: Apache-2.0
// A template can bring its own pages.  This is all that the rest of the application knows of them.
import {signal} from "@preact/signals";
import type {Contract, LedgerFunction, Row, TransactionSummary} from "jotchain/types";
import type {ComponentType} from "preact";
import type {Page} from "./router";

/** The numbers of records, by collection. */
export type Counts = Map<string, number>;
export type Task = {icon: string; title: string; text?: string; link: string; action?: string};
export type Result = {title: string; link: string; detail?: string; onOpen?: () => void};
export type GuideTask = {icon: string; link: string; texts: string[]};

/** Texts come from functions, because the user can change the language. */
export type Template = {
  /** Changes with the pages that the template offers. */
  id: string;
  pages: Map<string, Page>;
  /** The collections whose list is at #COLLECTION, with their icons, in the order of the menu. */
  lists: Map<string, string>;
  /** The collections whose records are at #COLLECTION/KEY. */
  withRecordPages: string[];
  /** The collections that its pages show as a part of others. */
  unlisted: string[];
  unsearched: string[];
  /** Programs call these functions as a part of other work. */
  internalFunctions: string[];
  /** The functions that the import suggests first. */
  usualImports: string[];
  /** The arguments that are dates, although their schemas do not say so. */
  dates: string[];
  /** The roles that have a label. */
  roles: string[];
  labels: () => Record<string, string>;
  explainRole?: (role: string) => string | undefined;

  /** Buttons for the home page. */
  Starts?: ComponentType;
  useTasks?: (counts: Counts) => Task[];
  /** Continues a sentence that begins with the name of a person. */
  describeActivity?: (action: string) => string | undefined;
  linkToActivity?: (transaction: TransactionSummary) => string | undefined;
  describeResult?: (collection: string, row: Row<unknown>) => Result | undefined;
  listGuideTasks?: () => GuideTask[];

  /** For "All data": the only members of a collection that it shows, with their labels. */
  listShownMembers?: (collection: string) => Map<string, string> | undefined;
  /** These functions delete a record, but keep its content elsewhere. */
  notErasing: string[];
  warnOfErasure?: (collections: string[]) => string | undefined;
};

/** Returns the template that these functions belong to, if any. */
export type TemplateLoader =
  (functions: LedgerFunction[], contracts: Contract[]) => Promise<Template | undefined>;

export const NO_TEMPLATE: Template = {
  id: "", pages: new Map(), lists: new Map(), withRecordPages: [], unlisted: [], unsearched: [],
  internalFunctions: [], usualImports: [], dates: [], roles: [], labels: () => ({}), notErasing: [],
};

export const template = signal(NO_TEMPLATE);
