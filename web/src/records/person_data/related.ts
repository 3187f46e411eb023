// SPDX-License-Identifier: Apache-2.0
// Finds the records that refer to a record, and the actions that erase them.
import {findDigests} from "jotchain/disclosures";
import {canonicalJson, isObject} from "jotchain/encoding";
import type {Action, Collection, LedgerFunction, Outcome, RecordName, Row} from "jotchain/types";
import {completeForDryRun} from "../../forms/reason";
import {describeRefusal} from "../../forms/refusals";
import {findCollection} from "../../registers/arguments";
import {type Column, listColumns, listReferences} from "../../registers/columns";
import {readTitles} from "../../registers/titles";
import {certificateKinds, isOfCertificate} from "../../state/certificates";
import {
  describeAction, describeCollection, entriesOf, hasHistory, hasPrivate, isDeclared,
  isHiddenCollection, memberOf,
} from "../../state/descriptions";
import {functions, mayCall, members} from "../../state/network";
import {listAllRecords, readRecords} from "../../state/records";
import {client, walletId} from "../../state/session";
import {listErasable, makeCallFor} from "../actions";
import {keepsPrivateValues} from "../erasure/fates";
import {readVersions} from "../history";
import {ReferenceSearch, type Referrer} from "../references";

export type Related = Referrer & {
  /** It has private values, or its history keeps some. */
  hasValues: boolean;
  /** Each of these actions deletes the record or some of its private values. */
  erasures: Action[];
  /** Why the contract refuses its `erase`, for example because of a lock. */
  refusal?: string;
  /** The columns that the actions erase.  It is empty if they delete the whole record. */
  erasable: Set<string>;
  /** By column, the names of the other records that it refers to. */
  titles: Map<string, string>;
};

/** Leaves enough gas for each action of a dry run. */
const ACTIONS_PER_PART = 16;

const splitIntoParts = <T>(items: T[]) =>
  Array.from({length: Math.ceil(items.length / ACTIONS_PER_PART)},
    (_, part) => items.slice(part * ACTIONS_PER_PART, (part + 1) * ACTIONS_PER_PART));

/** Returns the names of the columns, at any depth, that have exactly this id. */
function findColumnsWith(id: string, value: unknown, name = ""): string[] {
  if (Array.isArray(value)) return value.flatMap((item) => findColumnsWith(id, item, name));
  if (!isObject(value)) return String(value) === id ? [name] : [];
  return Object.entries(value).flatMap(([inner, member]) => findColumnsWith(id, member, inner));
}

/** The loans of the book 17 are not data of the reader 17. */
function rateReference(person: RecordName, collection: string, {key, value}: Row<unknown>) {
  const targets = findColumnsWith(person.key, value).map(findCollection);
  if (targets.includes(person.collection)) return "certain";
  const isInKey = collection !== person.collection && `/${key}/`.includes(`/${person.key}/`);
  if (targets.length ? targets.includes(undefined) : isInKey) return "possible";
}

export async function hasValues(
  {collection, key, stored, isDeleted}: RecordName & Pick<Referrer, "stored" | "isDeleted">,
): Promise<boolean> {
  if (!isDeleted && findDigests(stored).length > 0) return true;
  const {removed} = describeCollection(collection);
  return isDeclared(collection) && (hasPrivate(collection) || removed.length > 0) &&
    keepsPrivateValues(await readVersions(collection, key, Infinity, {private: false}));
}

/** A collection that does not declare its columns can have the id anywhere, also in a hidden one. */
export const isSearchedByText = (collection: string) =>
  !isDeclared(collection) && !isOfCertificate(collection);

async function searchCollection(person: RecordName, collection: string, signal: AbortSignal) {
  const isOwn = (row: Row<unknown>) => collection === person.collection && row.key === person.key;
  // The search ignores case and punctuation, so it finds too much.  It does not index the ids of
  // wallets, so for such a key all records must be read.
  const q = /^[\w-]{43}$/.test(person.key) ? undefined : `"${person.key}"`;
  const rows = (await listAllRecords(collection, {q, signal}))
    .filter((row) => !isOwn(row) && rateReference(person, collection, row));
  const stored = await readRecords(collection, rows.map(({key}) => key), {private: false, signal});
  return rows.map((row): Referrer => ({...row, collection, stored: stored.get(row.key)?.value,
    doubt: rateReference(person, collection, row) === "certain" ? undefined : "possible"}));
}

/** An action must not only move records or values, and must not erase records of other people. */
function erases({status, ...outcome}: Outcome, record: Related, all: Related[]) {
  const changes = outcome.changes.filter(({collection}) => !isHiddenCollection(collection));
  const remaining = findDigests(changes.map(({after}) => after));
  const added = changes.filter(({before}) => before === undefined).map(({key}) => key);
  const erased = changes.filter(({key, before, after}) => findDigests(before).length
    ? findDigests(before).some((digest) => !remaining.includes(digest))
    : after === undefined && !added.includes(key))
    .map(({collection, key}) =>
      all.find((one) => one.collection === collection && one.key === key));
  return status === "applied" && erased.includes(record) &&
    erased.every((one) => one === record || (one && !one.doubt));
}

function noteErasure(record: Related, action: Action, {changes}: Outcome) {
  record.erasures.push(action);
  const {before, after} =
    changes.find(({collection, key}) => collection === record.collection && key === record.key)!;
  if (after === undefined) return;
  for (const [name, value] of entriesOf(before)) {
    const remaining = findDigests(memberOf(after, name));
    if (findDigests(value).some((digest) => !remaining.includes(digest))) record.erasable.add(name);
  }
}

/** Reads only public names, because a print must not show the private values of other people. */
async function addTitles(columns: Column[], records: Related[], signal: AbortSignal) {
  const titles =
    await readTitles(columns, records.map(({stored}) => stored), {private: false, signal});
  for (const record of records) {
    for (const column of columns) {
      const found = listReferences(column, memberOf(record.stored, column.name))
        .flatMap(([target, key]) => {
          const title = titles.get(`${target}/${key}`) ?? key;
          return title === key ? [] : title;
        });
      if (found.length > 0) record.titles.set(column.name, found.join(", "));
    }
  }
}

/** A dry run needs no signature, so it can also show what only a colleague may erase. */
const findCaller = ({name, roles}: LedgerFunction) => mayCall(name) ? walletId.value
  : [...members.value.values()]
    .find((member) => !member.revoked && roles.some((role) => member.roles.includes(role)))?.id;

function makeErasure(called: LedgerFunction, record: Related): Action | undefined {
  const kind = certificateKinds.value.find(({issued}) => issued === record.collection);
  if (!kind) return makeCallFor(called, record);
  return called.name === kind.actions.withdraw ? {action: called.name, id: record.key} : undefined;
}

/** The name of a function proves nothing, so a dry run shows what it would do. */
async function addErasures(called: LedgerFunction, all: Related[], signal: AbortSignal) {
  const wallet = findCaller(called);
  const {verb} = describeAction(called.name) ?? {};
  // A declared record loses its private values here.  Its own page deletes it as a whole.
  if (verb && verb !== "erase") return;
  const calls = all.flatMap((record) => {
    const isPointless = verb === "erase" ? !record.hasValues : record.isDeleted;
    const action =
      called.collections.includes(record.collection) && !isPointless && makeErasure(called, record);
    return wallet && action ? {record, action} : [];
  });
  // Two records can give the same action, and its second run would find nothing left to erase.
  const distinct = new Map(calls.map(({action}) => [canonicalJson(action), action]));
  const outcomes = new Map<string, Outcome>();
  for (const part of splitIntoParts([...distinct])) {
    const {results = []} =
      await client.dryRun(part.map(([, action]) => completeForDryRun(called, action)),
        {wallet, each: true, signal});
    for (const [index, [text]] of part.entries()) outcomes.set(text, results[index]);
  }
  for (const {record, action} of calls) {
    const outcome = outcomes.get(canonicalJson(action))!;
    if (verb === "erase" && outcome.status !== "applied") record.refusal = describeRefusal(outcome);
    if (!hasHistory(record.collection) && !record.isDeleted) {
      if (erases(outcome, record, all)) noteErasure(record, action, outcome);
    } else if (verb === "erase" && outcome.status === "applied") {
      // With a history, no other action ends the keeping of a value.
      record.erasures.push(action);
      record.erasable = new Set(listErasable(called, record));
    }
  }
}

/** Adds to each record how it can be erased. */
export async function addAllErasures(found: Referrer[], signal: AbortSignal): Promise<Related[]> {
  const records: Related[] = [];
  for (const one of found)
    records.push({...one, hasValues: await hasValues(one), erasures: [], erasable: new Set(),
      titles: new Map()});
  for (const called of functions.value) await addErasures(called, records, signal);
  return records;
}

export const listSearched = async (): Promise<Collection[]> =>
  (await client.collections()).filter(({name, protocol}) => !protocol && !isHiddenCollection(name));

/** The persons are records of one collection.  Their own records come first. */
export async function findRelated(persons: RecordName[], signal: AbortSignal) {
  const [person] = persons;
  const collections = (await listSearched())
    .sort((a, b) => Number(b.name === person.collection) - Number(a.name === person.collection));
  const undeclared = collections.filter(({name}) => isSearchedByText(name));
  const guessed: Referrer[][] = [];
  for (const one of persons)
    guessed.push(
      ...await Promise.all(undeclared.map(({name}) => searchCollection(one, name, signal))));
  const search = new ReferenceSearch(persons, collections, signal);
  await search.run(guessed.flat());
  const records = await addAllErasures([...search.found.values()], signal);
  for (const {name} of collections) {
    const columns =
      listColumns(name, collections).filter(({target}) => target !== person.collection);
    await addTitles(columns, records.filter(({collection}) => collection === name), signal);
  }
  return {collections, records, search};
}
