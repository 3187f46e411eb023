// SPDX-License-Identifier: Apache-2.0
// The columns of a collection with their types and labels, for tables, filters and records.
import type {RegisterKind, RegisterProminence, RegisterType} from "jotchain/api";
import {isObject} from "jotchain/encoding";
import type {Collection} from "jotchain/types";
import {describeCollection, entriesOf, memberOf, textsOf} from "../state/descriptions";
import {functions} from "../state/network";
import {compareNames, findTarget, unwrapParameters} from "./arguments";
import {type Scope, labelIn, rankIn, scopeOfCollection} from "./scope";
import {findColumn, findPresentName, listStoredDefaults, listStoredTypes} from "./served_columns";
import {UNKNOWN_TYPE, partsOf} from "./served_types";
import {typeOf} from "./types";
import type {ValueType} from "./types/value_type";

export type Column = {
  name: string;
  label: string;
  scope: Scope;
  path: string[];
  kind: RegisterKind;
  /** For a list, these three describe its items. */
  declared: RegisterType;
  choices?: string[];
  type: ValueType;
  isList: boolean;
  isPrivate: boolean;
  /** The node computes it for each reader, and sends it beside the record. */
  isDerived?: boolean;
  /** The column names the organisation that owns the record. */
  isOwner: boolean;
  /** The collection that it refers to. */
  target?: string;
  parts: Column[];
};

export function readColumn(scope: Scope, path: string[], whole = UNKNOWN_TYPE): Column {
  const name = path.at(-1)!;
  const declared = whole.items ?? whole;
  const target = whole.private ? undefined : findTarget(name, declared, scope);
  const isOwner = path.join() === "owner" && describeCollection(scope.name).owned;
  return {
    name,
    path,
    scope,
    declared,
    target,
    isOwner,
    kind: isOwner ? "organisation" : whole.kind,
    choices: declared.kind === "choice" ? textsOf(declared.choices) : undefined,
    isList: whole.kind === "list",
    label: labelIn(scope, path, target),
    type: typeOf(declared, name, scope),
    isPrivate: !!(whole.private || declared.private),
    parts: readColumns(scope, path, partsOf(declared)),
  };
}

const readColumns = (scope: Scope, parent: string[], types: Map<string, RegisterType>): Column[] =>
  [...types]
    .map(([name, type]) => readColumn(scope, [...parent, name], type))
    .sort((a, b) => rankIn(scope, a.path) - rankIn(scope, b.path) || compareNames(a.name, b.name));

/** Without a contract, an argument with the name of a column probably has its type. */
function guessType(collection: string, name: string): RegisterType {
  return (
    functions.value
      .filter((one) => one.collections.includes(collection))
      .map(({parameters}) => partsOf(unwrapParameters(parameters)).get(name))
      .find(Boolean) ?? UNKNOWN_TYPE
  );
}

/** `listed` is the node's list of collections, which knows the columns that records have. */
export function listColumns(collection: string, listed: Collection[] = []): Column[] {
  const scope = scopeOfCollection(collection);
  const types = listStoredTypes(collection);
  if (scope.isDescribed) return readColumns(scope, [], types);
  const stored = listed.find(({name}) => name === collection)?.members ?? [];
  for (const {name} of stored) if (!types.has(name)) types.set(name, guessType(collection, name));
  return readColumns(scope, [], types).map((column) => {
    const isSealed = stored.find(({name}) => name === column.name)?.private ?? column.isPrivate;
    return {...column, isPrivate: isSealed, target: isSealed ? undefined : column.target};
  });
}

/** Also returns a column for a name that the collection does not describe. */
export const findOrMakeColumn = (columns: Column[], scope: Scope, path: string[]): Column =>
  columns.find(({name}) => name === path.at(-1)) ?? readColumn(scope, path);

/** The page sends the revision of a record, and its history makes showing it needless. */
export const isRevision = ({scope, path}: Column): boolean =>
  scope.isDescribed && path.join() === "revision";

export const prominenceOf = ({scope, path}: Column): RegisterProminence =>
  findColumn(scope.name, path.join("."))?.prominence ?? "usual";
export const isMain = (column: Column): boolean => prominenceOf(column) === "main";
export const isTechnical = (column: Column): boolean => prominenceOf(column) === "technical";
/** Whether lists and records have a place for the column. */
export const isForPeople = (column: Column): boolean =>
  !isRevision(column) && prominenceOf(column) !== "programs";

export const isSignOff = ({scope, path}: Column): boolean =>
  describeCollection(scope.name).sign_offs.some(({name}) => name === path.join("."));

/** Returns the records that the value of a column refers to, at any depth. */
export function listReferences(column: Column, value: unknown): [string, string][] {
  if (Array.isArray(value)) return value.flatMap((item) => listReferences(column, item));
  if (column.target && typeof value === "string" && value) return [[column.target, value]];
  return column.parts.flatMap((inner) => listReferences(inner, memberOf(value, inner.name)));
}

/** Adds the public references inside objects and lists, with names such as `lines.product`. */
export const withInnerReferences = (columns: Column[]): Column[] =>
  columns.flatMap((outer) => [
    outer,
    ...withInnerReferences(outer.isPrivate || !outer.scope.isDescribed ? [] : outer.parts)
      .filter(({target}) => target)
      .map((inner) => ({
        ...inner,
        name: inner.path.join("."),
        label: `${outer.label}: ${inner.label}`,
      })),
  ]);

/** Gives the columns of a stored record their present names, as the contract does when it reads. */
export function renameColumns(collection: string, stored: unknown): unknown {
  if (!isObject(stored)) return stored;
  return Object.fromEntries(
    Object.entries(stored).map(([name, value]) => [findPresentName(collection, name), value]),
  );
}

/** Lists show this form of a record, and its history shows what was stored. */
export function toCurrentForm(collection: string, stored: unknown): unknown {
  if (!isObject(stored)) return stored;
  const {removed} = describeCollection(collection);
  return Object.fromEntries(
    [...listStoredDefaults(collection), ...entriesOf(renameColumns(collection, stored))].filter(
      ([name]) => !removed.includes(name),
    ),
  );
}
