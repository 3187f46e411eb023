// SPDX-License-Identifier: Apache-2.0
// What the application concludes from schemas and names.  Any admin can register a function, so
// members can have names such as `__proto__`.
import {privateSchema} from "jotchain";
import {fileLimits} from "jotchain/file_values";
import {READERS} from "jotchain/schema";
import type {LedgerFunction, Schema} from "jotchain/types";
import {entriesOf, memberOf} from "../state/descriptions";
import {collections} from "../state/network";
import {template} from "../state/template";
import {NO_SCOPE, type Scope, rankIn} from "./scope";

export {entriesOf, memberOf};
export const isEmptyList = (value: unknown) => Array.isArray(value) && value.length === 0;

export const isPrivate = (schema: Schema) => !!schema.items?.properties?.["..."];

/** Also true for a private file, which is an object with a private member, and for a list of them. */
export const isShownAsPrivate = (schema: Schema) =>
  isPrivate(schema) || !!fileLimits(schema.items ?? schema)?.isPrivate;

/** Whether the schema is that of a file, or of a list of files. */
export const takesFiles = (schema: Schema) => !!fileLimits(schema.items ?? schema);

/** In the record that a generated `update` takes: the optional files that it removes. */
export const REMOVE_FILES = "remove_files";

/** The ledger does not check the schema of a private value.  Signing refuses a damaged one. */
export function plainSchema(schema: Schema): Schema {
  if (!isPrivate(schema)) return schema;
  try {
    return privateSchema(schema) ?? {type: "string"};
  } catch {
    return {type: "string"};
  }
}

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
  if (!schema.properties) return [{path, isPrivate: false}];
  return Object.entries(schema.properties)
    .flatMap(([name, part]) => listArguments(part, path ? `${path}.${name}` : name));
}

const hasLength = (schema: Schema, length: number) =>
  schema.minLength === length && schema.maxLength === length;

export const isWallet = (schema: Schema) => hasLength(schema, 43);

/** What the format of a string says.  `decimals` is 0 for anything but a decimal. */
export function formatOf({format}: Schema) {
  const [name, detail] = String(format).split(":");
  return {isDate: name === "date", isText: name === "text",
    target: name === "ref" ? detail : undefined,
    decimals: name === "decimal" && /^[1-9]$/.test(detail) ? Number(detail) : 0};
}

const hasDateName = (name: string) =>
  /^(day|date|.*_date)$/.test(name) || template.value.dates.includes(name);

/** docs/SPEC.md defines the rule for a contract without a description. */
export const isDate = (name: string, schema: Schema, scope = NO_SCOPE) => formatOf(schema).isDate ||
  (schema.type === "string" && !scope.isDescribed &&
    (/YYYY-MM-DD(?!.*:(MM|mm))/.test(`${schema.title} ${schema.description}`) ||
      (hasLength(schema, 10) && hasDateName(name))));

/** Returns the collection whose keys a public member has. */
export function findTarget(name: string, schema: Schema, scope: Scope) {
  const mayBeKey = !scope.isDescribed && !schema.format && (schema.type ?? "string") === "string";
  return formatOf(schema).target ?? (mayBeKey ? findCollection(name) : undefined);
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
export function orderMembers(
  {properties = {}, required = []}: Schema, scope = NO_SCOPE, path: string[] = [],
) {
  const place = (name: string) => rankIn(scope, [...path, name]);
  const rank = (name: string) => {
    const {type} = plainSchema(properties[name]);
    return (type === "object" || type === "array" ? 2 : 0) + (required.includes(name) ? 0 : 1);
  };
  return Object.entries(properties).filter(([name]) => name !== READERS)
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

export const createsRecord = ({name}: LedgerFunction) =>
  /^(add|register|create|generate|new|make)(_|$)/.test(name);

/** The collection that the argument `id` of a function probably refers to. */
export const findSubject = ({name, collections: used}: LedgerFunction) =>
  used.length === 1 ? used[0] : used.find((one) => one === findCollection(name));

/** Returns the name of the only argument if it is an object, as in `update_book(book)`. */
export function findWrapper({properties = {}, required = []}: Schema) {
  const [name, ...others] = Object.keys(properties).filter((one) => one !== READERS);
  if (!others.length && required.length && properties[name].type === "object" &&
    !fileLimits(properties[name])) return name;
}

/** Returns the name or title of a record, if the user can read one. */
export const titleOf = (value: unknown) => [memberOf(value, "name"), memberOf(value, "title")]
  .find((text): text is string => typeof text === "string" && text !== "");
