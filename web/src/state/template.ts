// SPDX-License-Identifier: Apache-2.0
// A template can bring its own pages.  This is all that the rest of the application knows of them.
import {signal} from "@preact/signals";
import type {Register} from "jotchain/api";
import type {LedgerFunction, TransactionSummary} from "jotchain/types";
import type {ComponentType} from "preact";
import type {Page} from "./router";

/** The numbers of records, by collection. */
export type Counts = Map<string, number>;
export type Task = {icon: string; title: string; text?: string; link: string; action?: string};
export type GuideTask = {icon: string; link: string; texts: string[]};

export type CollectionTraits = {
  /** With an icon, it is at #NAME and #NAME/KEY.  Without one, other pages show its records. */
  icon?: string;
  /** The member by which people know a record, unless that is its name. */
  title?: string;
  /** "All data" shows only these members, and the search leaves the collection out. */
  readableMembers?: string[];
};

/** By the name of anything, of an action, of a role and of a collection. */
export type TemplateWords = Record<"labels" | "did" | "erasureWarnings", object>;

export type Template = {
  pages: Map<string, Page>;
  /** In the order of the menu. */
  collections: Map<string, CollectionTraits>;
  /**
   * Programs call an `internal` function as a part of other work.  A `moving` one deletes a record,
   * but keeps its content elsewhere.
   */
  functions: Map<string, "internal" | "moving">;
  /** The arguments that are dates, although their schemas do not say so. */
  dates: string[];
  /** The roles that have a label. */
  roles: string[];
  /** Returns those of the chosen language. */
  words?: () => TemplateWords;

  /** Buttons for the home page. */
  Starts?: ComponentType;
  useTasks?: (counts: Counts) => Task[];
  linkToActivity?: (transaction: TransactionSummary) => string | undefined;
  listGuideTasks?: () => GuideTask[];
};

/** Returns the template that these functions belong to, if any. */
export type TemplateLoader = (
  functions: LedgerFunction[],
  contracts: Register[],
) => Promise<Template | undefined>;

export const NO_TEMPLATE: Template = {
  pages: new Map(),
  collections: new Map(),
  functions: new Map(),
  dates: [],
  roles: [],
};

export const template = signal(NO_TEMPLATE);
export const traitsOf = (collection: string): CollectionTraits =>
  template.value.collections.get(collection) ?? {};
export const findWords = (kind: keyof TemplateWords, name: string): string | undefined =>
  new Map(Object.entries(template.value.words?.()[kind] ?? {})).get(name);
