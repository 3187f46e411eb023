// SPDX-License-Identifier: Apache-2.0
// The entries that strangers have sent through forms.
import type {InboxEntry, InboxPage} from "jotchain/api";
import {hasStatus} from "jotchain/errors";
import {apiPath} from "jotchain/transport";
import {listParts} from "../records/column_value";
import {type Column, listColumns} from "../registers/columns";
import {scopeOfCollection, zoneOf} from "../registers/scope";
import {client} from "../state/session";
import {t} from "../texts";
import {formatInstantIn} from "../texts/locale_spelling";

export type Entry = InboxEntry;
/** `numbers` has those of all pages. */
export type Matches = InboxPage;
export type EntryFile = NonNullable<Entry["files"]>[number];
/** What the node keeps of an entry that no longer waits. */
export type ClosedEntry = NonNullable<Matches["closed"]>;
export const PAGE_SIZE = 50;

/** The times of an entry are in the zone of its register, as its answers are. */
export function showReceived({collection, received}: Entry): string {
  const minute = new Date(received * 1000).toJSON().slice(0, 16);
  return formatInstantIn(t.locale, `${minute}:00Z`, zoneOf(collection));
}

export const showDay = <Event extends "received" | "expires" | "decided">(
  entry: {collection: string} & Record<NoInfer<Event>, number>,
  event: Event,
): string =>
  new Date(entry[event] * 1000).toLocaleDateString(t.locale, {
    dateStyle: "long",
    timeZone: zoneOf(entry.collection),
  });

export const searchEntries = (
  body: {collection: string; search: string; offset: number},
  signal: AbortSignal,
): Promise<Matches> => client.request("/v1/inbox/search", {body, signal});

export const readEntry = (number: string, signal?: AbortSignal): Promise<Entry | null> =>
  client
    .request(apiPath("inbox", "entries", number), {signal})
    .catch((error: unknown) => (hasStatus(error, 404) ? null : Promise.reject(error)));

/** Returns the columns that have one of the values, in the order of the table. */
export const listFilled = ({collection, values}: Pick<Entry, "collection" | "values">): Column[] =>
  listParts(
    {parts: listColumns(collection), scope: scopeOfCollection(collection), path: []},
    values,
  );
