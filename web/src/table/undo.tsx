// SPDX-License-Identifier: Apache-2.0
// Undo and redo.  The ledger forgets nothing, so each of them is a new signed change.
//
// A step has what its records were before, and so which revisions it has made.  Its undo names
// these revisions, so the contract refuses it after any other write.  The user's own undo of a
// later step is such a write too.  But it leaves the record as it was, so its revision counts
// as the earlier one.
import {findDigests, isSealed} from "jotchain/disclosures";
import type {LoggedChange} from "jotchain/types";
import type {VNode} from "preact";
import {findUpdate, makeUpdate, revisionOf} from "../forms/revisions";
import {findDifferences, isSame} from "../records/differences";
import {findErased} from "../records/erasure/fates";
import {reportFailure} from "../records/failure";
import {readVersions} from "../records/history";
import {listOffers, nameRecord} from "../records/offers";
import {planRecreation, planRestore} from "../records/restore";
import {stepsOf} from "../records/steps";
import type {Direction, Reversal, Step, Write} from "../records/undo_stacks";
import {isEmptyList} from "../registers/arguments";
import {listColumns} from "../registers/columns";
import {readTitles} from "../registers/titles";
import {memberOf} from "../state/descriptions";
import {VALUES_ONLY, readRecords} from "../state/records";
import {walletId} from "../state/session";
import {t} from "../texts";
import "../texts/en/grid";
import {Button} from "../ui/basics";
import {closeDialog} from "../widgets/dialog";
import {type BothForms, type Plan, planUpdate, savePlans} from "./plans";
import {readStepLog} from "./step_log";
import {type GridWork, showWork} from "./work_status";

/** `log` has its changes since the step, if they are known and have erased nothing. */
type Present = BothForms & {log?: LoggedChange[]};

/** Returns the revision with which the user has created a record, or 0 if it was somebody else. */
async function findFirstRevision(
  collection: string,
  key: string,
  {stored, log}: Present,
): Promise<number> {
  const [now, creation] = [revisionOf(stored), log?.at(-1)];
  if (now === 1) return 1;
  if (creation) return creation.wallet === walletId.value ? revisionOf(creation.after) : 0;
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

async function planReturn(collection: string, {key, before}: Write, now: Present): Promise<Plan> {
  // A change of roles can have opened or hidden values that the step has not touched.
  const differences = findDifferences(now.shown, before, listColumns(collection)).filter(
    ({name, after}) => !isSame(after, memberOf(now.stored, name)),
  );
  const erased =
    !now.log && differences.some(({column}) => column.isPrivate)
      ? await findErased(collection, key, revisionOf(before))
      : new Set<string>();
  const lost = differences.find(
    ({name, after}) =>
      erased.has(name) ||
      findDigests(after).length ||
      (after !== undefined && !isEmptyList(after) && isSealed(memberOf(now.shown, name))),
  );
  if (lost) throw new Error(t.grid.cannotReturn(lost.column.label));
  return planUpdate(collection, now, new Map(differences.map(({name, after}) => [name, after])));
}

async function isNewest(
  collection: string,
  {key, before, isDeleted}: Write,
  present: Present,
): Promise<boolean> {
  const {shown, stored} = present;
  if (isDeleted || !stored) return !!isDeleted && !stored;
  const now = revisionOf(stored);
  const made = before ? revisionOf(before) + 1 : await findFirstRevision(collection, key, present);
  return stepsOf(collection).isUnchanged(key, made, now) && revisionOf(shown) === now;
}

/** Returns nothing if the user has cancelled. */
async function saveReversal(
  work: GridWork,
  step: Step,
  advice: VNode,
): Promise<Reversal | undefined> {
  const {collection} = work;
  const writes = new Map(step.writes.map((write) => [write.key, write]));
  const [keys, steps] = [[...writes.keys()], stepsOf(collection)];
  const deleted = step.writes.filter(({isDeleted}) => isDeleted).map(({before}) => before);
  const [shown, stored, logs, titles] = await Promise.all([
    readRecords(collection, keys, VALUES_ONLY),
    readRecords(collection, keys, {...VALUES_ONLY, private: false}),
    readStepLog(collection, step.writes),
    readTitles(listColumns(collection), deleted),
  ]);
  const incomplete = new Set<string>();
  async function makePlan(key: string): Promise<Plan> {
    const write = writes.get(key)!;
    const now = {shown: shown.get(key)?.value, stored: stored.get(key)?.value, log: logs.get(key)};
    if (!(await isNewest(collection, write, now))) throw new Error(t.grid.changedSince);
    if (!write.before) return planDeletion(collection, key, now);
    if (!write.isDeleted) return planReturn(collection, write, now);
    const {action, lost} =
      now.log?.length === 1
        ? planRecreation(collection, {shown: write.before, stored: now.log[0].before}, titles)
        : await planRestore(collection, key);
    if (lost.length > 0) incomplete.add(key);
    return {actions: [action], warnings: lost};
  }
  const result = await savePlans(work, keys, makePlan, advice);
  if (!result) return undefined;
  const made = result.saved.map((key) => {
    const [{before}, replaced] = [writes.get(key)!, shown.get(key)?.value];
    if (before && !incomplete.has(key))
      steps.markEqual(key, revisionOf(before), revisionOf(replaced ?? before) + 1);
    return {key, before: replaced, isDeleted: !before};
  });
  return {made, failed: result.refused.map((key) => writes.get(key)!)};
}

type RetryProps = {collection: string; direction: Direction; step: Step};

function Retry({collection, direction, step}: RetryProps): VNode {
  function repeat(): void {
    closeDialog();
    reverseStep(collection, direction).catch(reportFailure(t.grid[direction]));
  }
  function skip(): void {
    closeDialog();
    stepsOf(collection).skip(direction, step);
  }
  return (
    <>
      <p>{t.grid.staysOpen}</p>
      <div class="buttons after">
        <Button class="main" onClick={repeat}>
          {t.grid.tryAgain}
        </Button>
        <Button onClick={skip}>{t.grid.skip}</Button>
      </div>
    </>
  );
}

/** Reverses the newest step of a stack, and reports the records for which that fails. */
export function reverseStep(collection: string, direction: Direction): Promise<void> {
  return stepsOf(collection).reverse(direction, (step) =>
    showWork(collection, t.grid.reversed[direction](step.title), (work) =>
      saveReversal(work, step, <Retry collection={collection} direction={direction} step={step} />),
    ),
  );
}
