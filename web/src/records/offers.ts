// SPDX-License-Identifier: Apache-2.0
// The actions that apply to a record.  Only a dry run knows the contract's conditions.
import type {RegisterSignOff, RegisterStep} from "jotchain/api";
import {isRestricted} from "jotchain/schema";
import type {Action, LedgerFunction, RecordName} from "jotchain/types";
import {isLeftOut} from "../forms/left_out";
import {completeForDryRun, withRequiredReason} from "../forms/reason";
import {type Refusal, isAboutOwner, isAboutRevision} from "../forms/refusals";
import {makeUpdate, revisionOf} from "../forms/revisions";
import {fitsStep, identifyStep, joinSteps, listOwnSteps} from "../registers/rights";
import {typeOfRecord} from "../registers/served_types";
import {narrowToRecord} from "../registers/topics";
import {
  type Verb,
  describeAction,
  describeCollection,
  findRegisterAction,
  hasHistory,
  hasOwnButton,
  memberOf,
} from "../state/descriptions";
import {findFunction, mayCall, me} from "../state/network";
import {type Query, useQuery} from "../state/query";
import {client} from "../state/session";
import {t} from "../texts";
import "../texts/en/register";
import {labelOf} from "../texts/format";
import {lacksOwnKey} from "../widgets/held_keys";
import {
  corrects,
  findKeyArgument,
  functionsUsing,
  keyArguments,
  listErasable,
  makeCallFor,
  nameGenerated,
} from "./actions";
import {useDeadlines} from "./deadlines";

/** `stored` has digests in place of private values. */
export type StoredRecord = RecordName & {stored: unknown};

export type Offer = {
  called: LedgerFunction;
  label: string;
  /** What it does to the record, if that is known. */
  verb?: Verb;
  /** The argument that takes the key of the record, unless the action is generated. */
  argument?: string;
  /** The argument that a picked row gives, with its value. */
  picked?: Record<string, unknown>;
  /** The name of the sign-off that it gives or withdraws. */
  sign?: string;
  /** It is this step, for which it calls `update`. */
  step?: RegisterStep;
  /** Why the contract would refuse it now. */
  refusal?: Refusal;
};

const ORDER = ["update", undefined, "sign", "unsign", "erase", "delete"];

function makeOffer(called: LedgerFunction, collection: string, value: unknown): Offer | undefined {
  const described = describeAction(called.name);
  const label = labelOf(called.name);
  if (described?.verb) {
    const {verb, sign} = described;
    const isUsable = verb !== "update" || typeOfRecord(called).kind === "object";
    if (described.collection !== collection || !isUsable) return;
    if (verb === "create" || verb === "recompute") return;
    return {
      called,
      verb,
      sign: sign?.name,
      label: t.register.verbs[verb] + (sign ? `: ${sign.meaning}` : ""),
    };
  }
  if (value !== undefined && corrects(called, collection, value))
    return {called, label, verb: "update"};
  const argument = findKeyArgument(called, collection);
  const deletes = !described && /^(delete|remove)_/.test(called.name);
  return argument ? {called, label, argument, verb: deletes ? "delete" : undefined} : undefined;
}

/** Returns what the user's roles allow.  A correction of the older form needs the record. */
export const listOffers = (collection: string, value?: unknown): Offer[] =>
  functionsUsing(collection)
    .filter(({name}) => mayCall(name) && hasOwnButton(name))
    .flatMap((called) => makeOffer(called, collection, value) ?? [])
    .sort((a, b) => ORDER.indexOf(a.verb) - ORDER.indexOf(b.verb));

/**
 * Returns the actions on a record of `collection` for which the user picks a linked row of `table`.
 * Without a row, it returns all.  A row that lacks the offered value cannot be picked.
 */
export const listPickOffers = (collection: string, table: string, row?: unknown): Offer[] =>
  functionsUsing(collection)
    .filter(({name}) => mayCall(name) && findRegisterAction(name)?.prominence !== "programs")
    .flatMap((called) => {
      const {path = "", offered_column: offered = ""} =
        findRegisterAction(called.name)?.arguments.find((one) =>
          one.offered_column.startsWith(`${table}.`),
        ) ?? {};
      const value = memberOf(row, offered.slice(table.length + 1));
      const offer = offered && makeOffer(called, collection, undefined);
      return offer && (!row || value !== undefined) ? {...offer, picked: {[path]: value}} : [];
    });

/** Returns the user's steps that fit one of the records.  Without records, it returns all. */
export function listStepOffers(collection: string, records?: unknown[]): Offer[] {
  const update = findFunction(nameGenerated(collection, "update") ?? "");
  if (!update) return [];
  const fitting = listOwnSteps(collection).filter(
    (step) => records?.some((record) => fitsStep(collection, step, record)) ?? true,
  );
  return joinSteps(fitting).map((step) => ({
    called: step.needs_reason ? withRequiredReason(update) : update,
    label: step.label,
    step,
  }));
}

export const makeStep = (
  called: LedgerFunction,
  {column, to}: RegisterStep,
  stored: unknown,
): Action => makeUpdate(called, stored, new Map([[column, to]]));

/** The page of its record lists it under "More". */
export const isRare = ({verb, called}: Offer): boolean =>
  verb === "delete" ||
  verb === "erase" ||
  findRegisterAction(called.name)?.prominence === "technical";

export const identifyOffer = ({called, step}: Offer): string =>
  step ? identifyStep(step) : called.name;

/** The arguments that say which record is meant. */
export const nameRecord = (
  {argument, sign, picked}: Offer,
  {collection, key, stored}: StoredRecord,
): object =>
  argument
    ? {[argument]: key, ...picked}
    : {...keyArguments(collection, stored), ...(sign && {revision: revisionOf(stored)})};

/** Returns the sign-offs that the contract sees in a record, even if they do not count. */
export const listGivenSignOffs = (collection: string, value: unknown): RegisterSignOff[] =>
  describeCollection(collection).sign_offs.filter(({name}) => memberOf(value, name));

export function findOwner({collection, stored}: StoredRecord): string | undefined {
  const owner = memberOf(stored, "owner");
  return describeCollection(collection).owned && typeof owner === "string" ? owner : undefined;
}

export const isForeign = (record: StoredRecord): boolean =>
  ![undefined, me.value?.organisation].includes(findOwner(record));

export async function findRefusal(
  offer: Offer,
  record: StoredRecord,
  signal: AbortSignal,
): Promise<Refusal | undefined> {
  const {called, verb, argument} = offer;
  if (lacksOwnKey(called.name)) return {code: "own_key"};
  // The contract would let the user change what they cannot see.
  if ((offer.step || verb === "update" || verb === "delete") && (await isLeftOut(record, signal)))
    return {code: "left_out"};
  // A written action can demand its optional reason, which its form will ask for.
  const asked = argument ? withRequiredReason(called) : called;
  const run = async (action: Action): Promise<Refusal | undefined> =>
    (await client.dryRun(completeForDryRun(asked, action), {signal})).failure;
  if (offer.step) return run(makeStep(called, offer.step, record.stored));
  if (offer.picked) {
    const action = {action: called.name, ...nameRecord(offer, record)};
    return called.parameters.required?.every((name) => name in action) ? run(action) : undefined;
  }
  const isDescribed = !!describeAction(called.name);
  // An action that takes values of an organisation is never `for any owner`.
  if (
    isForeign(record) &&
    isRestricted(called.params) &&
    (verb === "update" || argument === "id") &&
    !describeAction(called.name)?.isForAddressee
  )
    return {code: "record_foreign"};
  if (isDescribed && verb === "update") {
    if (listGivenSignOffs(record.collection, record.stored).some(({locks}) => locks))
      return {code: "record_locked"};
    const update = makeUpdate(called, record.stored, new Map());
    const refusal = await run(update);
    if (!refusal || isAboutOwner(refusal)) return refusal;
    // A correction may be just what a failing check needs.  The contract tests the condition of
    // the right, then the revision, and then the checks.
    return isAboutRevision(await run({...update, revision: -1})) ? undefined : refusal;
  }
  const complete = makeCallFor(called, record);
  if (isDescribed && complete) return run(complete);
  if (!isForeign(record)) return;
  const example = isDescribed &&
    called.examples[0] && {
      ...called.examples[0],
      action: called.name,
      ...nameRecord(offer, record),
    };
  const guess = complete ?? example;
  const refusal = guess ? await run(guess) : undefined;
  return isAboutOwner(refusal) ? refusal : undefined;
}

/** Only the earlier values of a deleted record can still be erased. */
function fits({called, verb, sign}: Offer, record: StoredRecord, exists: boolean): boolean {
  if (verb === "erase")
    return (
      listErasable(called, record).length > 0 &&
      (exists || (!!record.stored && hasHistory(record.collection)))
    );
  return exists && (!sign || !!memberOf(record.stored, sign) === (verb === "unsign"));
}

/**
 * If the node cannot tell, an action is offered.  The contract has the last word.  For a deleted
 * record, `value` is undefined.
 */
export function useOffers(
  record: StoredRecord,
  value: unknown,
  omitted: string[] = [],
): Offer[] | undefined {
  useDeadlines(record.collection, record.stored);
  const steps = listStepOffers(record.collection, [record.stored]);
  const offers = [...listOffers(record.collection, value), ...steps].filter(
    (offer) => fits(offer, record, value !== undefined) && !omitted.includes(offer.called.name),
  );
  const topics = narrowToRecord(
    offers.flatMap(({called}) => called.collections),
    record.collection,
    record.key,
  );
  const {data}: Query<Map<string, Refusal | undefined>> = useQuery(
    topics,
    async (signal) =>
      new Map(
        await Promise.all(
          offers.map(
            async (offer) =>
              [
                identifyOffer(offer),
                await findRefusal(offer, record, signal).catch(() => undefined),
              ] as const,
          ),
        ),
      ),
    [record, offers.map((offer) => [identifyOffer(offer), offer.called.version]), me.value?.roles],
  );
  return (
    data &&
    offers
      .filter((offer) => data.has(identifyOffer(offer)))
      .map((offer) => ({...offer, refusal: data.get(identifyOffer(offer))}))
  );
}
