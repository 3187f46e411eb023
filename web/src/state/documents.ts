// SPDX-License-Identifier: Apache-2.0
// What the other pages know about documents.
import {signal} from "@preact/signals";
import {isDeclared} from "./descriptions";
import {isOfEditor} from "./editors";
import type {Condition} from "./list_views";
import {linkTo, navigate} from "./router";
import {walletId} from "./session";

export const LOGOS = "document_logos";

export const hasDocuments = (table: string): boolean =>
  !!walletId.value && isDeclared(table) && !isOfEditor(table);

/** By table, the only linked rows that the documents list.  Other tables are listed whole. */
export type ListedRows = Record<string, string[]>;
type Ticked = {table: string; keys: string[]; only?: ListedRows};

/** A private filter can have selected and sorted them, so they are not in the address. */
export const tickedForDocuments = signal<Ticked | undefined>(undefined);
/** The list from which the user has gone to the buttons.  A new one proposes its condition. */
export const listForButtons = signal<{table: string; when: Condition} | undefined>(undefined);
walletId.subscribe(() => (tickedForDocuments.value = listForButtons.value = undefined));

/** The id of the wording that was chosen last for each table. */
export const lastWordings = new Map<string, string>();

export function openDocuments(
  table: string,
  keys: string[],
  wording?: string,
  only?: ListedRows,
): void {
  if (wording) lastWordings.set(table, wording);
  tickedForDocuments.value = {table, keys, only};
  navigate(linkTo("documents", table, "print"));
}
