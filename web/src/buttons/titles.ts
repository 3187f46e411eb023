// SPDX-License-Identifier: Apache-2.0
import type {TitledRecord} from "../records/action_sheets";
import {listColumns} from "../registers/columns";
import {listTitleColumns, readTitles, showValue} from "../registers/titles";
import {memberOf} from "../state/descriptions";

/** A title such as "L009" does not say whose licence it is, so it gets that of its first reference. */
export async function extendTitles(
  table: string,
  records: TitledRecord[],
  signal: AbortSignal,
): Promise<TitledRecord[]> {
  const reference = listColumns(table).find(({target, isList}) => target && !isList);
  if (!reference || listTitleColumns(table).some(({target}) => target)) return records;
  const values = records.map(({shown}) => shown);
  const titles = await readTitles([reference], values, {signal});
  return records.map((one) => {
    const referred = showValue(reference, memberOf(one.shown, reference.name), titles);
    return referred ? {...one, title: `${one.title} · ${referred}`} : one;
  });
}
