// SPDX-License-Identifier: Apache-2.0
// Finds out which earlier values of a record are erased.  A history does not say that: nodes still
// show such a value for some days, and the erasure of a deleted record makes no version.
import {findDigests, isSealed} from "jotchain/disclosures";
import {isObject} from "jotchain/encoding";
import {isFile} from "jotchain/file_values";
import type {LoggedChange, Version} from "jotchain/types";
import {revisionOf} from "../forms/revisions";
import {renameMembers} from "../registers/members";
import {type Verb, describeAction, entriesOf, memberOf} from "../state/descriptions";
import {listChangeLog} from "../state/records";
import {functionsUsing} from "./actions";
import {readVersions} from "./history";

type Erasure = {height: number; names: string[]};

/** Returns the name of a generated action, whether or not the user may call it. */
export const nameGenerated = (collection: string, verb: Verb): string | undefined =>
  functionsUsing(collection).find(
    ({name}) =>
      describeAction(name)?.verb === verb && describeAction(name)?.collection === collection,
  )?.name;

async function readLoggedErasures(
  collection: string,
  key: string,
  since: number,
): Promise<LoggedChange[]> {
  const action = nameGenerated(collection, "erase");
  const from = new Date(since * 1000).toJSON().replace(".000", "");
  const found: LoggedChange[] = [];
  for (let after: string | undefined, hasMore = !!action; hasMore; hasMore = !!after) {
    // oxlint-disable-next-line no-await-in-loop -- each page names the next one
    const page = await listChangeLog({
      collection: [collection],
      action,
      from,
      after,
      limit: 1000,
      private: false,
    });
    found.push(...page.changes.filter((change) => change.key === key && change.erased));
    after = page.next;
  }
  return found;
}

const listPrivate = (collection: string, {value}: Version<unknown>): string[] =>
  entriesOf(renameMembers(collection, value))
    .filter(([, member]) => findDigests(member).length > 0)
    .map(([name]) => name);

/** An action of the contract's author may clear a value, and that counts as erasing it. */
function listCleared(collection: string, [version, ...older]: Version<unknown>[]): string[] {
  const verbs = (version.actions ?? []).map(({name}) => describeAction(name)?.verb);
  const count = (one: Version<unknown> | undefined, name: string): number =>
    findDigests(memberOf(renameMembers(collection, one?.value), name)).length;
  const names = [...new Set(older.flatMap((one) => listPrivate(collection, one)))];
  if (verbs.includes("erase")) return names.filter((name) => count(version, name) === 0);
  if (version.value === undefined || (verbs.length > 0 && verbs.every(Boolean))) return [];
  return names.filter((name) => count(version, name) < count(older[0], name));
}

/** `versions` have digests, and begin with the newest.  Returns the erasures after the last. */
async function listErasures(
  collection: string,
  key: string,
  versions: Version<unknown>[],
): Promise<Erasure[]> {
  const deletion = versions.findLast(({value}) => value === undefined);
  const logged = deletion ? await readLoggedErasures(collection, key, deletion.iat) : [];
  return [
    ...logged
      .filter(({height}) => height >= deletion!.height)
      .map(({height, erased}) => ({height, names: erased!})),
    ...versions.map(({height}, index) => ({
      height,
      names: listCleared(collection, versions.slice(index)),
    })),
  ].filter(({names}) => names.length > 0);
}

/** Without a revision, it is the last version that has values. */
export const isRevisionOf =
  (revision?: number) =>
  ({value}: Version<unknown>): boolean =>
    value !== undefined && (revision ?? revisionOf(value)) === revisionOf(value);

/** Returns the members whose values in this revision must not come back. */
export async function findErased(
  collection: string,
  key: string,
  revision?: number,
): Promise<Set<string>> {
  const versions = await readVersions(collection, key, Infinity, {
    private: false,
    isLast: isRevisionOf(revision),
  });
  return new Set((await listErasures(collection, key, versions)).flatMap(({names}) => names));
}

/** Whether the history of a deleted record has a private value or reason that is not erased. */
export async function keepsPrivateValues(collection: string, key: string): Promise<boolean> {
  const versions = await readVersions(collection, key, Infinity, {private: false});
  const erasures = await listErasures(collection, key, versions);
  return versions.some((version) => {
    const later = erasures.filter(({height}) => height >= version.height);
    return (
      listPrivate(collection, version).some(
        (name) => !later.some(({names}) => names.includes(name)),
      ) ||
      (later.length === 0 && findDigests(version.actions).length > 0)
    );
  });
}

/** Returns a stored value as an erasure leaves it. */
export function withoutPrivate(stored: unknown): unknown {
  if (isSealed(stored)) return [];
  if (Array.isArray(stored))
    return stored
      .filter((item) => !isSealed(item) && !(isFile(item) && "secret" in item))
      .map(withoutPrivate);
  return !isObject(stored)
    ? stored
    : Object.fromEntries(entriesOf(stored).map(([name, part]) => [name, withoutPrivate(part)]));
}
