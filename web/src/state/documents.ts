// SPDX-License-Identifier: Apache-2.0
// What the other pages know about documents.
import {signal} from "@preact/signals";
import {isDeclared} from "./descriptions";
import {linkTo, navigate} from "./router";
import {walletId} from "./session";

/** This is also the name of the contract. */
export const WORDINGS = "document_wordings";
export const LOGOS = "document_logos";

/** Whether this collection or action belongs to documents, which have their own pages. */
export const isOfDocuments = (name: string): boolean =>
  /^((create|update|delete|set)_)?document_(wording|logo)s?$/.test(name);

export const hasDocuments = (table: string): boolean =>
  !!walletId.value && isDeclared(table) && !isOfDocuments(table);

/** A private filter can have selected and sorted them, so they are not in the address. */
export const tickedForDocuments = signal<{table: string; keys: string[]} | undefined>(undefined);
walletId.subscribe(() => (tickedForDocuments.value = undefined));

export function openDocuments(table: string, keys: string[]): void {
  tickedForDocuments.value = {table, keys};
  navigate(linkTo("documents", table, "print"));
}
