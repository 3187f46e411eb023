// SPDX-License-Identifier: Apache-2.0
// Finds the records to which a button applies.  The node decides, as it does for a list.
import type {RegisterView} from "jotchain/api";
import {TODAY, toWhere} from "../records/filters";
import {followColumns} from "../records/followed_view";
import {type Column, listColumns} from "../registers/columns";
import {withDerived} from "../registers/derived";
import {savedViews} from "../state/descriptions";
import {type Condition, FIRST_VIEW, type Filter} from "../state/list_views";
import {VALUES_ONLY, readRecords} from "../state/records";
import {writeToday} from "../texts/format";

export type Verdict = "met" | "unmet" | "undecided";
/** `lost` has the filters whose columns were removed, or are hidden from the user. */
type PresentCondition = {view?: RegisterView; filters: Filter[]; lost: Filter[]};

export const listAllColumns = (table: string): Column[] => withDerived(table, listColumns(table));

export const listTableViews = (table: string): RegisterView[] =>
  savedViews.value.filter((one) => one.table === table);

export function followCondition(table: string, {view, filters}: Condition): PresentCondition {
  const [followed, lost] = followColumns(table, {...FIRST_VIEW, filters}, listAllColumns(table));
  const found = listTableViews(table).find(({name}) => name === view);
  return {view: found, filters: followed.filters, lost};
}

function bindToday({from, to, ...rest}: Filter): Filter {
  const [first, last] = [from, to].map((bound) => (bound === TODAY ? writeToday() : bound));
  return {...rest, from: first, to: last};
}

/** Returns nothing if a part of the condition is lost, because the rest would admit too many. */
export async function applyCondition(
  table: string,
  condition: Condition,
  keys: string[],
  signal: AbortSignal,
): Promise<Map<string, Verdict> | undefined> {
  const {view, filters, lost} = followCondition(table, condition);
  if (lost.length > 0 || (condition.view && !view)) return undefined;
  const options = {
    ...VALUES_ONLY,
    view: view?.name,
    where: toWhere(filters.map(bindToday)),
    signal,
  };
  const met = await readRecords(table, keys, options);
  const others = keys.filter((key) => !met.has(key));
  const undecided = await readRecords(table, others, {...options, with_undecided: true});
  return new Map(
    keys.map((key) => [key, met.has(key) ? "met" : undecided.has(key) ? "undecided" : "unmet"]),
  );
}
