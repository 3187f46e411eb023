// SPDX-License-Identifier: Apache-2.0
// Finds the functions that can be applied to a record.  Without a description, only the names of
// their arguments tell.
import {findDigests} from "jotchain/disclosures";
import type {LedgerFunction, RecordName} from "jotchain/types";
import {REASON, findReason} from "../forms/reason";
import {revisionOf} from "../forms/revisions";
import {createsRecord, findCollection, findSubject, unwrapParameters} from "../registers/arguments";
import {columnOf, listPredecessors, listStoredTypes} from "../registers/served_columns";
import {
  findPublicTarget, hasPrivatePart, isSealedType, isStoredAsText, partsOf, typeOfPart,
} from "../registers/served_types";
import {isOfCertificate} from "../state/certificates";
import {
  type Verb, describeAction, describeCollection, entriesOf, findContract, hasHistory,
  hasOwnButton, memberOf, textsOf,
} from "../state/descriptions";
import {functions} from "../state/network";

export const functionsUsing = (collection: string) =>
  functions.value
    .filter((one) => one.collections.includes(collection) && !isOfCertificate(one.name));

/** Returns the name of a generated action, whether or not the user may call it. */
export const nameGenerated = (collection: string, verb: Verb): string | undefined =>
  functionsUsing(collection).find(
    ({name}) =>
      describeAction(name)?.verb === verb && describeAction(name)?.collection === collection,
  )?.name;

/** Returns the name of the argument that takes a key of the collection. */
export function findKeyArgument(called: LedgerFunction, collection: string) {
  const parts = partsOf(called.parameters);
  const described = describeAction(called.name);
  if (described?.verb) return;
  const reference = [...described?.order ?? [], ...parts.keys()]
    .find((name) => findPublicTarget(typeOfPart(called.parameters, name)) === collection);
  if (reference || described) return reference;
  const takesOwnKey = !createsRecord(called) && (findSubject(called) ?? collection) === collection;
  return [...parts].find(([name, type]) => isStoredAsText(type) && !type.private &&
    (name === "id" || name === "key" ? takesOwnKey : findCollection(name) === collection))?.[0];
}

const isCorrection = ({name}: LedgerFunction) =>
  !describeAction(name) && /^(update|correct|edit)_/.test(name);

/** Returns the functions for the head of a list: those that are about no existing record. */
export const listAdding = (collection: string) => functionsUsing(collection).filter((called) => {
  const described = describeAction(called.name);
  if (!hasOwnButton(called.name)) return false;
  if (described?.verb) return described.verb === "create" && described.collection === collection;
  if (described) return !called.collections.some((one) => findKeyArgument(called, one));
  return !findKeyArgument(called, collection) && !isCorrection(called);
});

/** A generated action takes the members of the key. */
export const keyArguments = (collection: string, stored: unknown) => Object.fromEntries(
  describeCollection(collection).key.map((name) => [name, memberOf(stored, name)]));

/**
 * Returns the members of a stored record that have private values.  With a history, each member
 * that a generated `erase` takes can have earlier ones.
 */
export function listErasable(
  called: LedgerFunction, {collection, stored}: RecordName & {stored: unknown},
): string[] {
  const filled = entriesOf(stored)
    .filter(([, value]) => findDigests(value).length > 0).map(([name]) => name);
  return hasHistory(collection) ? listAllErasable(called, collection) : filled;
}

/** Returns the names with which a generated `erase` reaches all private values of any record. */
export function listAllErasable({parameters}: LedgerFunction, collection: string): string[] {
  const {contract, removed} = describeCollection(collection);
  const names = typeOfPart(parameters, "erased").items?.choices;
  const all = names ? textsOf(names) : [...[...listStoredTypes(collection)]
    .filter(([, type]) => hasPrivatePart(type)).map(([name]) => name), ...removed];
  // From generation 4 on, the contract erases the predecessors of a column with it.
  if ((findContract(contract)?.generation ?? 0) < 4) return all;
  const earlier = all.flatMap((name) => listPredecessors(collection, name));
  return all.filter((name) => !earlier.includes(name));
}

/** An erasure of such a column leaves its present value, and ends only the earlier private ones. */
export function hasBecomePublic(collection: string, name: string): boolean {
  const type = listStoredTypes(collection).get(columnOf(collection, name));
  return !!type && !hasPrivatePart(type);
}

/** Whether the function takes the id and the members of the record, as `update_book` does. */
export function corrects(called: LedgerFunction, collection: string, value: unknown) {
  const {required = []} = unwrapParameters(called.parameters);
  return isCorrection(called) && findSubject(called) === collection &&
    required.includes("id") &&
    required.every((name) => name === "id" || memberOf(value, name) !== undefined);
}

/**
 * Returns a call that has all of its arguments from the record, if that is possible.  It lacks the
 * reason.  `stored` must be the record as it is on the ledger, so that no private value becomes a
 * public argument.
 */
export function makeCallFor(called: LedgerFunction, record: RecordName & {stored: unknown}) {
  const {required = []} = called.parameters;
  const keyArgument = findKeyArgument(called, record.collection);
  const described = describeAction(called.name);
  if (described) {
    const action = {action: called.name, ...keyArgument ? {[keyArgument]: record.key}
      : keyArguments(record.collection, record.stored)};
    const known = [keyArgument, findReason(called) && REASON];
    if (keyArgument) return required.every((name) => known.includes(name)) ? action : undefined;
    if (described.collection !== record.collection) return;
    if (described.verb === "erase") return {...action, erased: listErasable(called, record)};
    if (described.sign) return {...action, revision: revisionOf(record.stored)};
    return described.verb === "delete" ? action : undefined;
  }
  const values = required.map((name) =>
    [name, name === keyArgument ? record.key : memberOf(record.stored, name)] as const);
  if (values.some(([name, value]) =>
    value === undefined || isSealedType(typeOfPart(called.parameters, name)))) return;
  if (values.length > 0) return {...Object.fromEntries(values), action: called.name};
}
