// SPDX-License-Identifier: Apache-2.0
// The records that wait for the user.  registers/waiting_counts.ts counts them.
import {signal} from "@preact/signals";
import type {WaitingView} from "jotchain/types";
import {t} from "../texts";
import {formatNumber} from "../texts/format";
import type * as Inbox from "./inbox";
import {walletId} from "./session";

/** The views that call for attention and have records. */
export const waitingViews = signal<WaitingView[]>([]);

/** This module loads at the first sign-in, which keeps the first page small. */
export const inbox = signal<typeof Inbox | undefined>(undefined);

/** Returns the number of their records in words, or "" if there are none. */
export function showWaiting(views = waitingViews.value): string {
  if (views.length === 0) return "";
  const total = formatNumber(views.reduce((sum, {count}) => sum + count, 0));
  return views.some(({partial}) => partial) ? t.home.atLeast(total) : total;
}

walletId.subscribe(async (wallet) => {
  waitingViews.value = [];
  if (wallet) inbox.value = await import("./inbox").catch(() => undefined);
});
