// SPDX-License-Identifier: Apache-2.0
// The records that the reading rules of the user leave out.  A request by key still gets them.
import {listCreatedKeys} from "jotchain/outcome";
import {showKey} from "../registers/titles";
import type {Change} from "../state/changes";
import {describeCollection, memberOf} from "../state/descriptions";
import {readerOptions} from "../state/records";
import {readsSomeRows} from "../state/rights";
import {linkToRecord} from "../state/router";
import {client} from "../state/session";
import {t} from "../texts";
import "../texts/en/allowed";
import {showDirections} from "../texts/format";

export async function isLeftOut(
  {collection, key, stored}: {collection: string; key: string; stored: unknown},
  signal: AbortSignal,
): Promise<boolean> {
  if (!readsSomeRows(collection)) return false;
  const where = Object.fromEntries(
    describeCollection(collection).key.map((name) => [name, String(memberOf(stored, name))]),
  );
  const listed = await client.keys(collection, {...readerOptions(collection), where, signal});
  return !listed.includes(key);
}

/**
 * Says so if the change adds records that the list of the user will not have.  `earlier` counts the
 * records of other tables that it adds first.
 */
export async function warnOfLeftOut(
  collection: string,
  change: Change,
  earlier = 0,
): Promise<void> {
  if (!readsSomeRows(collection) || !(await change.waitUntilSaved())) return;
  const created = listCreatedKeys(change.transaction!).slice(earlier);
  if (created.length === 0) return;
  const listed = new Set(
    await client.keys(collection, readerOptions(collection)).catch(() => created),
  );
  const [first, ...others] = created.filter((key) => !listed.has(key));
  if (first === undefined) return;
  change.warnings.value = [
    {
      title: t.allowed.addedOutside(showDirections(showKey(collection, first)), others.length),
      details: t.allowed.askToCorrect,
      link: linkToRecord(collection, first),
    },
  ];
}
