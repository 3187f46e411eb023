// SPDX-License-Identifier: Apache-2.0
// Finds the records that a run has changed.  A higher revision alone proves nothing,
// because a correction raises it too.
import type {LoggedChange, RecordName} from "jotchain/types";
import {memberOf} from "../state/descriptions";
import type {Steps} from "./steps";

type Page = {changes: LoggedChange[]; next?: string};
export type Run = {
  table: string;
  wallet: string;
  steps: Steps;
  /** The revision that the user has seen, for each record that now has a higher one. */
  seen: Map<string, number>;
  /** Whether a user can enter the column of the table. */
  isEntered: (column: string) => boolean;
};

/** Returns the rows that were added with the change, or nothing if the button has not made it. */
function findAdded(change: LoggedChange, log: LoggedChange[], run: Run): RecordName[] | undefined {
  const {set, add} = run.steps;
  if (change.wallet !== run.wallet) return undefined;
  if (add.length === 0) {
    const entered = change.changed.filter((name) => run.isEntered(name));
    return entered.every((name) => set.some(({column}) => column === name)) ? [] : undefined;
  }
  const others = log.filter(({transaction}) => transaction === change.transaction);
  const added = add.map(({table, reference}) =>
    others.filter(
      ({collection, before, after}) =>
        collection === table && !before && memberOf(after, reference) === change.key,
    ),
  );
  return added.every((rows) => rows.length > 0) ? added.flat() : undefined;
}

/**
 * Returns the added rows by the key of each changed record.
 * `readPage` reads the change log of the table and of the linked tables, the newest first.
 */
export async function findChanged(
  run: Run,
  readPage: (after?: string) => Promise<Page>,
): Promise<Map<string, RecordName[]>> {
  const log: LoggedChange[] = [];
  const followers = new Map<string, LoggedChange>();
  // A page can end inside a transaction.
  const isComplete = (): boolean =>
    followers.size === run.seen.size &&
    [...followers.values()].every(({transaction}) => transaction !== log.at(-1)!.transaction);
  for (let after: string | undefined; !isComplete();) {
    // oxlint-disable-next-line no-await-in-loop -- each page names the next one
    const {changes, next} = await readPage(after);
    for (const change of changes) {
      const {collection, key, before} = change;
      log.push(change);
      // An erasure or a sign-off may keep the revision, so the newest such change counts.
      const follows = before && memberOf(before, "revision") === run.seen.get(key);
      if (collection === run.table && follows && !followers.has(key)) followers.set(key, change);
    }
    if (!next) break;
    after = next;
  }
  return new Map(
    [...followers].flatMap(([key, change]) => {
      const added = findAdded(change, log, run);
      return added ? [[key, added]] : [];
    }),
  );
}
