// SPDX-License-Identifier: Apache-2.0
// Reads records, with their private values if the user may read them.
import {iterateRecords} from "jotchain/paging";
import {apiPath, fitsInPath} from "jotchain/transport";
import type {
  ChangeLogOptions, ChangeLogPage, ListOptions, Page, PageOptions, PrivateItem, Row, Version,
} from "jotchain/types";
import {t} from "../texts";
import {writeToday} from "../texts/format";
import {cleanText} from "../texts/unicode";
import {describeCollection} from "./descriptions";
import {mayRead, readableCollections} from "./network";
import {client} from "./session";

/** Says by digest why the node has not revealed a value to a reader. */
export const missingValues = new Map<string, PrivateItem>();
/** Says by digest which organisations a value is for. */
export const valueReaders = new Map<string, string[]>();

function noteMissing<T extends Page>(page: T) {
  for (const [digest, ids] of Object.entries(page.readers ?? {})) valueReaders.set(digest, ids);
  for (const [digest, item] of Object.entries(page.private ?? {})) missingValues.set(digest, item);
  return page;
}

/** For these two findings, the node reads the history of each record that they concern. */
export const VALUES_ONLY: ListOptions = {emptied: undefined, sign_offs: undefined};

export const listRecords = <V>(collection: string, options: ListOptions = {}) =>
  client.list<V>(collection,
    {private: mayRead(collection), today: options.view && writeToday(),
      emptied: describeCollection(collection).hasPrivate || undefined,
      sign_offs: describeCollection(collection).signs.length > 0 || undefined, ...options})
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
  return client.history<V>(collection, key, {private: mayRead(collection), ...options})
    .then(noteMissing);
}

export const listChangeLog = (options: ChangeLogOptions): Promise<ChangeLogPage> =>
  client.changeLog({private: !!readableCollections.value, ...options}).then(noteMissing);

/** Reads all pages.  Use it only where a filter limits their number. */
export async function listAllRecords<V>(collection: string, options: ListOptions = {}) {
  const rows: Row<V>[] = [];
  const readPage = (page: ListOptions) => listRecords<V>(collection, {...page, limit: 1000});
  for await (const row of iterateRecords(readPage, options)) rows.push(row);
  return rows;
}

/** Returns those of the records that exist, by key. */
export async function readRecords<V>(collection: string, keys: string[], options?: ListOptions) {
  const KEYS_MAX = 200, QUERY_BYTES_MAX = 6000;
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

/**
 * Returns the different texts of a member.  It reads the records in the order of the member,
 * and skips the rest of those that have the last text of a page.
 */
export async function listDistinct(
  collection: string, member: string, signal: AbortSignal, pagesMax = 40,
) {
  const PAGE_SIZE = 100;
  const texts = new Set<string>();
  let skipped: unknown;
  for (let pages = 0, offset = 0; pages < pagesMax; ++pages) {
    const {records, total = 0} =
      await listRecords(collection, {sort: member, offset, limit: PAGE_SIZE, signal});
    const values: unknown[] = records.map(({value}) => Object(value)[member]);
    const forms = values.map((value) => typeof value === "string" ? cleanText(value) : value);
    for (const value of values) if (typeof value === "string") texts.add(value);
    if (offset + records.length >= total) return {texts, isComplete: true};
    // The forms of a text follow each other, and a filter counts them together.
    const last = forms.at(-1);
    const {total: count = 0} = last === skipped ? {}
      : await listRecords(collection, {where: {[member]: String(last)}, limit: 0, signal});
    offset += Math.max(records.length, forms.indexOf(last) + count);
    skipped = last;
  }
  return {texts, isComplete: false};
}
