// SPDX-License-Identifier: Apache-2.0
// Reads from the change log what has become of the records of a step.  Their histories say the
// same, but need a request for each record.
import type {LoggedChange} from "jotchain/types";
import {revisionOf} from "../forms/revisions";
import type {Write} from "../records/undo_stacks";
import {describeAction, hasHistory} from "../state/descriptions";
import {listChangeLog} from "../state/records";

const PAGE_SIZE = 1000;
/** The log can have any number of other changes, so each page must be worth this many histories. */
const RECORDS_PER_PAGE = 10;

/** Without a history, a deletion also erases. */
function mayErase({collection, erased, actions}: LoggedChange): boolean {
  const verbs = ["create", "update", ...(hasHistory(collection) ? ["delete"] : [])];
  return !!erased || actions.some(({name}) => !verbs.includes(describeAction(name)?.verb ?? ""));
}

/**
 * Returns by key the changes from the write on, the newest first.  It leaves out each record of
 * which a value may have been erased since, and those for which the history is the shorter way.
 */
export async function readStepLog(
  collection: string,
  writes: Write[],
): Promise<Map<string, LoggedChange[]>> {
  const open = new Map(writes.map(({key, before}) => [key, revisionOf(before)]));
  const found = new Map(writes.map(({key}): [string, LoggedChange[]] => [key, []]));
  let after: string | undefined;
  for (let pages = 1; open.size > pages * RECORDS_PER_PAGE; ++pages) {
    const page = await listChangeLog({
      collection: [collection],
      private: false,
      limit: PAGE_SIZE,
      after,
    });
    for (const change of page.changes) {
      const {key, before} = change;
      if (!open.has(key)) continue;
      if (mayErase(change)) found.delete(key);
      found.get(key)?.push(change);
      if (!found.has(key) || revisionOf(before) === open.get(key)) open.delete(key);
    }
    after = page.next;
    if (!after) break;
  }
  return new Map([...found].filter(([key]) => !open.has(key)));
}
