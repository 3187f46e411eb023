// SPDX-License-Identifier: Apache-2.0
// What the application concludes from schemas and names.  Any admin can register a function, so
// members can have names such as `__proto__`.
import {privateSchema} from "jotchain";
import {fileLimits} from "jotchain/file_values";
import {READERS} from "jotchain/schema";
import type {LedgerFunction, Schema} from "jotchain/types";
import {describeAction, hasOwnButton, memberOf, nameSkipAction} from "../state/descriptions";
import {collections, isInternal, mayCall} from "../state/network";
import {template} from "../state/template";
import {plainSchema} from "./plain_schema";
import {isPrivate, propertiesOf, propertyOf, targetOf} from "./properties";
import {NO_SCOPE, type Scope, rankIn} from "./scope";

export const isEmptyList = (value: unknown) => Array.isArray(value) && value.length === 0;

/** Also true for a private file, which is an object with a private member, and for a list of them. */
export const isShownAsPrivate = (schema: Schema) =>
  isPrivate(schema) || !!fileLimits(schema.items ?? schema)?.isPrivate;

/** Whether the schema is that of a file, or of a list of files. */
export const takesFiles = (schema: Schema) => !!fileLimits(schema.items ?? schema);

/** In the record that a generated `update` takes: the optional files that it removes. */
export const REMOVE_FILES = "remove_files";

function isSealable(schema: Schema) {
  try {
    return !!privateSchema(schema);
  } catch {
    return false;  // Nothing can be sealed for an argument with a damaged description.
  }
}

/** Returns all arguments of a function, also those inside objects and lists. */
export function listArguments(schema: Schema, path = ""): {path: string; isPrivate: boolean}[] {
  if (isSealable(schema)) return [{path, isPrivate: true}];
  if (takesFiles(schema)) return [{path, isPrivate: isShownAsPrivate(schema)}];
  if (schema.items) return listArguments(schema.items, path);
  if (schema.type !== "object" && !propertiesOf(schema).size) return [{path, isPrivate: false}];
  return [...propertiesOf(schema)]
    .flatMap(([name, part]) => listArguments(part, path ? `${path}.${name}` : name));
}

const hasLength = (schema: Schema, length: number) =>
  schema.minLength === length && schema.maxLength === length;

export const isWallet = (schema: Schema) => hasLength(schema, 43);

const hasDateName = (name: string) =>
  /^(day|date|.*_date)$/.test(name) || template.value.dates.includes(name);

/** docs/BEHAVIOUR.md defines the rule for a contract without a description. */
export const isPresumedDate = (name: string, schema: Schema, scope: Scope) =>
  schema.type === "string" && !scope.isDescribed &&
    (/YYYY-MM-DD(?!.*:(MM|mm))/.test(`${schema.title} ${schema.description}`) ||
      (hasLength(schema, 10) && hasDateName(name)));

/** Returns the collection whose keys a public member has. */
export function findTarget(name: string, schema: Schema, scope: Scope) {
  const mayBeKey = !scope.isDescribed && !schema.format && (schema.type ?? "string") === "string";
  return targetOf(schema) ?? (mayBeKey ? findCollection(name) : undefined);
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
 * Members have the order of the source.  Without one, simple members come before groups and lists,
 * and required ones before optional ones.  `path` leads to the object.
 */
export function orderMembers(schema: Schema, scope = NO_SCOPE, path: string[] = []) {
  const [properties, {required = []}] = [propertiesOf(schema), schema];
  const place = (name: string) => rankIn(scope, [...path, name]);
  const rank = (name: string) => {
    const {type} = plainSchema(properties.get(name)!);
    return (type === "object" || type === "array" ? 2 : 0) + (required.includes(name) ? 0 : 1);
  };
  return [...properties].filter(([name]) => name !== READERS)
    .sort(([a], [b]) => place(a) - place(b) || rank(a) - rank(b) || compareNames(a, b));
}

/** `book`, `book_id`, `best_book` and `books` all name the collection `books`. */
export function findCollection(name: string) {
  const noun = name.replace(/_ids?$/, "");
  const plurals = [noun, `${noun}s`, `${noun}es`, noun.replace(/y$/, "ies"),
    noun.replace(/person$/, "people")];
  return collections.value.find((one) => plurals.includes(one)) ??
    collections.value.find((one) => plurals.some((plural) => plural.endsWith(`_${one}`)));
}

/** A signer must see each record.  The page itself recalculates records, and skips numbers. */
export const mayImport = ({name}: LedgerFunction): boolean =>
  mayCall(name) && !isInternal(name) && hasOwnButton(name) &&
  !["sign", "recompute"].includes(describeAction(name)?.verb ?? "") &&
  collections.value.every((table) => name !== nameSkipAction(table));

export const createsRecord = ({name}: LedgerFunction) =>
  /^(add|register|create|generate|new|make)(_|$)/.test(name);

/** The collection that the argument `id` of a function probably refers to. */
export const findSubject = ({name, collections: used}: LedgerFunction) =>
  used.length === 1 ? used[0] : used.find((one) => one === findCollection(name));

/** Returns the name of the only argument if it is an object, as in `update_book(book)`. */
export function findWrapper(params: Schema) {
  const [only, ...others] = [...propertiesOf(params)].filter(([name]) => name !== READERS);
  if (!others.length && params.required?.length && only[1].type === "object" &&
    !fileLimits(only[1])) return only[0];
}

/** Returns the schema of the only argument if it is an object, and otherwise that of all. */
export function unwrapParams(params: Schema) {
  const wrapper = findWrapper(params);
  return wrapper ? propertyOf(params, wrapper) : params;
}

/** Returns the name or title of a record, if the user can read one. */
export const titleOf = (value: unknown) => [memberOf(value, "name"), memberOf(value, "title")]
  .find((text): text is string => typeof text === "string" && text !== "");
