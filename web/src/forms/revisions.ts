// SPDX-License-Identifier: Apache-2.0
// The arguments of a generated `update`.  It names the revision of the record that the user has
// seen, so the contract refuses it if a colleague was faster.
import {FILE_ROOT, isFile} from "jotchain/file_values";
import {READERS, isRestricted} from "jotchain/schema";
import type {Action, LedgerFunction} from "jotchain/types";
import {isPrivate, propertiesOf, propertyOf, withProperties} from "../registers/properties";
import {REMOVE_FILES, takesFiles} from "../registers/schema";
import {scopeOf} from "../registers/scope";
import {describeCollection, entriesOf, itemsOf, memberOf} from "../state/descriptions";

export const revisionOf = (record: unknown): number => Number(memberOf(record, "revision") ?? 0);

export const takesRevision = (called: LedgerFunction): boolean => scopeOf(called).verb === "update";

/**
 * Returns the function as its form shows it: without the revision.  A member with a default is
 * optional only for programs, because an empty field would not empty it.
 */
export function withoutRevision(called: LedgerFunction): LedgerFunction {
  if (!takesRevision(called)) return called;
  const record = propertyOf(called.params, "record");
  const [all, members] = [propertiesOf(called.params), propertiesOf(record)];
  all.delete("revision");
  members.delete(REMOVE_FILES);
  const {required} = describeCollection(scopeOf(called).name);
  all.set("record", withProperties(record, members, required.filter((name) => members.has(name))));
  return {...called, params: withProperties({type: "object"}, all,
    called.params.required?.filter((name) => name !== "revision") ?? [])};
}

/** The files that stay in a list keep their digests, and so their readers. */
const keepStoredFiles = (edited: unknown, stored: unknown): unknown[] => itemsOf(edited).map((file) =>
  itemsOf(stored).find((one) => isFile(one) && one[FILE_ROOT] === memberOf(file, FILE_ROOT)) ?? file);

/** An undefined edit removes its member.  A private value or a file that is left out stays. */
export function makeUpdate(
  called: LedgerFunction, stored: unknown, edits: Map<string, unknown>,
): Action {
  const properties = propertiesOf(propertyOf(called.params, "record"));
  const takes = ([name]: [string, unknown]): boolean => properties.has(name);
  const kept = entriesOf(stored).filter(takes)
    .filter(([name]) => !isPrivate(properties.get(name)!) && !takesFiles(properties.get(name)!));
  const edited = [...edits].filter(takes).map(([name, value]): [string, unknown] => {
    const schema = properties.get(name)!;
    if (schema.items && takesFiles(schema))
      return [name, keepStoredFiles(value, memberOf(stored, name))];
    return [name, value ?? (isPrivate(schema) ? [] : undefined)];
  });
  const removed = edited.filter(([name, value]) => !value && takesFiles(properties.get(name)!));
  if (removed.length > 0) edited.push([REMOVE_FILES, removed.map(([name]) => name)]);
  return {action: called.name, record: Object.fromEntries([...kept, ...edited]),
    revision: revisionOf(stored), ...isRestricted(called.params) && {[READERS]: []}};
}
