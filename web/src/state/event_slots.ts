// SPDX-License-Identifier: Apache-2.0
// A browser opens only six connections to a node, for all of its tabs together, and a stream of
// events keeps one.  So a tab needs one of three locks for a stream.  The other tabs ask regularly.
import {sleep} from "jotchain/time";
import {notify} from "./events";
import {status} from "./network";
import {listen} from "./stream";

/** Hidden tabs have their own slot, so that they cannot slow down the tabs that the user sees. */
const SLOTS = {visible: ["events 1", "events 2"], hidden: ["events of a hidden tab"]};
const POLL_SECONDS = 2;

/** Keeps the application current until the signal aborts. */
export async function followNode(
  wallet: string | undefined,
  isVisible: boolean,
  signal: AbortSignal,
) {
  let head = status.peek().head;
  while (!signal.aborted) {
    for (const slot of isVisible ? SLOTS.visible : SLOTS.hidden)
      await navigator.locks.request(
        slot,
        {ifAvailable: true},
        async (lock) => lock && !signal.aborted && listen(wallet, signal),
      );
    if (signal.aborted) return;
    notify(head === status.peek().head ? [":status", ":transaction"] : undefined);
    head = status.peek().head;
    await sleep(POLL_SECONDS, signal).catch(() => {});
  }
}
