// SPDX-License-Identifier: Apache-2.0
// Undo and redo.  The ledger forgets nothing, so each of them is a new signed change.
//
// A step has what its records were before, and so which revisions it has made.  Its undo names
// these revisions, so the contract refuses it after any other write.  The user's own undo of a
// later step is such a write too.  But it leaves the record as it was, so its revision counts
// as the earlier one.
import {findDigests} from "jotchain/disclosures";
import {findUpdate, makeUpdate, revisionOf} from "../forms/revisions";
import {findDifferences} from "../records/differences";
import {findErased} from "../records/fates";
import {readVersions} from "../records/history";
import {listOffers, nameRecord} from "../records/offers";
import {planRestore} from "../records/restore";
import {stepsOf} from "../records/steps";
import type {Direction, Step, Write} from "../records/undo_stacks";
import {listMembers} from "../registers/members";
import {readRecords} from "../state/records";
import {walletId} from "../state/session";
import {t} from "../texts";
import "../texts/en_grid";
import {type BothForms, type Plan, planUpdate, savePlans} from "./plans";

/** Returns the revision with which the user has created a record, or 0 if it was somebody else. */
async function findFirstRevision(collection: string, key: string, now: number): Promise<number> {
  if (now === 1) return 1;
  const versions = await readVersions(collection, key, now + 1);
  const deletion = versions.findIndex(({value}) => value === undefined);
  const first = versions.at(deletion < 0 ? -1 : deletion - 1);
  return first?.wallet === walletId.value ? revisionOf(first?.value) : 0;
}

/** A deletion names no revision, so an update without changes goes before it. */
function planDeletion(collection: string, key: string, {stored}: BothForms): Plan {
  const offer = listOffers(collection).find(({verb, argument}) => verb === "delete" && !argument);
  if (!offer) throw new Error(t.grid.mayNotDelete);
  const update = findUpdate(collection);
  return {
    warnings: [],
    actions: [
      ...(update ? [makeUpdate(update, stored, new Map())] : []),
      {action: offer.called.name, ...nameRecord(offer, {collection, key, stored})},
    ],
  };
}

async function planReturn(collection: string, {key, before}: Write, now: BothForms): Promise<Plan> {
  const differences = findDifferences(now.shown, before, listMembers(collection));
  const erased = differences.some(({member}) => member.isPrivate)
    ? await findErased(collection, key, revisionOf(before))
    : new Set<string>();
  const lost = differences.find(({name, after}) => erased.has(name) || findDigests(after).length);
  if (lost) throw new Error(t.grid.cannotReturn(lost.member.label));
  return planUpdate(collection, now, new Map(differences.map(({name, after}) => [name, after])));
}

async function isNewest(
  collection: string,
  {key, before, isDeleted}: Write,
  {shown, stored}: BothForms,
): Promise<boolean> {
  if (isDeleted || !stored) return !!isDeleted && !stored;
  const now = revisionOf(stored);
  const made = before ? revisionOf(before) + 1 : await findFirstRevision(collection, key, now);
  return stepsOf(collection).isUnchanged(key, made, now) && revisionOf(shown) === now;
}

/** Returns the writes that it has made, or nothing if the user has cancelled. */
async function saveReversal(
  collection: string,
  step: Step,
  title: string,
): Promise<Write[] | undefined> {
  const writes = new Map(step.writes.map((write) => [write.key, write]));
  const [keys, steps] = [[...writes.keys()], stepsOf(collection)];
  const [shown, stored] = await Promise.all([
    readRecords(collection, keys),
    readRecords(collection, keys, {private: false}),
  ]);
  const incomplete = new Set<string>();
  const saved = await savePlans(collection, title, keys, async (key) => {
    const write = writes.get(key)!;
    const now = {shown: shown.get(key)?.value, stored: stored.get(key)?.value};
    if (!(await isNewest(collection, write, now))) throw new Error(t.grid.changedSince);
    if (!write.before) return planDeletion(collection, key, now);
    if (!write.isDeleted) return planReturn(collection, write, now);
    const {action, lost} = await planRestore(collection, key);
    if (lost.length > 0) incomplete.add(key);
    return {actions: [action], warnings: lost};
  });
  return saved?.map((key) => {
    const [{before}, replaced] = [writes.get(key)!, shown.get(key)?.value];
    if (before && !incomplete.has(key))
      steps.markEqual(key, revisionOf(before), revisionOf(replaced ?? before) + 1);
    return {key, before: replaced, isDeleted: !before};
  });
}

/** Reverses the newest step of a stack.  A step that is refused is reported, and dropped. */
export function reverseStep(collection: string, direction: Direction): Promise<void> {
  return stepsOf(collection).reverse(direction, (step) =>
    saveReversal(collection, step, t.grid.reversed[direction](step.title)),
  );
}
