// SPDX-License-Identifier: Apache-2.0
// Finds the functions that can be applied to a record, by the names of their arguments.
import type {LedgerFunction, RecordName} from "jotchain/types";
import {
  createsRecord, findCollection, findSubject, findWrapper, isPrivate, memberOf,
} from "../forms/schema";
import {functions} from "../state/network";

export const functionsUsing = (collection: string) =>
  functions.value.filter((one) => one.collections.includes(collection));

/** Returns the name of the argument that takes a key of the collection. */
export function findKeyArgument(called: LedgerFunction, collection: string) {
  const takesOwnKey = !createsRecord(called) && (findSubject(called) ?? collection) === collection;
  const {properties = {}} = called.params;
  return Object.entries(properties).find(([name, {type}]) => type === "string" &&
    (name === "id" || name === "key" ? takesOwnKey : findCollection(name) === collection))?.[0];
}

export const isCorrection = ({name}: LedgerFunction) => /^(update|correct|edit)_/.test(name);

/** Whether the function takes the id and the members of the record, as `update_student` does. */
export function corrects(called: LedgerFunction, collection: string, value: unknown) {
  const wrapper = findWrapper(called.params);
  const {required = []} = wrapper ? called.params.properties![wrapper] : called.params;
  return isCorrection(called) && findSubject(called) === collection &&
    required.includes("id") &&
    required.every((name) => name === "id" || memberOf(value, name) !== undefined);
}

/**
 * Returns a call that has all of its arguments from the record, if that is possible.  `stored` must
 * be the record as it is on the ledger, so that no private value becomes a public argument.
 */
export function makeCallFor(called: LedgerFunction, record: RecordName & {stored: unknown}) {
  const {properties = {}, required = []} = called.params;
  const keyArgument = findKeyArgument(called, record.collection);
  const values = required.map((name) =>
    [name, name === keyArgument ? record.key : memberOf(record.stored, name)] as const);
  if (values.some(([name, value]) => value === undefined || isPrivate(properties[name]))) return;
  if (values.length > 0) return {...Object.fromEntries(values), action: called.name};
}
