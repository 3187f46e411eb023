// SPDX-License-Identifier: Apache-2.0
import {ArgumentError, RefusedError} from "jotchain";
import type {Action, LedgerFunction} from "jotchain/types";
import {describeFailure} from "../forms/refusals";
import {type Cost, countFitting, measure} from "../state/batch";
import {type Change, type Description, save} from "../state/changes";
import {findFunction} from "../state/network";

/** This many actions also fit into one request to `jotchain login --browser`. */
const ACTIONS_PER_TRANSACTION = 48;
/** More transactions would only wait in the node, where the user cannot stop them. */
const PENDING_MAX = 8;
const NO_COST: Cost = {tokenBytes: 0, disclosureBytes: 0, gas: 0};

export type Outcome = {change?: Change; refusal?: string};
/** Gets the number of keys that are done.  If it returns false, the others get no outcome. */
type OnProgress = (done: number) => boolean;

/** `save` reports what is wrong with an action that cannot be measured. */
const findCost = (action: Action): Promise<Cost> =>
  measure(findFunction(action.action)?.params ?? {}, action).catch(() => NO_COST);

/** Returns the index of the action that has caused an error, if it is only one action. */
function findRefusedAction(error: unknown) {
  if (error instanceof RefusedError) return error.failure.action;
  return error instanceof ArgumentError ? error.action : undefined;
}

/**
 * Saves independent actions, by the keys of the records that they write.  Those of one key stay
 * together.  If one is refused, the others are sent again without it.  Returns the outcome for each
 * key.
 */
export async function saveEach(
  collection: string, actions: Map<string, Action | Action[]>,
  describe: (count: number) => Description, seen?: LedgerFunction[], onProgress?: OnProgress,
) {
  const outcomes = new Map<string, Outcome>();
  const changes: Change[] = [];
  while (outcomes.size < actions.size && (onProgress?.(outcomes.size) ?? true)) {
    await changes.at(-PENDING_MAX)?.waitUntilSaved();
    const open = [...actions.keys()].filter((key) => !outcomes.has(key));
    const next = open.slice(0, ACTIONS_PER_TRANSACTION)
      .flatMap((key) => [actions.get(key)!].flat().map((action) => ({key, action})));
    const costs = await Promise.all(
      next.slice(0, ACTIONS_PER_TRANSACTION).map(({action}) => findCost(action)));
    const end = next.at(countFitting(costs))?.key;
    const sent = next.filter(({key}) => key === open[0] ||
      end === undefined || open.indexOf(key) < open.indexOf(end));
    const keys = [...new Set(sent.map(({key}) => key))];
    const description = {...describe(keys.length), records: keys.map((key) => ({collection, key}))};
    try {
      const change = await save(sent.map(({action}) => action), description, seen);
      changes.push(change);
      for (const key of keys) outcomes.set(key, {change});
    } catch (error) {
      const refused = sent[findRefusedAction(error) ?? -1]?.key;
      for (const key of refused ? [refused] : open)
        outcomes.set(key, {refusal: describeFailure(error)});
    }
  }
  return outcomes;
}

/** Waits for the blocks, which can still refuse a change.  Returns the refusals by key. */
export async function awaitRefusals(outcomes: Map<string, Outcome>): Promise<Map<string, string>> {
  const changes = new Set([...outcomes.values()].flatMap(({change}) => change ?? []));
  await Promise.all([...changes].map((change) => change.waitUntilSaved()));
  return new Map([...outcomes].flatMap(([key, {change, refusal}]) =>
    change && change.state.value !== "refused" ? [] : [[key, refusal ?? change!.note.value]]));
}
