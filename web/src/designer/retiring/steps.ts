// SPDX-License-Identifier: Apache-2.0
// Closes tables, erases their private values, and retires them.  Each step can be repeated.
/* oxlint-disable no-await-in-loop -- each request needs the last one, or would flood the node */
import type {Action, LedgerFunction} from "jotchain/types";
import type {Monitor} from "../../bulk/progress";
import {awaitRefusals, saveEach} from "../../bulk/save_each";
import {poll} from "../../bulk/sender";
import {neededApprovals} from "../../members/common";
import {keyArguments, listAllErasable, nameGenerated} from "../../records/actions";
import type {KeptRecord} from "../../records/erasure/erasure_summary";
import {toCurrentForm} from "../../registers/columns";
import {save} from "../../state/changes";
import {describeCollection, findContract} from "../../state/descriptions";
import {findFunction, functions, mayCall} from "../../state/network";
import {t} from "../../texts";
import {formatList, labelOf} from "../../texts/format";
import {type Compiled, type Edit, compile, requestSource} from "../requests";
import {requireNoObstacle, submitEdit} from "../submit";
import {type RetiredPart, isClosed} from "./tables";
import {type Unerased, streamUnerased} from "./unerased";

const NAMES_PER_ERASURE = 64;

export const findErase = (table: string): LedgerFunction | undefined =>
  findFunction(nameGenerated(table, "erase") ?? "");

export const isOpenPart = ({tables}: RetiredPart): boolean => !tables.every(isClosed);

const makeReopening = (collection: string): Edit[] =>
  describeCollection(collection)
    .checks.filter(({purpose}) => purpose === "closes")
    .map(({source}) => ({verb: "remove_check", collection, value: source}));

const makeClosing = ({isWhole, tables}: RetiredPart): Edit => ({
  verb: isWhole ? "close_contract" : "close_collection",
  collection: tables[0],
});

const listRemovals = ({tables}: RetiredPart): Edit[] =>
  tables.map((collection) => ({verb: "remove_collection", collection}));

/** Throws if something that remains needs one of the tables.  Returns the next versions. */
export async function requireUnused(
  parts: RetiredPart[],
  signal: AbortSignal,
): Promise<Compiled[]> {
  const own = parts.flatMap(({contract}) => contract.functions);
  const retired = parts.flatMap(({collections}) => collections);
  const users = functions.value.filter(
    ({name, collections}) =>
      !own.includes(name) && collections.some((one) => retired.includes(one)),
  );
  if (users.length > 0)
    throw new Error(t.retiring.usedByActions(formatList(users.map(({name}) => labelOf(name)))));
  const versions = [];
  // The last version is tried before anything is erased.
  for (const part of parts.filter(({isWhole}) => !isWhole)) {
    const edits = isOpenPart(part) ? [makeClosing(part)] : listRemovals(part);
    const version = await compile(await requestSource(part.contract.name, signal), edits, signal);
    requireNoObstacle(version);
    versions.push(version);
  }
  return versions;
}

export async function readUnerased(parts: RetiredPart[], signal: AbortSignal): Promise<Unerased[]> {
  const records: Unerased[] = [];
  for (const collection of parts.flatMap(({collections}) => collections))
    for await (const record of streamUnerased(collection, signal)) records.push(record);
  return records;
}

/** Returns false at the first change that other admins must approve. */
async function changeEach(
  parts: RetiredPart[],
  signal: AbortSignal,
  change: (part: RetiredPart) => Promise<unknown>,
): Promise<boolean> {
  for (const part of parts) {
    signal.throwIfAborted();
    await change(part);
    if (neededApprovals.value > 1) return false;
    await poll(signal, async () => {
      const present = findContract(part.contract.name);
      return !present || !!present.retired || present.version > part.contract.version || undefined;
    });
  }
  return true;
}

export const closeTables = (parts: RetiredPart[], signal: AbortSignal): Promise<boolean> =>
  changeEach(parts.filter(isOpenPart), signal, (part) =>
    submitEdit(part.contract.name, makeClosing(part)),
  );

export const reopenTables = (parts: RetiredPart[], signal: AbortSignal): Promise<boolean> =>
  changeEach(parts, signal, ({contract, tables}) =>
    submitEdit(contract.name, ...tables.flatMap(makeReopening)),
  );

export const removeTables = (parts: RetiredPart[], signal: AbortSignal): Promise<boolean> =>
  changeEach(parts, signal, async (part) => {
    const {name} = part.contract;
    if (!part.isWhole) return submitEdit(name, ...listRemovals(part));
    const change = await save(
      {action: "contract.retire", name},
      {title: t.retiring.title(labelOf(name))},
    );
    if (!(await change.waitUntilSaved())) throw new Error(change.note.value);
  });

function makeErasures(called: LedgerFunction, {collection, value}: Unerased): Action[] {
  const key = keyArguments(collection, toCurrentForm(collection, value));
  const actions: Action[] = [];
  for (const names = listAllErasable(called, collection); names.length > 0;)
    actions.push({...key, action: called.name, erased: names.splice(0, NAMES_PER_ERASURE)});
  return actions;
}

type Erasing = {addReason: (action: Action) => Action; monitor: Monitor; signal: AbortSignal};

/** Returns the records that it could not erase. */
export async function eraseRecords(
  records: Unerased[],
  {addReason, monitor, signal}: Erasing,
): Promise<KeptRecord[]> {
  const kept: KeptRecord[][] = [];
  for (const [collection, own] of Map.groupBy(records, (one) => one.collection)) {
    signal.throwIfAborted();
    const called = findErase(collection);
    if (!called || !mayCall(called.name)) {
      kept.push(own);
      continue;
    }
    const actions = new Map(own.map((one) => [one.key, makeErasures(called, one).map(addReason)]));
    const title = t.records.erased(labelOf(collection));
    const refusals = await awaitRefusals(
      await saveEach(collection, actions, () => ({title}), {monitor}),
    );
    kept.push([...refusals].map(([key, refusal]) => ({collection, key, refusal})));
  }
  return kept.flat();
}
