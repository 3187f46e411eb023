// SPDX-License-Identifier: Apache-2.0
// The records that wait for the user.  The node counts them, as it does for the daily mail.
import {computed, effect, signal, untracked} from "@preact/signals";
import {sleep} from "jotchain/time";
import type {WaitingView} from "jotchain/types";
import {writeToday} from "../texts/format";
import {savedViews} from "./descriptions";
import {keepRunning, notify} from "./events";
import {readableCollections} from "./network";
import {client, walletId} from "./session";

/** An import changes a collection in each block. */
const PAUSE_SECONDS = 1;
const CHECK_MS = 60_000;

/** The views that call for attention and have records. */
export const waitingViews = signal<WaitingView[]>([]);
export const waitingCount = computed(() =>
  waitingViews.value.reduce((sum, {count}) => sum + count, 0),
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
  // No event reports midnight.  A hidden tab gets no events at all, but its title is visible.
  const timer = setInterval(() => {
    if (day !== writeToday()) notify();
    else if (document.hidden || hasFailed) notify([":waiting"]);
  }, CHECK_MS);
  return () => {
    isStopped = true;
    stop();
    clearInterval(timer);
  };
}

walletId.subscribe(() => (waitingViews.value = []));
effect(() => {
  void readableCollections.value; // A view can have a condition for a private member.
  const collections = savedViews.value.flatMap((view) => (view.attention ? [view.collection] : []));
  if (walletId.value && collections.length > 0) return untracked(() => followCounts(collections));
  waitingViews.value = [];
});
