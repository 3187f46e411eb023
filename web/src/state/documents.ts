// SPDX-License-Identifier: Apache-2.0
// What the other pages know about documents.
import {signal} from "@preact/signals";
import {isDeclared} from "./descriptions";
import {isOfEditor} from "./editors";
import {linkTo, navigate} from "./router";
import {walletId} from "./session";

export const LOGOS = "document_logos";

export const hasDocuments = (table: string): boolean =>
  !!walletId.value && isDeclared(table) && !isOfEditor(table);

/** A private filter can have selected and sorted them, so they are not in the address. */
export const tickedForDocuments = signal<{table: string; keys: string[]} | undefined>(undefined);
walletId.subscribe(() => (tickedForDocuments.value = undefined));

/** The id of the wording that was chosen last for each table. */
export const lastWordings = new Map<string, string>();

export function openDocuments(table: string, keys: string[], wording?: string): void {
  if (wording) lastWordings.set(table, wording);
  tickedForDocuments.value = {table, keys};
  navigate(linkTo("documents", table, "print"));
}
