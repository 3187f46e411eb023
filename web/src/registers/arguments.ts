// SPDX-License-Identifier: Apache-2.0
// What the application concludes from the names of functions and of their arguments.
import type {RegisterType} from "jotchain/api";
import type {LedgerFunction} from "jotchain/types";
import {describeAction, hasOwnButton, memberOf, nameSkipAction} from "../state/descriptions";
import {collections, isInternal, mayCall} from "../state/network";
import {NO_SCOPE, type Scope, rankIn} from "./scope";
import {isSimple, partsOf, typeOfPart} from "./served_types";

export const isEmptyList = (value: unknown) => Array.isArray(value) && value.length === 0;

/** In the record that a generated `update` takes: the optional files that it removes. */
export const REMOVE_FILES = "remove_files";

/** docs/BEHAVIOUR.md defines the rule for a contract without a description. */
export const isPresumedDate = (name: string, type: RegisterType, scope: Scope) =>
  !scope.isDescribed &&
  (type.presumed === "date" ||
    (type.min === 10 && type.max === 10 && name === "born"));

/** Returns the collection whose keys a public value has. */
export function findTarget(name: string, {kind, key, target}: RegisterType, scope: Scope) {
  const mayBeKey = !scope.isDescribed && !key && (kind === "string" || kind === "any");
  return target ?? (mayBeKey ? findCollection(name) : undefined);
}

/** Whether a member says who has written its record. */
export const isAuthor = (name: string) => /(^|_)by$/.test(name);

function rankName(name: string) {
  if (name === "id" || name === "key") return 0;
  if (/^((first_|last_)?name|title)$/.test(name)) return 1;
  if (findCollection(name)) return 2;
  if (/^(from|start|begin)/.test(name)) return 4;
  if (/^(to$|until|end)/.test(name)) return 5;
  return isAuthor(name) ? 6 : 3;
}

/** The ledger sorts members by name.  People expect what identifies a record first. */
export const compareNames = (a: string, b: string) => rankName(a) - rankName(b);

/**
 * Parts have the order of the source.  Without one, simple parts come before groups and lists,
 * and required ones before optional ones.  `path` leads to the object.
 */
export function orderParts(type: RegisterType, scope = NO_SCOPE, path: string[] = []) {
  const place = (name: string) => rankIn(scope, [...path, name]);
  const rank = (name: string) =>
    (isSimple(typeOfPart(type, name)) ? 0 : 2) + (type.required?.includes(name) ? 0 : 1);
  return [...partsOf(type)].sort(
    ([a], [b]) => place(a) - place(b) || rank(a) - rank(b) || compareNames(a, b),
  );
}

/** `book`, `book_id`, `best_book` and `books` all name the collection `books`. */
export function findCollection(name: string) {
  const noun = name.replace(/_ids?$/, "");
  const plurals = [
    noun,
    `${noun}s`,
    `${noun}es`,
    noun.replace(/y$/, "ies"),
    noun.replace(/person$/, "people"),
  ];
  return (
    collections.value.find((one) => plurals.includes(one)) ??
    collections.value.find((one) => plurals.some((plural) => plural.endsWith(`_${one}`)))
  );
}

/** A signer must see each record.  The page itself recalculates records, and skips numbers. */
export const mayImport = ({name}: LedgerFunction): boolean =>
  mayCall(name) &&
  !isInternal(name) &&
  hasOwnButton(name) &&
  !["sign", "recompute"].includes(describeAction(name)?.verb ?? "") &&
  collections.value.every((table) => name !== nameSkipAction(table));

export const createsRecord = ({name}: LedgerFunction) =>
  /^(add|register|create|generate|new|make)(_|$)/.test(name);

/** The collection that the argument `id` of a function probably refers to. */
export const findSubject = ({name, collections: used}: LedgerFunction) =>
  used.length === 1 ? used[0] : used.find((one) => one === findCollection(name));

/** Returns the name of the only argument if it is an object, as in `update_book(book)`. */
export function findWrapper(parameters: RegisterType) {
  const [only, ...others] = partsOf(parameters);
  if (
    !others.length &&
    parameters.required?.length &&
    only[1].kind === "object" &&
    !only[1].private
  )
    return only[0];
}

/** Returns the type of the only argument if it is an object, and otherwise that of all. */
export function unwrapParameters(parameters: RegisterType) {
  const wrapper = findWrapper(parameters);
  return wrapper ? typeOfPart(parameters, wrapper) : parameters;
}

/** Returns the name or title of a record, if the user can read one. */
export const titleOf = (value: unknown) =>
  [memberOf(value, "name"), memberOf(value, "title")].find(
    (text): text is string => typeof text === "string" && text !== "",
  );
