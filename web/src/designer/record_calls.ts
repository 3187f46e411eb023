// SPDX-License-Identifier: Apache-2.0
// Calls a generated action for many records, after their register has changed.
import type {LedgerFunction, Row} from "jotchain/types";
import {staySignedIn} from "../account/idle";
import {keyArguments} from "../records/actions";
import {awaitRefusals, saveEach} from "../records/save_each";
import {
  type Verb,
  contracts,
  describeAction,
  describeCollection,
  memberOf,
} from "../state/descriptions";
import {functions, mayCall, me} from "../state/network";

/** Progress is shown, and a stop is noticed, after this many records. */
const STEP_RECORDS = 480;

export const findAction = (collection: string, verb: Verb): LedgerFunction | undefined =>
  functions.value.find(
    ({name}) =>
      describeAction(name)?.verb === verb && describeAction(name)?.collection === collection,
  );

/** Only its owner writes a record with values for the owner, so that they get the right readers. */
export function mayChange(collection: string, verb: Verb): (record: unknown) => boolean {
  const {contract, isOwned, isForOwners} = describeCollection(collection);
  const name = findAction(collection, verb)?.name ?? "";
  const description = contracts.value.find((one) => one.name === contract)?.description;
  const isForAny =
    !!["actions", name, "any_owner"].reduce<unknown>(memberOf, description) &&
    !(isForOwners && verb === "update");
  const isAllowed = mayCall(name);
  return (record) =>
    isAllowed && (!isOwned || isForAny || memberOf(record, "owner") === me.value?.organisation);
}

type Calls = {
  collection: string;
  verb: Verb;
  rows: Row<unknown>[];
  title: string;
  signal: AbortSignal;
  onProgress: (done: number) => void;
};

async function callInSteps(calls: Calls): Promise<Map<string, string>> {
  const {collection, verb, rows, title} = calls;
  const action = findAction(collection, verb)?.name ?? "";
  const refusals = new Map<string, string>();
  for (let done = 0; done < rows.length; done += STEP_RECORDS) {
    calls.signal.throwIfAborted();
    calls.onProgress(done);
    const actions = new Map(
      rows
        .slice(done, done + STEP_RECORDS)
        .map(({key, value}) => [key, {...keyArguments(collection, value), action}]),
    );
    const outcomes = await saveEach(collection, actions, () => ({title}));
    for (const [key, refusal] of await awaitRefusals(outcomes)) refusals.set(key, refusal);
  }
  return refusals;
}

/** Returns when the calls are in blocks, with the refusal for each key whose call has failed. */
export const callForEach = (calls: Calls): Promise<Map<string, string>> =>
  staySignedIn(callInSteps(calls));
