// SPDX-License-Identifier: Apache-2.0
// The node refuses a change that is probably a mistake.  The page shows its doubts, and the user
// answers them by saving the same entries again.
import type {Action, Doubt} from "jotchain/types";
import {walletId} from "./session";

/** The page has a safe way to each of these goals, so it never insists. */
const UNANSWERABLE = new Set(["stops_network", "values_unerased"]);

const shown = new Set<string>();
walletId.subscribe(() => shown.clear());

export const isAnswerable = (doubts: Doubt[]): boolean =>
  doubts.length > 0 && !doubts.some(({code}) => UNANSWERABLE.has(code));

/** A contract gets a new token at each attempt, so only a doubt about a record names the actions. */
const identify = (actions: Action[], {message, key}: Doubt): string =>
  JSON.stringify([message, key && actions]);

export function noteShown(actions: Action[], doubts: Doubt[]): void {
  for (const doubt of doubts) shown.add(identify(actions, doubt));
}

/**
 * Returns the codes for `force` if the user has seen all these doubts about these actions.
 * Otherwise it returns none, and the caller must show them.
 */
export function answerDoubts(actions: Action[], doubts: Doubt[]): string[] {
  const areSeen = doubts.every((doubt) => shown.has(identify(actions, doubt)));
  noteShown(actions, doubts);
  return areSeen && isAnswerable(doubts) ? doubts.map(({code}) => code) : [];
}
