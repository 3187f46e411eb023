// SPDX-License-Identifier: Apache-2.0
// What pages call to save many actions.
import type {Action} from "jotchain/types";
import type {Description} from "../state/changes";
import {functions} from "../state/network";
import {Monitor} from "./progress";
import {type Outcome, type RecordRow, type Settings, Work} from "./work";

/**
 * Saves independent actions, by the keys of the records that they write.  Those of one key stay
 * together.  Returns the outcome for each key.
 */
export async function saveEach(
  collection: string,
  actions: Map<string, Action | Action[]>,
  describe: Settings["describe"],
  {seen = functions.value, monitor = new Monitor(), tracksEach = false} = {},
): Promise<Map<string, Outcome>> {
  const rows = [...actions].map(([key, own]) => ({
    record: {collection, key},
    actions: [own].flat(),
  }));
  const outcomes = await new Work(rows, {describe, seen, monitor, tracksEach}).run();
  return new Map(rows.map(({record}, index) => [record.key, outcomes[index]]));
}

/** Saves the rows until one is refused.  Returns that refusal, or throws it if nothing is saved. */
export async function saveInOrder(
  rows: RecordRow[],
  description: Description,
  monitor: Monitor,
): Promise<string | undefined> {
  const settings = {describe: () => description, seen: functions.value, monitor, isChain: true};
  const outcomes = await new Work(rows, settings).run();
  if (!outcomes[0].change) throw new Error(outcomes[0].refusal);
  return outcomes.find(({change}) => !change)?.refusal;
}

/** Waits for the blocks, which can still refuse a change.  Returns the refusals by key. */
export async function awaitRefusals(outcomes: Map<string, Outcome>): Promise<Map<string, string>> {
  const changes = new Set([...outcomes.values()].flatMap(({change}) => change ?? []));
  await Promise.all([...changes].map((change) => change.waitUntilSaved()));
  return new Map(
    [...outcomes].flatMap(([key, {change, refusal}]) =>
      change && change.state.value !== "refused" ? [] : [[key, refusal ?? change!.note.value]],
    ),
  );
}
