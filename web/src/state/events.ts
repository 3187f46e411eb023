// SPDX-License-Identifier: Apache-2.0
// Each part of the application says after which events it must read again.
import {signal} from "@preact/signals";
import {sleep} from "jotchain/time";

/**
 * `TABLE` is any change in a table, and `TABLE.COLUMN` one in this column.  `TABLE/KEY` is a change
 * of this record, or of one that refers to it.  All other topics begin with a colon:
 *
 * - `:block`, `:final`, `:attention` and `:transaction` are the events with these names.
 * - `:back` says that the stream was interrupted, so the node may have restarted.
 * - `:wallet` is a change of the user's own wallet.
 * - `:values` says that private values have arrived or were deleted.  `:delivered` does so only
 *   after a list has lacked one.
 */
export type Topic = string;

/** The time since which the node does not answer, in seconds. */
export const offlineSince = signal<number | undefined>(undefined);
export const markOffline = () => void (offlineSince.value ??= Date.now() / 1000);

/** A leader can add many blocks in a second. */
const RUN_SECONDS_MIN = 0.3;

const subscribers = new Set<{topics: Topic[]; run: () => void}>();
/** The stream of events sets this, because it asks the node only for what somebody follows. */
export const hooks = {onTopics: () => {}};

export const listTopics = (): Topic[] => [...new Set([...subscribers].flatMap((one) => one.topics))];

export function notifyIf(isConcerned: (topics: Topic[]) => boolean) {
  for (const {topics, run} of [...subscribers]) if (isConcerned(topics)) run();
}

/** Runs the subscribers of these topics, by default all. */
export const notify = (topics?: Topic[]) =>
  notifyIf((own) => !topics || own.some((topic) => topics.includes(topic)));

/** Calls `run` after each event of a topic.  Returns the function that ends this. */
export function watch(topics: Topic[], run: () => void) {
  const subscriber = {topics, run};
  subscribers.add(subscriber);
  hooks.onTopics();
  return () => {
    subscribers.delete(subscriber);
    hooks.onTopics();
  };
}

/**
 * Runs `task` now, and again after each event of a topic.  Events during a run cause only one more
 * run.  The task must not throw.  Returns the function that ends this.
 */
export function keepRunning(topics: Topic[], task: () => Promise<unknown>) {
  let [isRunning, isDue, isStopped] = [false, false, false];
  async function run() {
    isDue = true;
    if (isRunning) return;
    for (isRunning = true; isDue && !isStopped;) {
      isDue = false;
      await Promise.all([task(), sleep(RUN_SECONDS_MIN)]);
    }
    isRunning = false;
  }
  const stop = watch(topics, run);
  run();
  return () => {
    isStopped = true;
    stop();
  };
}
