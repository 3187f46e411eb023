// SPDX-License-Identifier: Apache-2.0
// Finds what has become of an entry, by the number on its sender's receipt.
import {ApiError} from "jotchain/errors";
import {findTitles} from "../registers/titles";
import {describeInboxObstacle} from "../state/inbox";
import {singularOf} from "../state/labels";
import {collections} from "../state/network";
import {readRecord} from "../state/records";
import {linkTo, linkToRecord} from "../state/router";
import {walletId} from "../state/session";
import {t} from "../texts";
import "../texts/en/inbox";
import {labelOfView} from "../texts/format";
import {type ClosedEntry, searchEntries, showDay} from "./entries";
import {readEntryNumber} from "./entry_number";

export type Found = {title: string; detail: string; link: string};

export const describeOutcome = (closed: ClosedEntry): string =>
  t.inbox.outcomes[closed.outcome](showDay(closed, "received"), showDay(closed, "decided"));

/** Leaves out the records that were deleted since. */
export async function findAccepted({records}: ClosedEntry, signal: AbortSignal): Promise<Found[]> {
  const found: Found[] = [];
  for (const {collection, key} of records) {
    const row =
      collections.value.includes(collection) && (await readRecord(collection, key, {signal}));
    if (!row) continue;
    const [title] = await findTitles(collection, [row], signal);
    found.push({title, detail: singularOf(collection), link: linkToRecord(collection, key)});
  }
  return found;
}

/** Returns nothing, and sends no request, unless the text is such a number. */
export async function findReceipt(text: string, signal: AbortSignal): Promise<Found[]> {
  const search = readEntryNumber(text);
  if (!search || !walletId.value || describeInboxObstacle()) return [];
  // A node without an inbox must not end the search for records.
  const matches = await searchEntries({collection: "", search, offset: 0}, signal).catch(
    (error: unknown) => (error instanceof ApiError ? undefined : Promise.reject(error)),
  );
  const waiting = matches?.entries.find(({number}) => readEntryNumber(number) === search);
  const entry = waiting ?? matches?.closed;
  if (!entry) return [];
  const title = `${labelOfView(entry.form)}: ${entry.number}`;
  if (!("outcome" in entry)) {
    const detail = t.inbox.waitsSince(showDay(entry, "received"));
    return [{title, detail, link: linkTo("inbox", entry.collection, entry.number)}];
  }
  const detail = describeOutcome(entry);
  const records = await findAccepted(entry, signal);
  if (records.length === 0) return [{title, detail, link: "#inbox"}];
  return records.map((one) => Object.assign(one, {detail: `${one.detail} · ${detail}`}));
}
