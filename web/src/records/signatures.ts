// SPDX-License-Identifier: Apache-2.0
// Finds out from the history of a record which of its sign-offs count.
import {advanceSignOffs} from "jotchain/sign_offs";
import type {Row, Version} from "jotchain/types";
import {toCurrentForm} from "../registers/members";
import {describeCollection, memberOf} from "../state/descriptions";
import {listVersions} from "../state/records";
import {isSame} from "./differences";

/** By the name of each sign-off that counts, the version in which its signer has set it. */
export type Signatures = Map<string, Version<unknown>>;

const PAGE_SIZE = 10;

/** Returns the versions up to the row, the newest first, and back to one without its sign-offs. */
async function readSignedVersions(
  collection: string,
  {key, height}: Row<unknown>,
  names: string[],
  signal?: AbortSignal,
): Promise<Version<unknown>[]> {
  const versions: Version<unknown>[] = [];
  const lacks = (name: string): boolean =>
    versions.some(({value}) => !isSame(memberOf(value, name), memberOf(versions[0].value, name)));
  let after: string | undefined;
  do {
    const page =
      // oxlint-disable-next-line no-await-in-loop -- each page names the next one
      await listVersions(collection, key, {limit: PAGE_SIZE, after, private: false, signal});
    versions.push(
      ...page.versions
        .filter((one) => one.height <= height)
        .map((one) => Object.assign(one, {value: toCurrentForm(collection, one.value)})),
    );
    after = page.next;
  } while (after && !names.every(lacks));
  return versions;
}

/** Asks the node only if the row claims a sign-off. */
export async function readSignatures(
  collection: string,
  row: Row<unknown>,
  signal?: AbortSignal,
): Promise<Signatures> {
  const {entry, signs} = describeCollection(collection);
  const claimed = signs.map(({name}) => name).filter((name) => memberOf(row.value, name));
  if (claimed.length === 0) return new Map();
  let signatures: Signatures = new Map();
  let before: unknown;
  for (const version of (await readSignedVersions(collection, row, claimed, signal)).toReversed()) {
    const {value: after, wallet} = version;
    const names = advanceSignOffs(entry, [...signatures.keys()], {before, after, wallet});
    const isKept = (name: string): boolean => isSame(memberOf(before, name), memberOf(after, name));
    signatures = new Map(
      names.map((name) => [name, isKept(name) ? signatures.get(name)! : version]),
    );
    before = after;
  }
  return new Map(
    [...signatures].filter(([name, {value}]) =>
      isSame(memberOf(value, name), memberOf(row.value, name)),
    ),
  );
}
