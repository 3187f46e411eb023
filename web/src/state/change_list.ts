// SPDX-License-Identifier: Apache-2.0
// The changes that this tab has made.  changes.ts sends them, and the first page does not load it.
import {computed, signal} from "@preact/signals";
import type {Change} from "./changes";
import {walletId} from "./session";

/** It has the changes of all wallets, the newest first. */
export const allChanges = signal<Change[]>([]);
/** The changes of the user in this tab, the newest first. */
export const changes = computed(() =>
  allChanges.value.filter(({wallet}) => wallet === walletId.value),
);
export const isUnsent = (change: Change): boolean => change.isOpen && !change.accepted.value;
export const hasUnsentChanges = computed(() => allChanges.value.some(isUnsent));
export const hasOpenChanges = computed(() => changes.value.some((change) => change.isOpen));

export const hasLoneChanges = (): boolean => changes.value.some((change) => change.isAlone.value);

/** The user has seen these changes, but perhaps not those of her other tabs. */
export const isFromThisTab = ({transaction}: {transaction?: string}): boolean =>
  !!transaction && changes.value.some(({accepted}) => accepted.value?.id === transaction);

export const findChange = (collection: string, key: string): Change | undefined =>
  changes.value.find(({description}) =>
    description.records?.some((record) => record.collection === collection && record.key === key),
  );

// Titles can contain names, so only what must still be sent outlasts a session.
walletId.subscribe(() => (allChanges.value = allChanges.peek().filter(isUnsent)));
addEventListener("beforeunload", (event) => hasUnsentChanges.value && event.preventDefault());
