// SPDX-License-Identifier: Apache-2.0
// The members of a collection with their types and labels, for tables, filters and records.
import type {RegisterKind, RegisterProminence, RegisterType} from "jotchain/api";
import {isObject} from "jotchain/encoding";
import type {Collection} from "jotchain/types";
import {describeCollection, entriesOf, memberOf, textsOf} from "../state/descriptions";
import {functions} from "../state/network";
import {findColumn, findPresentName, listStoredDefaults, listStoredTypes} from "./columns";
import {compareNames, findTarget, unwrapParameters} from "./arguments";
import {type Scope, labelIn, rankIn, scopeOfCollection} from "./scope";
import {UNKNOWN_TYPE, partsOf} from "./served_types";
import {typeOf} from "./types";
import type {ValueType} from "./types/value_type";

export type Member = {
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
  /** The member names the organisation that owns the record. */
  isOwner: boolean;
  /** The collection that it refers to. */
  target?: string;
  members: Member[];
};

export function readMember(scope: Scope, path: string[], whole = UNKNOWN_TYPE): Member {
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
    members: readMembers(scope, path, partsOf(declared)),
  };
}

const readMembers = (scope: Scope, parent: string[], types: Map<string, RegisterType>): Member[] =>
  [...types]
    .map(([name, type]) => readMember(scope, [...parent, name], type))
    .sort((a, b) => rankIn(scope, a.path) - rankIn(scope, b.path) || compareNames(a.name, b.name));

/** Without a contract, an argument with the name of a member probably has its type. */
function guessType(collection: string, name: string): RegisterType {
  return (
    functions.value
      .filter((one) => one.collections.includes(collection))
      .map(({parameters}) => partsOf(unwrapParameters(parameters)).get(name))
      .find(Boolean) ?? UNKNOWN_TYPE
  );
}

/** `listed` is the node's list of collections, which knows the members that records have. */
export function listMembers(collection: string, listed: Collection[] = []): Member[] {
  const scope = scopeOfCollection(collection);
  const types = listStoredTypes(collection);
  if (scope.isDescribed) return readMembers(scope, [], types);
  const stored = listed.find(({name}) => name === collection)?.members ?? [];
  for (const {name} of stored) if (!types.has(name)) types.set(name, guessType(collection, name));
  return readMembers(scope, [], types).map((member) => {
    const isSealed = stored.find(({name}) => name === member.name)?.private ?? member.isPrivate;
    return {...member, isPrivate: isSealed, target: isSealed ? undefined : member.target};
  });
}

/** Also returns a member for a name that the collection does not describe. */
export const findMember = (members: Member[], scope: Scope, path: string[]): Member =>
  members.find(({name}) => name === path.at(-1)) ?? readMember(scope, path);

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
