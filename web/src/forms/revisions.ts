// SPDX-License-Identifier: Apache-2.0
// The arguments of a generated `update`.  It names the revision of the record that the user has
// seen, so the contract refuses it if a colleague was faster.
import {READERS, isRestricted} from "jotchain/schema";
import type {Action, LedgerFunction} from "jotchain/types";
import {describeCollection, entriesOf, itemsOf, memberOf} from "../state/descriptions";
import {isPrivate} from "./schema";
import {scopeOf} from "./scope";

export const revisionOf = (record: unknown): number => Number(memberOf(record, "revision") ?? 0);

export const takesRevision = (called: LedgerFunction): boolean => scopeOf(called).verb === "update";

/**
 * Returns the function as its form shows it: without the revision.  A member with a default is
 * optional only for programs, because an empty field would not empty it.
 */
export function withoutRevision(called: LedgerFunction): LedgerFunction {
  if (!takesRevision(called)) return called;
  const {revision: _, record = {}, ...others} = called.params.properties ?? {};
  const needed = itemsOf(memberOf(describeCollection(scopeOf(called).name).schema, "required"));
  const required = Object.keys(record.properties ?? {}).filter((name) => needed.includes(name));
  return {...called,
    params: {type: "object", required: ["record"],
      properties: {...others, record: {...record, required}}}};
}

/** An undefined edit removes its member.  A private value that is left out stays. */
export function makeUpdate(
  called: LedgerFunction, stored: unknown, edits: Map<string, unknown>,
): Action {
  const {properties = {}} = called.params.properties?.record ?? {};
  const takes = ([name]: [string, unknown]): boolean => Object.hasOwn(properties, name);
  const kept = entriesOf(stored).filter(takes).filter(([name]) => !isPrivate(properties[name]));
  const edited = [...edits].filter(takes)
    .map(([name, value]) => [name, value ?? (isPrivate(properties[name]) ? [] : undefined)]);
  return {action: called.name, record: Object.fromEntries([...kept, ...edited]),
    revision: revisionOf(stored), ...isRestricted(called.params) && {[READERS]: []}};
}
