// SPDX-License-Identifier: Apache-2.0
// The user's changes that were not saved, or not as she saw them, until she has dealt with them.
import {computed, signal} from "@preact/signals";
import {allChanges} from "./change_list";
import {attention} from "./network";

const STORAGE_KEY = "settled changes";
const SETTLED_MAX = 2000;

const readSettled = (): string[] => localStorage.getItem(STORAGE_KEY)?.split(" ") ?? [];
const settled = signal(readSettled());
addEventListener("storage", ({key}) => key === STORAGE_KEY && (settled.value = readSettled()));

const isOpen = ({id}: {id: string}): boolean => !settled.value.includes(id);
export const unsavedChanges = computed(() => attention.value.refused.filter(isOpen));
export const otherResults = computed(() => attention.value.other_results.filter(isOpen));

/** Takes a transaction off the lists of this browser. */
export function settleChange(id: string): void {
  settled.value = [...readSettled(), id].slice(-SETTLED_MAX);
  localStorage.setItem(STORAGE_KEY, settled.value.join(" "));
  allChanges.value = allChanges.value.filter(({accepted}) => accepted.value?.id !== id);
}
