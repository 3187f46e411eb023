// SPDX-License-Identifier: Apache-2.0
// What this browser remembers for all its users.
import {effect, signal} from "@preact/signals";
import "../state/blocked_storage";

/** Returns a signal that is kept in the browser's storage, and is the same in all tabs. */
export function createPreference(key: string, fallback = "") {
  const read = () => localStorage.getItem(key) ?? fallback;
  const preference = signal(read());
  addEventListener("storage", () => preference.value = read());
  preference.subscribe((value) =>
    value === fallback ? localStorage.removeItem(key) : localStorage.setItem(key, value));
  return preference;
}

export const theme = createPreference("theme", "system");
export const idleMinutes = createPreference("idle-minutes", "15");
/** The content of a wallet file, which is still encrypted, and the name of its owner. */
export const rememberedFile = createPreference("wallet-file");
export const rememberedName = createPreference("wallet-name");
export function rememberFile(text: string, name: string) {
  rememberedFile.value = text;
  rememberedName.value = name;
}
export const forgetFile = () => rememberFile("", "");

effect(() => void (document.documentElement.dataset.theme = theme.value));
