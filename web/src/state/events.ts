// SPDX-License-Identifier: Apache-2.0
// One stream of events tells the whole application what to read again.
import {signal} from "@preact/signals";
import {watchEvents} from "jotchain/events";
import {sleep} from "jotchain/time";
import {client} from "./session";

/** The name of a collection, or one of the topics that begin with a colon. */
export type Topic = ":block" | ":final" | ":attention" | ":transaction" | (string & {});

/** The time since which the node does not answer, in seconds. */
export const offlineSince = signal<number | undefined>(undefined);
export const markOffline = () => void (offlineSince.value ??= Date.now() / 1000);

/** A leader can add many blocks in a second. */
const RUN_SECONDS_MIN = 0.3;

const subscribers = new Set<{topics: Topic[]; run: () => void}>();

/** Runs the subscribers of these topics, by default all. */
export function notify(topics?: Topic[]) {
  for (const subscriber of [...subscribers])
    if (!topics || subscriber.topics.some((topic) => topics.includes(topic))) subscriber.run();
}

/**
 * Runs `task` now, and again after each event of a topic.  Events during a run cause only one more
 * run.  The task must not throw.  Returns the function that ends this.
 */
export function keepRunning(topics: Topic[], task: () => Promise<unknown>) {
  let isRunning = false;
  let isDue = false;
  const subscriber = {topics, async run() {
    isDue = true;
    if (isRunning) return;
    for (isRunning = true; isDue && subscribers.has(subscriber);) {
      isDue = false;
      await Promise.all([task(), sleep(RUN_SECONDS_MIN)]);
    }
    isRunning = false;
  }};
  subscribers.add(subscriber);
  subscriber.run();
  return () => void subscribers.delete(subscriber);
}

export async function listen(wallet: string | undefined, signal: AbortSignal) {
  // Pages may have read before the stream was open.  After its end, a request finds out whether
  // the node still answers.
  const onState = (state: string) => {
    if (state === "open") notify();
    if (state === "reconnecting") notify([":final"]);
  };
  const options = {blocks: true, finality: true, attention: true, wallet, signal, onState};
  for await (const event of watchEvents(client, options)) {
    if (event.type === "block") notify([":block", ...event.collections]);
    else if (event.type === "reorg" || event.type === "reset") notify();
    else notify([`:${event.type}`]);
  }
}
