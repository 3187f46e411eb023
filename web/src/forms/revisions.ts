// SPDX-License-Identifier: Apache-2.0
// The arguments of a generated `update`.  It names the revision of the record that the user has
// seen, so the contract refuses it if a colleague was faster.
import {findDigests} from "jotchain/disclosures";
import {FILE_ROOT, isFile} from "jotchain/file_values";
import {READERS, isRestricted} from "jotchain/schema";
import type {Action, LedgerFunction} from "jotchain/types";
import {REMOVE_FILES} from "../registers/arguments";
import {labelIn, scopeOf} from "../registers/scope";
import {
  isSealedType,
  partsOf,
  takesFiles,
  typeOfRecord,
  withParts,
} from "../registers/served_types";
import {
  type Verb,
  describeCollection,
  entriesOf,
  itemsOf,
  memberOf,
  textOf,
} from "../state/descriptions";
import {functions, mayCall, me} from "../state/network";
import {t} from "../texts";
import "../texts/en/organisations";
import {formatList} from "../texts/format";
import {listFurtherReaders, showOrganisation} from "./readers";
import {REASON, findReason} from "./reason";

const hasDigests = (value: unknown): boolean => findDigests(value).length > 0;

export const revisionOf = (record: unknown): number => Number(memberOf(record, "revision") ?? 0);

export const takesRevision = (called: LedgerFunction): boolean => scopeOf(called).verb === "update";

/**
 * Returns the function as its form shows it: without the revision.  A member with a default is
 * optional only for programs, because an empty field would not empty it.
 */
export function withoutRevision(called: LedgerFunction): LedgerFunction {
  if (!takesRevision(called)) return called;
  const record = typeOfRecord(called);
  const [all, members] = [partsOf(called.parameters), partsOf(record)];
  all.delete("revision");
  members.delete(REMOVE_FILES);
  const {columns} = describeCollection(scopeOf(called).name);
  const required = columns.filter((one) => one.presence === "always_stored").map(({name}) => name);
  all.set("record", withParts(record, members, required));
  return {...called, parameters: withParts(called.parameters, all)};
}

/** The files that stay in a list keep their digests, and so their readers. */
const keepStoredFiles = (edited: unknown, stored: unknown): unknown[] =>
  itemsOf(edited).map(
    (file) =>
      itemsOf(stored).find((one) => isFile(one) && one[FILE_ROOT] === memberOf(file, FILE_ROOT)) ??
      file,
  );

/** The new values of members.  An undefined value removes its member. */
type Edits = Map<string, unknown>;

/** Says what the user must do about one member. */
export class ColumnError extends Error {
  constructor(
    readonly member: string,
    message: string,
  ) {
    super(message);
  }
}

const findGenerated = (collection: string, verb: Verb): LedgerFunction | undefined =>
  functions.value.find(
    (called) =>
      scopeOf(called).verb === verb && scopeOf(called).name === collection && mayCall(called.name),
  );

/** These two return the generated action if the user may call it. */
export const findCreate = (collection: string): LedgerFunction | undefined =>
  findGenerated(collection, "create");
export const findUpdate = (collection: string): LedgerFunction | undefined =>
  findGenerated(collection, "update");

/** Returns the members that name a reader, and that the edits change. */
const listChangedReaders = (collection: string, stored: unknown, edits: Edits): string[] =>
  describeCollection(collection)
    .columns.flatMap((one) => (one.names_reader ? one.name : []))
    .filter((name) => edits.has(name) && edits.get(name) !== memberOf(stored, name));

/** Returns "" unless the edits replace an organisation that reads the private values. */
export function warnOfFormerReaders(collection: string, stored: unknown, edits: Edits): string {
  const former = listChangedReaders(collection, stored, edits)
    .map((name) => textOf(memberOf(stored, name)))
    .filter((id) => id && id !== me.value?.organisation);
  return former.length > 0 ? t.readers.formerKeep(formatList(former.map(showOrganisation))) : "";
}

/** A value has the readers of the call that has brought it, so new readers need it again. */
function repeatPrivateValues(
  called: LedgerFunction,
  stored: unknown,
  edits: Edits,
  shown: unknown,
): [string, unknown][] {
  const types = partsOf(typeOfRecord(called));
  return entriesOf(stored)
    .filter(([name, value]) => types.has(name) && !edits.has(name) && hasDigests(value))
    .map(([name]) => {
      const value = memberOf(shown, name);
      if (value === undefined || hasDigests(value))
        throw new ColumnError(name, t.readers.needsValue(labelIn(scopeOf(called), [name])));
      return [name, value];
    });
}

/** The values that are replaced decide, or else all private values of the record. */
function listKeptReaders(stored: unknown, edits: Edits): string[] {
  const replaced = [...edits.keys()].map((name) => memberOf(stored, name)).filter(hasDigests);
  return listFurtherReaders(replaced.length > 0 ? replaced : stored);
}

/**
 * Returns the update of some members.  `stored` has digests, and `shown` the private values that
 * the user can read.  A private value or a file that is left out stays, and a new one gets the
 * readers of the old one.  If a member that names a reader changes, the record alone says who
 * reads, and all private values are submitted again.  Throws ColumnError if one is not known.
 */
export function makeUpdate(
  called: LedgerFunction,
  stored: unknown,
  edits: Edits,
  {shown, reason}: {shown?: unknown; reason?: string} = {},
): Action {
  const types = partsOf(typeOfRecord(called));
  const hasNewReaders = listChangedReaders(scopeOf(called).name, stored, edits).length > 0;
  const takes = ([name]: [string, unknown]): boolean => types.has(name);
  const kept = entriesOf(stored)
    .filter(takes)
    .filter(([name]) => !types.get(name)!.private && !takesFiles(types.get(name)!));
  const edited = [...edits].filter(takes).map(([name, value]): [string, unknown] => {
    const type = types.get(name)!;
    if (type.items && takesFiles(type))
      return [name, keepStoredFiles(value, hasNewReaders ? [] : memberOf(stored, name))];
    return [name, value ?? (isSealedType(type) ? [] : undefined)];
  });
  const removed = edited.filter(([name, value]) => !value && takesFiles(types.get(name)!));
  if (removed.length > 0) edited.push([REMOVE_FILES, removed.map(([name]) => name)]);
  if (hasNewReaders) edited.push(...repeatPrivateValues(called, stored, edits, shown));
  return {
    action: called.name,
    record: Object.fromEntries([...kept, ...edited]),
    revision: revisionOf(stored),
    ...(reason && findReason(called) && {[REASON]: reason}),
    ...(isRestricted(called.params) && {
      [READERS]: hasNewReaders ? [] : listKeptReaders(stored, edits),
    }),
  };
}
