// SPDX-License-Identifier: Apache-2.0
// An old file lacks the erasures and corrections that were made since, and would undo them.
import type {Outcome, RecordName} from "jotchain/types";
import {isEmptyList} from "../forms/schema";
import {listVersions} from "../state/records";
import {t} from "../texts";
import {type Difference, isEqual, isUnreadable, membersOf} from "./comparison";
import type {Finding} from "./row";

/** Yields the versions of a record, the newest first. */
export async function* readVersions({collection, key}: RecordName) {
  if (/^\.{0,2}$/.test(key)) return;  // No URL can name these keys.
  let after: string | undefined;
  do {
    const page = await listVersions(collection, key, {limit: 100, after});
    yield* page.versions;
    after = page.next;
  } while (after);
}

function restoresErased(before: unknown, after: unknown): boolean {
  if (isEmptyList(before)) return after !== undefined && !Array.isArray(after);
  return !!before && typeof before === "object" &&
    Object.entries(before).some(([name, part]) => restoresErased(part, Object(after)[name]));
}

export function findRestoredValue(changes: Outcome["changes"]): Finding["risk"] {
  if (changes.some(({before, after}) => restoresErased(before, after)))
    return {kind: "restore", text: t.import.restores};
}

/** An earlier value that the user cannot read counts as equal to that of the row. */
export async function findUndoneCorrection(
  record: RecordName, differences: Difference[],
): Promise<Finding["risk"]> {
  if (differences.length === 0) return;
  let risk: Finding["risk"];
  for await (const {value, from_snapshot} of readVersions(record)) {
    if (from_snapshot) risk = {kind: "revert", text: t.import.mayRevert};
    const earlier = membersOf(value);
    const isAsNow = differences.every(({member, before}) => isEqual(earlier[member], before));
    if (value === undefined || isAsNow) continue;
    const others = differences.filter(({member, after}) => !isEqual(earlier[member], after));
    if (others.length === 0) return {kind: "revert", text: t.import.reverts};
    if (others.every(({member}) => isUnreadable(earlier[member])))
      risk = {kind: "revert", text: t.import.mayRevert};
  }
  return risk;
}
