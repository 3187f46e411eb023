// SPDX-License-Identifier: Apache-2.0
// Reads records, with their private values if the user may read them.
import {iterateRecords} from "jotchain/paging";
import {apiPath, fitsInPath} from "jotchain/transport";
import type {
  ChangeLogOptions, ChangeLogPage, ListOptions, Page, PageOptions, PrivateItem, Row, Version,
} from "jotchain/types";
import {t} from "../texts";
import {writeToday} from "../texts/format";
import {describeCollection} from "./descriptions";
import {awaited, mayReadAny, noteFinal, readableCollections} from "./network";
import {client} from "./session";

/** Says by digest why the node has not revealed a value to a reader. */
export const missingValues = new Map<string, PrivateItem>();
/** Says by digest which organisations a value is for. */
export const valueReaders = new Map<string, string[]>();

function noteMissing<T extends Page & {records?: Row<unknown>[]}>(page: T) {
  noteFinal(page.final);
  const marks = JSON.stringify([page.private, page.records?.map(({derived}) => derived)]);
  awaited.hasValues ||= !!page.undecided || marks.includes("not_delivered");
  for (const [digest, ids] of Object.entries(page.readers ?? {})) valueReaders.set(digest, ids);
  for (const [digest, item] of Object.entries(page.private ?? {})) missingValues.set(digest, item);
  return page;
}

/** Leaves out what the node finds in the history of each record. */
export const VALUES_ONLY: ListOptions = {emptied: undefined, sign_offs: undefined};

/** Says for whom and for which day the node computes a list. */
export const readerOptions = (collection: string): ListOptions =>
  ({private: mayReadAny(collection), linked: !!readableCollections.value || undefined,
    today: writeToday()});

export const listRecords = <V>(collection: string, options: ListOptions = {}) =>
  client.list<V>(collection,
    {...readerOptions(collection),
      raw: true, emptied: true,
      sign_offs: describeCollection(collection).sign_offs.length > 0 || undefined, ...options})
    .then(noteMissing);

/** Finds one version in the list of records, which does not say who has written it. */
async function findListedVersion<V>(collection: string, key: string, {after, signal}: PageOptions) {
  const at = after ? Number(after) : undefined;
  const row = await readRecord<V>(collection, key, {at, signal});
  if (!row) return {versions: []};
  const {height, value} = row;
  const {iat} = await client.request(apiPath("blocks", String(height)), {signal});
  const version: Version<V> = {height, iat, value, name: t.common.somebody, changed: []};
  return {versions: [version], next: height > 0 ? String(height - 1) : undefined};
}

export function listVersions<V>(
  collection: string, key: string, options: PageOptions & {private?: boolean} = {},
): Promise<{versions: Version<V>[]; next?: string}> {
  if (!fitsInPath(key)) return findListedVersion<V>(collection, key, options);
  return client.history<V>(collection, key, {private: mayReadAny(collection), raw: true, emptied: true,
    ...options})
    .then(noteMissing);
}

export const listChangeLog = (options: ChangeLogOptions): Promise<ChangeLogPage> =>
  client.changeLog({private: !!readableCollections.value, raw: true, ...options}).then(noteMissing);

/** Reads all pages.  Use it only where a filter limits their number. */
export async function listAllRecords<V>(collection: string, options: ListOptions = {}) {
  const rows: Row<V>[] = [];
  const readPage = (page: ListOptions) => listRecords<V>(collection, {...page, limit: 1000});
  for await (const row of iterateRecords(readPage, options)) rows.push(row);
  return rows;
}

/** The keys of one request. */
export const KEYS_MAX = 200, QUERY_BYTES_MAX = 6000;

/** Returns those of the records that exist, by key. */
export async function readRecords<V>(collection: string, keys: string[], options?: ListOptions) {
  const rows = new Map<string, Row<V>>();
  for (const rest = [...new Set(keys)]; rest.length > 0;) {
    const key: string[] = [];
    for (let bytes = 0; rest.length > 0 && key.length < KEYS_MAX && bytes < QUERY_BYTES_MAX;) {
      key.push(rest.pop()!);
      bytes += encodeURIComponent(key.at(-1)!).length;
    }
    for (const row of await listAllRecords<V>(collection, {...options, key})) rows.set(row.key, row);
  }
  return rows;
}

export const readRecord = async <V>(collection: string, key: string, options?: ListOptions) =>
  (await readRecords<V>(collection, [key], options)).get(key) ?? null;
