// SPDX-License-Identifier: Apache-2.0
// What a contract says about a collection, and what follows from the owner of a record.
import {isRestricted} from "jotchain/schema";
import type {CollectionDescription, LedgerFunction, RecordName} from "jotchain/types";
import {compareNames, memberOf} from "../forms/schema";
import {mayCall} from "../state/network";
import {type Query, useQuery} from "../state/query";
import {client} from "../state/session";
import {corrects, findKeyArgument, functionsUsing, makeCallFor} from "./actions";

export type Description = {
  text: string; isOwned: boolean; isForOwners: boolean;
  /** Sorts the names of members as the source of the contract does. */
  compare: (a: string, b: string) => number;
};

/** The compiler adds this check to each action that changes a record with an owner. */
const NOT_THE_OWNER = "this record belongs to another organisation";

/** No rule checks the texts of a description, so they can have any type. */
function readDescription(collection: CollectionDescription = {}): Description {
  const {description, members, owned} = collection;
  const order = Array.isArray(members) ? members : [];
  const rank = (name: string) => order.includes(name) ? order.indexOf(name) : order.length;
  return {text: typeof description === "string" ? description : "", isOwned: !!owned,
    isForOwners: collection.private === "owner",
    compare: (a, b) => rank(a) - rank(b) || compareNames(a, b)};
}

export function useDescription(collection: string): Query<Description> {
  return useQuery(["epochs"], async () => {
    // A contract can take over the collection of a retired one.
    const contracts = (await client.contracts()).toSorted((a, b) => b.height - a.height);
    return readDescription(
      contracts.map((one) => memberOf(one.collections, collection)).find(Boolean) ?? undefined);
  }, [collection]);
}

type StoredRecord = RecordName & {stored: unknown};

/** An action that takes values of an organisation is never `for any owner`. */
async function needsOwner(called: LedgerFunction, record: StoredRecord, signal: AbortSignal) {
  const {collection, stored} = record;
  const argument = findKeyArgument(called, collection);
  const isAboutRecord = argument === "id" || corrects(called, collection, stored);
  if (isAboutRecord && isRestricted(called.params)) return true;
  const action = (isAboutRecord || argument) && makeCallFor(called, record);
  return !!action && (await client.dryRun(action, {signal})).failure?.message === NOT_THE_OWNER;
}

/** Returns the names of the functions that must fail for a record of another organisation. */
export function useOwnerFunctions(record: StoredRecord, isForeign: boolean): Query<string[]> {
  const offered = functionsUsing(record.collection).filter(({name}) => isForeign && mayCall(name));
  return useQuery([], async (signal) => {
    const results = await Promise.all(
      offered.map((called) => needsOwner(called, record, signal).catch(() => false)));
    return offered.filter((_, index) => results[index]).map(({name}) => name);
  }, [record, offered.map(({name, version}) => [name, version])]);
}
