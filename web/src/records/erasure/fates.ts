// SPDX-License-Identifier: Apache-2.0
// Applies what the node says about the private values of a version.  Nodes still send an erased
// value for some days, but only the history may show it.
import {findDigests, isSealed} from "jotchain/disclosures";
import {isObject} from "jotchain/encoding";
import {isFile} from "jotchain/file_values";
import type {Fate, Version} from "jotchain/types";
import {revisionOf} from "../../forms/revisions";
import {renameColumns} from "../../registers/columns";
import {entriesOf, itemsOf, memberOf} from "../../state/descriptions";
import {readVersions} from "../history";

/** `stored` has digests in place of private values. */
export type RemainingVersion = Version<unknown> & {stored: unknown};

export const isErasedValue = ({fate, cleared}: Fate): boolean => fate === "erased" || !!cleared;

const listErasedDigests = ({fates = []}: Version<unknown>): string[] =>
  fates.filter(isErasedValue).map(({digest}) => digest);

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
  const isLast = isRevisionOf(revision);
  const version = (await readVersions(collection, key, Infinity, {private: false, isLast})).find(
    isLast,
  );
  // A value of which the node says nothing may be erased.
  const erased = version?.fates ? listErasedDigests(version) : findDigests(version?.value);
  return new Set(
    entriesOf(renameColumns(collection, version?.value))
      .filter(([, value]) => findDigests(value).some((digest) => erased.includes(digest)))
      .map(([name]) => name),
  );
}

/** Whether one of the versions has a private value or reason that an erasure would still reach. */
export const keepsPrivateValues = (versions: Version<unknown>[]): boolean =>
  versions.some(({fates}) => fates?.some(({fate}) => fate === "kept"));

function hideErased(shown: unknown, stored: unknown, erased: string[]): unknown {
  if (isSealed(stored)) return erased.includes(stored[0]["..."]) ? [] : shown;
  if (Array.isArray(stored))
    return stored.map((item, index) => hideErased(itemsOf(shown)[index], item, erased));
  if (!isObject(stored)) return stored;
  return Object.fromEntries(
    entriesOf(stored).map(([name, part]) => [
      name,
      hideErased(memberOf(shown, name), part, erased),
    ]),
  );
}

/** Returns all versions, the newest first, with `[]` for each erased value and reason. */
export async function readRemaining(collection: string, key: string): Promise<RemainingVersion[]> {
  const stored = await readVersions(collection, key, Infinity, {private: false});
  const shown = findDigests(stored).length > 0 ? await readVersions(collection, key) : stored;
  if (shown[0]?.transaction !== stored[0]?.transaction) return readRemaining(collection, key);
  return stored.map((version, index) =>
    Object.assign(
      hideErased(shown[index], version, listErasedDigests(version)) as Version<unknown>,
      {stored: version.value},
    ),
  );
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
