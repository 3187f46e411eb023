// SPDX-License-Identifier: Apache-2.0
// The records that wait for the user.  The node counts them, as it does for the daily mail.
import {effect, signal, untracked} from "@preact/signals";
import {sleep} from "jotchain/time";
import type {WaitingView} from "jotchain/types";
import {t} from "../texts";
import {formatNumber, writeToday} from "../texts/format";
import {contracts, listTableNames, savedViews} from "./descriptions";
import {keepRunning, notify} from "./events";
import type * as Inbox from "./inbox";
import {readableCollections} from "./network";
import {client, walletId} from "./session";

/** An import changes a collection in each block. */
const PAUSE_SECONDS = 1;
const CHECK_MS = 60_000;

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

const hasDeadlines = (): boolean =>
  savedViews.value.some(
    ({attention, where}) => attention && where.some(({variable}) => variable === "now"),
  );

function followCounts(collections: string[]): () => void {
  let day = writeToday();
  let hasFailed = false;
  let isStopped = false;
  const stop = keepRunning([":waiting", "wallets", ...collections], async () => {
    day = writeToday();
    const views = await client.waitingViews(day).catch(() => undefined);
    hasFailed = !views;
    if (views && !isStopped) waitingViews.value = views.filter(({count}) => count > 0);
    await sleep(PAUSE_SECONDS);
  });
  // No event reports midnight or a deadline.  A hidden tab gets none, but its title is visible.
  const timer = setInterval(() => {
    if (day !== writeToday()) notify();
    else if (document.hidden || hasFailed || hasDeadlines()) notify([":waiting"]);
  }, CHECK_MS);
  return () => {
    isStopped = true;
    stop();
    clearInterval(timer);
  };
}

walletId.subscribe(async (wallet) => {
  waitingViews.value = [];
  if (wallet) inbox.value = await import("./inbox").catch(() => undefined);
});
effect(() => {
  void readableCollections.value; // A view can have a condition for a private member.
  // A derived column can read each collection of its contract.
  const collections = contracts.value
    .map(listTableNames)
    .filter((names) => savedViews.value.some((one) => one.attention && names.includes(one.table)))
    .flat();
  if (walletId.value && collections.length > 0) return untracked(() => followCounts(collections));
  waitingViews.value = [];
});
