// SPDX-License-Identifier: Apache-2.0
// An input method, as for Korean, works only while a field has the focus, and it loses its text if
// the focus moves.  So the active cell can have its field in advance: idle, empty and invisible.
// A screen reader then announces a field instead of a cell, so only those who need it get it.
import {signal} from "@preact/signals";

const STORAGE_KEY = "input-method";

export const usesInputMethod = signal(
  !!localStorage.getItem(STORAGE_KEY) ||
    navigator.languages.some((language) => /^(ja|ko|vi|zh)\b/.test(language)),
);

// A dead key for an accent is a composition too, but it needs no idle field.
addEventListener("compositionend", ({data}) => {
  if (!/(?!\p{sc=Latn})[\p{Lo}\p{Ll}]/u.test(data)) return;
  usesInputMethod.value = true;
  localStorage.setItem(STORAGE_KEY, "true");
});

export const isInIdleField = ({target}: Event): boolean =>
  !!(target as Element).closest(".editor.idle");

/** Passes the focus from a cell to its idle field, if it has one. */
export function focusIdleField(): void {
  document.activeElement
    ?.querySelector<HTMLElement>(":scope > .editor.idle :is(input, textarea)")
    ?.focus({preventScroll: true});
}
