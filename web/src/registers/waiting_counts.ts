// SPDX-License-Identifier: Apache-2.0
// Keeps `waitingViews` current.  The node counts them, as it does for the daily mail.
import {computed, effect, untracked} from "@preact/signals";
import type {RegisterView} from "jotchain/api";
import {sleep} from "jotchain/time";
import {savedViews} from "../state/descriptions";
import {type Topic, keepRunning, notify} from "../state/events";
import {hasRole, readableCollections} from "../state/network";
import {client, walletId} from "../state/session";
import {waitingViews} from "../state/waiting";
import {writeToday} from "../texts/format";
import {listCountTopics} from "./topics";

/** An import changes a collection in each block. */
const PAUSE_SECONDS = 1;
const CHECK_MS = 60_000;

const listOwnViews = (): RegisterView[] =>
  savedViews.value.filter(
    ({attention, roles}) => attention && (!roles.length || roles.some(hasRole)),
  );

const hasDeadlines = (): boolean =>
  listOwnViews().some(({where}) => where.some(({variable}) => variable === "now"));

/** It is a text, so that it changes only with its content. */
const followed = computed(() =>
  JSON.stringify(listOwnViews().flatMap(({table, where}) => listCountTopics(table, where))),
);

function followCounts(topics: Topic[]): () => void {
  let day = writeToday();
  let hasFailed = false;
  let isStopped = false;
  const stop = keepRunning([":waiting", ":wallet", ...topics], async () => {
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

effect(() => {
  void readableCollections.value; // A view can have a condition for a private member.
  const topics: Topic[] = walletId.value ? JSON.parse(followed.value) : [];
  if (topics.length > 0) return untracked(() => followCounts(topics));
  waitingViews.value = [];
});
