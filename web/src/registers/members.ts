// SPDX-License-Identifier: Apache-2.0
// The members of a collection with their types and labels, for tables, filters and records.
import type {RegisterProminence} from "jotchain/api";
import {isObject} from "jotchain/encoding";
import {fileLimits} from "jotchain/file_values";
import type {Collection, Schema} from "jotchain/types";
import {describeCollection, entriesOf, itemsOf, memberOf, textOf} from "../state/descriptions";
import {functions} from "../state/network";
import {findColumn, findPresentName, listStoredDefaults} from "./columns";
import {plainSchema} from "./plain_schema";
import {isPrivate, propertiesOf} from "./properties";
import {compareNames, findTarget, isShownAsPrivate, unwrapParams} from "./schema";
import {type Scope, labelIn, rankIn, scopeOfCollection} from "./scope";
import {typeOf} from "./types";
import type {ValueType} from "./types/value_type";

export type Member = {
  name: string;
  label: string;
  scope: Scope;
  path: string[];
  /** For a list, this describes its items.  It is empty if the type is not known. */
  schema: Schema;
  type: ValueType;
  isList: boolean;
  isPrivate: boolean;
  /** The node computes it for each reader, and sends it beside the record. */
  isDerived?: boolean;
  /** The member names the organisation that owns the record. */
  isOwner: boolean;
  /** The collection that it refers to. */
  target?: string;
  members: Member[];
};

const TYPES = ["array", "boolean", "integer", "object", "string"] as const;

/** Keeps what the page uses of a schema that nothing has checked, without its members. */
function readSchema(schema: unknown): Schema {
  const choices = itemsOf(memberOf(schema, "enum")).filter((one) => typeof one === "string");
  const [minLength, maxLength] = ["minLength", "maxLength"].map(
    (name) => Number(memberOf(schema, name)) || undefined,
  );
  return {
    type: TYPES.find((type) => type === memberOf(schema, "type")),
    minLength,
    maxLength,
    format: textOf(memberOf(schema, "format")),
    ...(choices.length > 0 && {enum: choices}),
  };
}

export function readMember(scope: Scope, path: string[], declared: unknown): Member {
  const name = path.at(-1)!;
  const outer: Schema = Object(declared);
  const plain: unknown = plainSchema(outer);
  const isList = memberOf(plain, "type") === "array";
  const inner: Schema = Object(isList ? memberOf(plain, "items") : plain);
  const item = plainSchema(inner);
  const schema = readSchema(item);
  const target = isPrivate(outer) ? undefined : findTarget(name, schema, scope);
  return {
    name,
    path,
    scope,
    schema,
    isList,
    target,
    label: labelIn(scope, path, target),
    type: typeOf(schema, name, scope),
    isPrivate: isShownAsPrivate(outer) || isPrivate(inner),
    isOwner: path.join() === "owner" && describeCollection(scope.name).owned,
    members: fileLimits(item) ? [] : readMembers(scope, path, [...propertiesOf(item)]),
  };
}

const readMembers = (scope: Scope, parent: string[], schemas: [string, unknown][]): Member[] =>
  schemas
    .map(([name, schema]) => readMember(scope, [...parent, name], schema))
    .sort((a, b) => rankIn(scope, a.path) - rankIn(scope, b.path) || compareNames(a.name, b.name));

/** Without a contract, an argument with the name of a member probably has its type. */
function guessSchema(collection: string, name: string): Schema {
  return (
    functions.value
      .filter((one) => one.collections.includes(collection))
      .map(({params}) => propertiesOf(unwrapParams(params)).get(name))
      .find(Boolean) ?? {}
  );
}

/** `listed` is the node's list of collections, which knows the members that records have. */
export function listMembers(collection: string, listed: Collection[] = []): Member[] {
  const scope = scopeOfCollection(collection);
  const schemas = propertiesOf(describeCollection(collection).schema);
  if (scope.isDescribed) return readMembers(scope, [], [...schemas]);
  const stored = listed.find(({name}) => name === collection)?.members ?? [];
  for (const {name} of stored)
    if (!schemas.has(name)) schemas.set(name, guessSchema(collection, name));
  return readMembers(scope, [], [...schemas]).map((member) => {
    const isSealed = stored.find(({name}) => name === member.name)?.private ?? member.isPrivate;
    return {...member, isPrivate: isSealed, target: isSealed ? undefined : member.target};
  });
}

/** Also returns a member for a name that the collection does not describe. */
export const findMember = (members: Member[], scope: Scope, path: string[]): Member =>
  members.find(({name}) => name === path.at(-1)) ?? readMember(scope, path, {});

/** The page sends the revision of a record, and its history makes showing it needless. */
export const isRevision = ({scope, path}: Member): boolean =>
  scope.isDescribed && path.join() === "revision";

export const prominenceOf = ({scope, path}: Member): RegisterProminence =>
  findColumn(scope.name, path.join("."))?.prominence ?? "usual";
export const isMain = (member: Member): boolean => prominenceOf(member) === "main";
export const isTechnical = (member: Member): boolean => prominenceOf(member) === "technical";
/** Whether lists and records have a place for the member. */
export const isForPeople = (member: Member): boolean =>
  !isRevision(member) && prominenceOf(member) !== "programs";

export const isSignOff = ({scope, path}: Member): boolean =>
  describeCollection(scope.name).sign_offs.some(({name}) => name === path.join("."));

/** Returns the records that the value of a member refers to, at any depth. */
export function listReferences(member: Member, value: unknown): [string, string][] {
  if (Array.isArray(value)) return value.flatMap((item) => listReferences(member, item));
  if (member.target && typeof value === "string" && value) return [[member.target, value]];
  return member.members.flatMap((inner) => listReferences(inner, memberOf(value, inner.name)));
}

/** Adds the public references inside objects and lists, with names such as `lines.product`. */
export const withInnerReferences = (members: Member[]): Member[] =>
  members.flatMap((outer) => [
    outer,
    ...withInnerReferences(outer.isPrivate || !outer.scope.isDescribed ? [] : outer.members)
      .filter(({target}) => target)
      .map((inner) => ({
        ...inner,
        name: inner.path.join("."),
        label: `${outer.label}: ${inner.label}`,
      })),
  ]);

/** Gives the members of a stored record their present names, as the contract does when it reads. */
export function renameMembers(collection: string, stored: unknown): unknown {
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
    [...listStoredDefaults(collection), ...entriesOf(renameMembers(collection, stored))].filter(
      ([name]) => !removed.includes(name),
    ),
  );
}
