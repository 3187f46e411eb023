// SPDX-License-Identifier: Apache-2.0
// A saved view or a link can be older than a change of the register.
import {listFilterable} from "./filters";
import {columnOf, isReplaced} from "../registers/columns";
import type {Member} from "../registers/members";
import type {Filter, View} from "../state/list_views";

/** Returns undefined unless the type of the member clearly has this value. */
function convertValue({declared: {kind}, choices, target}: Member, value: unknown): unknown {
  const text = String(value);
  if (choices) return choices.includes(text) ? text : undefined;
  if (kind === "int") return /^-?\d{1,15}$/.test(text) ? Number(text) : undefined;
  if (kind === "bool") return typeof value === "boolean" ? value : undefined;
  if (kind === "date") return /^\d{4}-\d\d-\d\d$/.test(text) ? text : undefined;
  if (kind === "decimal") return /^-?\d+(\.\d+)?$/.test(text) ? text : undefined;
  return target ? undefined : text;
}

/** Returns undefined if the new member cannot have the condition. */
function convertFilter(filter: Filter, member: Member): Filter | undefined {
  const convert = (value: unknown): unknown =>
    value === undefined ? value : convertValue(member, value);
  const {from, to, oneOf, refers} = filter;
  const values = [from, to, ...(oneOf ?? [])].filter((value) => value !== undefined);
  if ((refers && !member.target) || values.map(convert).includes(undefined)) return undefined;
  return {
    ...filter,
    member: member.name,
    from: convert(from),
    to: convert(to),
    oneOf: oneOf?.map(convert),
  };
}

/** Returns the view with the present names of its columns, and the filters that cannot follow. */
export function followColumns(collection: string, view: View, members: Member[]): [View, Filter[]] {
  const follow = (name: string): string => columnOf(collection, name);
  // The list has both members of a column whose type is changing.
  const followPart = (text: string): string =>
    text.replace(/\w+$/, (name) => (isReplaced(collection, name) ? name : follow(name)));
  const filterable = listFilterable(members);
  const filters = view.filters.map((filter) => {
    if (filter.isErased) return undefined;
    const member = filterable.find(({name}) => name === followPart(filter.member));
    return member?.name === filter.member ? filter : member && convertFilter(filter, member);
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
