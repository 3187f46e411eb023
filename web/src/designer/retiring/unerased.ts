// SPDX-License-Identifier: Apache-2.0
import type {UnerasedRecords} from "jotchain/api";
import {apiPath} from "jotchain/transport";
import type {RecordName} from "jotchain/types";
import {client} from "../../state/session";
import {t} from "../../texts";

/** `value` has the last stored values, also of a deleted record. */
export type Unerased = RecordName & {value: unknown};

/** Yields the records that have or keep private values. */
export async function* streamUnerased(
  collection: string,
  signal: AbortSignal,
): AsyncGenerator<Unerased> {
  let after: string | undefined;
  do {
    // oxlint-disable-next-line no-await-in-loop -- each request needs the last one
    const page: UnerasedRecords = await client.request(apiPath("unerased", collection), {
      query: {after},
      signal,
    });
    if (page.begins_at) throw new Error(t.records.lacksHistory);
    yield* page.records.map(({key, value}) => ({collection, key, value}));
    after = page.next;
  } while (after);
}
