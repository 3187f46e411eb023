// SPDX-License-Identifier: Apache-2.0
// Finds the newest row that each record already has in a table to which a button adds.  It tells the
// user that a record was billed last week.
import type {Row} from "jotchain/types";
import {readBlockTime} from "../account/failures";
import {readMatches} from "../records/matches";
import {listColumns} from "../registers/columns";
import {findTitles, showValue} from "../registers/titles";
import {memberOf, textOf} from "../state/descriptions";
import {divideForFilters} from "../state/filter_batches";
import {singularOf} from "../state/labels";
import {VALUES_ONLY} from "../state/records";
import {formatDay} from "../texts/format";
import type {Addition} from "./steps";

/** `day` is that of its last change, unless `label` names a column. */
export type LastRow = {title: string; day: string; label?: string};

/**
 * Returns them by the key of the record.  A row's date is in the first column of dates that all rows
 * of the record fill.  So the empty *Paid on* of an open invoice does not hide it.
 */
export async function readLastRows(
  {table, reference}: Addition,
  keys: string[],
  signal: AbortSignal,
): Promise<Map<string, LastRow>> {
  const rows: Row<unknown>[] = [];
  for (const part of divideForFilters(keys)) {
    const options = {...VALUES_ONLY, where: {[reference]: {in: part}}, sort: "key", signal};
    // oxlint-disable-next-line no-await-in-loop -- many requests at once would be refused
    rows.push(...(await readMatches(table, options)));
  }
  const dates = listColumns(table).filter(({kind}) => kind === "date");
  const groups = Map.groupBy(rows, ({value}) => textOf(memberOf(value, reference)));
  const newest = [...groups].map(([key, own]) => {
    const column = dates.find(({name}) => own.every(({value}) => textOf(memberOf(value, name))));
    const dayOf = ({value}: Row<unknown>): string => textOf(memberOf(value, column?.name ?? ""));
    return {key, column, row: own.reduce((last, one) => (dayOf(one) < dayOf(last) ? last : one))};
  });
  const titles = await findTitles(
    table,
    newest.map(({row}) => row),
    signal,
  );
  const times = new Map<number, number>();
  for (const {column, row} of newest)
    // oxlint-disable-next-line no-await-in-loop -- as above
    if (!column && !times.has(row.height)) times.set(row.height, await readBlockTime(row.height));
  return new Map(
    newest.map(({key, column, row}, at) => {
      const day = column
        ? showValue(column, memberOf(row.value, column.name))
        : formatDay(times.get(row.height)!);
      const title = /\p{L}/u.test(titles[at]) ? titles[at] : `${singularOf(table)} ${titles[at]}`;
      return [key, {title, day, label: column?.label}];
    }),
  );
}
