// SPDX-License-Identifier: Apache-2.0
// Finds the rows that each record already has in a table to which a button adds.  They tell the
// user that a record was billed last week.
import type {Row} from "jotchain/types";
import {readBlockTime} from "../account/failures";
import {readMatches} from "../records/matches";
import {type Column, listColumns} from "../registers/columns";
import {findTitles, showValue} from "../registers/titles";
import {memberOf, textOf} from "../state/descriptions";
import {divideForFilters} from "../state/filter_batches";
import {singularOf} from "../state/labels";
import {VALUES_ONLY} from "../state/records";
import {formatDay} from "../texts/format";
import type {Addition} from "./steps";

/** `time` is in seconds.  It is that of the last change, unless `column` has the day. */
export type DatedRow = {row: Row<unknown>; time: number; column?: Column};
/** `day` is that of its last change, unless `label` names a column. */
export type LastRow = {title: string; day: string; label?: string};

/** Returns the local noon of a day such as 2027-03-01, in seconds. */
export const findNoon = (day: string): number => Date.parse(`${day}T12:00`) / 1000;

/**
 * Returns them by the key of the record.  A row's date is in the first column of dates that all rows
 * of the record fill.  So the empty *Paid on* of an open invoice does not hide it.
 */
export async function readLinkedRows(
  {table, reference}: Addition,
  keys: string[],
  signal: AbortSignal,
): Promise<Map<string, DatedRow[]>> {
  const rows: Row<unknown>[] = [];
  for (const part of divideForFilters(keys)) {
    const options = {...VALUES_ONLY, where: {[reference]: {in: part}}, sort: "key", signal};
    // oxlint-disable-next-line no-await-in-loop -- many requests at once would be refused
    rows.push(...(await readMatches(table, options)));
  }
  const dates = listColumns(table).filter(({kind}) => kind === "date");
  const times = new Map<number, number>();
  const linked = new Map<string, DatedRow[]>();
  for (const [key, own] of Map.groupBy(rows, ({value}) => textOf(memberOf(value, reference)))) {
    const column = dates.find(({name}) => own.every(({value}) => textOf(memberOf(value, name))));
    for (const {height} of column ? [] : own)
      // oxlint-disable-next-line no-await-in-loop -- as above
      if (!times.has(height)) times.set(height, await readBlockTime(height));
    const timeOf = ({value, height}: Row<unknown>): number =>
      column ? findNoon(textOf(memberOf(value, column.name))) : times.get(height)!;
    linked.set(
      key,
      own.map((row) => ({row, column, time: timeOf(row)})),
    );
  }
  return linked;
}

/** Describes the newest row of each record. */
export async function describeLastRows(
  {table}: Addition,
  linked: Map<string, DatedRow[]>,
  signal: AbortSignal,
): Promise<Map<string, LastRow>> {
  const newest = [...linked.values()].map((own) =>
    own.reduce((last, one) => (one.time < last.time ? last : one)),
  );
  const titles = await findTitles(
    table,
    newest.map(({row}) => row),
    signal,
  );
  return new Map(
    [...linked.keys()].map((key, at) => {
      const {column, row, time} = newest[at];
      const day = column ? showValue(column, memberOf(row.value, column.name)) : formatDay(time);
      const title = /\p{L}/u.test(titles[at]) ? titles[at] : `${singularOf(table)} ${titles[at]}`;
      return [key, {title, day, label: column?.label}];
    }),
  );
}
