// SPDX-License-Identifier: Apache-2.0
// How a record or a list leads to its documents.  The first page does not load this.
import {signal} from "@preact/signals";
import {isDeclared} from "./descriptions";
import {isOfDocuments} from "./documents";
import {linkTo, navigate} from "./router";
import {walletId} from "./session";

export const hasDocuments = (table: string): boolean =>
  !!walletId.value && isDeclared(table) && !isOfDocuments(table);

/** A private filter can have selected and sorted them, so they are not in the address. */
export const tickedForDocuments = signal<{table: string; keys: string[]} | undefined>(undefined);
walletId.subscribe(() => (tickedForDocuments.value = undefined));

export function openDocuments(table: string, keys: string[]): void {
  tickedForDocuments.value = {table, keys};
  navigate(linkTo("documents", table, "print"));
}
