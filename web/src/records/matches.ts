// SPDX-License-Identifier: Apache-2.0
import {iterateRecords} from "jotchain/paging";
import type {ListOptions, Row} from "jotchain/types";
import {listRecords, readRecords} from "../state/records";
import {t} from "../texts";
import "../texts/en/transfer";
import {formatNumber} from "../texts/format";

export const BULK_RECORDS_MAX = 10_000;

/**
 * Returns all records that the options select.  `key` can have any number of keys, and then gives
 * the order.  It throws if there are too many, because a part of a list would pass for the whole.
 */
export async function readMatches<V>(
  collection: string,
  options: ListOptions,
  max = BULK_RECORDS_MAX,
  refuse = t.batches.tooMany,
): Promise<Row<V>[]> {
  const check = (count = 0): void => {
    if (count > max) throw new Error(refuse(formatNumber(max)));
  };
  if (options.key) {
    check(options.key.length);
    const found = await readRecords<V>(collection, options.key, options);
    return options.key.flatMap((key) => found.get(key) ?? []);
  }
  const rows: Row<V>[] = [];
  const readPage = (page: ListOptions) => listRecords<V>(collection, {...page, limit: 1000});
  for await (const row of iterateRecords(readPage, options)) check(rows.push(row));
  return rows;
}
