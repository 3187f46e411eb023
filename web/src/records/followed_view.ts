// SPDX-License-Identifier: Apache-2.0
// A saved view or a link can be older than a change of the register.
import type {Column} from "../registers/columns";
import {columnOf, isReplaced} from "../registers/served_columns";
import type {Filter, View} from "../state/list_views";
import {TODAY, listFilterable} from "./filters";

/** Returns undefined unless the type of the column clearly has this value. */
function convertValue({declared: {kind}, choices, target}: Column, value: unknown): unknown {
  const text = String(value);
  if (choices) return choices.includes(text) ? text : undefined;
  if (kind === "int") return /^-?\d{1,15}$/.test(text) ? Number(text) : undefined;
  if (kind === "bool") return typeof value === "boolean" ? value : undefined;
  if (kind === "date") return text === TODAY || /^\d{4}-\d\d-\d\d$/.test(text) ? text : undefined;
  if (kind === "decimal") return /^-?\d+(\.\d+)?$/.test(text) ? text : undefined;
  return target ? undefined : text;
}

/** Returns undefined if the new column cannot have the condition. */
function convertFilter(filter: Filter, column: Column): Filter | undefined {
  const convert = (value: unknown): unknown =>
    value === undefined ? value : convertValue(column, value);
  const {from, to, oneOf, refers} = filter;
  const values = [from, to, ...(oneOf ?? [])].filter((value) => value !== undefined);
  if ((refers && !column.target) || values.map(convert).includes(undefined)) return undefined;
  return {
    ...filter,
    member: column.name,
    from: convert(from),
    to: convert(to),
    oneOf: oneOf?.map(convert),
  };
}

/** Returns the view with the present names of its columns, and the filters that cannot follow. */
export function followColumns(collection: string, view: View, columns: Column[]): [View, Filter[]] {
  const follow = (name: string): string => columnOf(collection, name);
  // While a type is changing, the list has the old column and the new one.
  const followPart = (text: string): string =>
    text.replace(/\w+$/, (name) => (isReplaced(collection, name) ? name : follow(name)));
  const filterable = listFilterable(columns);
  const filters = view.filters.map((filter) => {
    if (filter.isErased) return undefined;
    const column = filterable.find(({name}) => name === followPart(filter.member));
    return column?.name === filter.member ? filter : column && convertFilter(filter, column);
  });
  const followed = {
    ...view,
    sort: followPart(view.sort),
    group: followPart(view.group),
    chart: view.chart && followPart(view.chart),
    columns: view.columns && [
      ...new Set(view.columns.flatMap((name) => [follow(name), followPart(name)])),
    ],
    totals: new Map([...view.totals].map(([name, kind]) => [followPart(name), kind])),
    filters: filters.filter((filter) => filter !== undefined),
  };
  return [followed, view.filters.filter((_, index) => !filters[index])];
}
