// SPDX-License-Identifier: Apache-2.0
import {walletId} from "../state/session";
import {t} from "../texts";
import "../texts/en/account";
import {watchIdleTime} from "./idle";

const warning = Object.assign(document.createElement("p"), {popover: "manual", role: "alert"});
Object.assign(warning.style, {
  margin: "auto",
  padding: "var(--s6)",
  boxShadow: "0 0 0 100vmax #0006",
  borderRadius: "var(--r3)",
  fontWeight: "bold",
  color: "inherit",
  background: "var(--paper)",
});

const hideIdleWarning = (): void => warning.remove();

/** It lies above an open dialog, and within it, because a screen reader ignores the rest. */
export function showIdleWarning(): void {
  if (warning.isConnected) return;
  warning.textContent = t.account.idleSoon;
  ([...document.querySelectorAll("dialog[open]")].at(-1) ?? document.body).append(warning);
  warning.showPopover();
}

watchIdleTime(hideIdleWarning, hideIdleWarning);
walletId.subscribe(hideIdleWarning);
