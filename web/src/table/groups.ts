// SPDX-License-Identifier: Apache-2.0
// The groups of a list.  The node counts them, and the rows of one are a list with one more filter.
import type {GroupTotals, ListOptions, Totals} from "jotchain/types";
import {type Column, isForPeople, isRevision, isSignOff} from "../registers/columns";
import {isConcealed} from "../registers/concealed";
import {isReadable} from "../registers/derived";
import {zoneOf} from "../registers/scope";
import {isSimple} from "../registers/served_types";
import {type Titles, readTitles, showValue} from "../registers/titles";
import {readerOptions} from "../state/records";
import {client} from "../state/session";
import {t} from "../texts";
import "../texts/en/grid";
import {compareTexts} from "../texts/unicode";
import {separateErased} from "./erased_totals";
import {findMidnights, findOffsetOn, regroupLocally} from "./periods";
import type {ShownList} from "./shown_list";

type Period = "month" | "year";
export type Grouping = {name: string; label: string; column: Column; period?: Period};
/** `where` selects the rows of the group among those of the list's view and search. */
export type Group = GroupTotals & {label: string; where: ListOptions["where"]};

export const isDayOrTime = ({kind}: Column): boolean => kind === "date" || kind === "time";

/** Whether the node can compare the values of a column for this user. */
export const isComparable = (column: Column): boolean =>
  isSimple(column) &&
  !isRevision(column) &&
  !isSignOff(column) &&
  isReadable(column) &&
  isForPeople(column) &&
  !isConcealed(column);

export const listGroupings = (columns: Column[]): Grouping[] =>
  columns
    .filter(isComparable)
    .flatMap((column) => [
      ...(isDayOrTime(column) ? (["month", "year"] as const) : []).map((period) => ({
        column,
        period,
        name: `${period}:${column.name}`,
        label: t.grid.periods[period](column.label),
      })),
      {column, name: column.name, label: column.label},
    ]);

const findOffset = (): number => -new Date().getTimezoneOffset() || 0;

const requestTotals = (
  {collection, options, totals}: ShownList,
  group?: string,
  signal?: AbortSignal,
  offset = findOffset(),
): Promise<Totals> =>
  client.totals(collection, {
    ...options,
    group,
    of: [...totals.keys()],
    signal,
    ...readerOptions(collection),
    utc_offset: offset,
    partial: true,
  });

export async function readTotals(list: ShownList, signal?: AbortSignal): Promise<Totals> {
  return separateErased(await requestTotals(list, undefined, signal));
}

export function labelGroup({column, period}: Grouping, value: unknown, titles?: Titles): string {
  if (value === null) return t.grid.without(column.label);
  if (period !== "month") return period ? String(value) : showValue(column, value, titles);
  return new Date(`${value}-01`).toLocaleDateString(t.locale, {
    year: "numeric",
    month: "long",
    timeZone: "UTC",
  });
}

/** Returns the last day or second before a month or a year, and the first one after it. */
function findBounds({column}: Grouping, value: string): object {
  const isTime = column.kind === "time";
  const [begin, end] = findMidnights(value).map(
    (day) => day.getTime() - (isTime ? findOffsetOn(day, zoneOf(column.scope.name)) * 60_000 : 0),
  );
  function write(time: number): string | undefined {
    const text = new Date(time).toJSON();
    if (!/^(?!0000)\d{4}-/.test(text)) return undefined; // No value lies beyond such a bound.
    return isTime ? `${text.slice(0, 19)}Z` : text.slice(0, 10);
  }
  // The user's filter can have `ge` and `le`.
  const bounds = {gt: write(begin - 1000), lt: write(end)};
  return Object.fromEntries(Object.entries(bounds).filter(([, bound]) => bound));
}

function whereOfGroup({options: {where}}: ShownList, by: Grouping, value: unknown): Group["where"] {
  const {name} = by.column;
  const condition =
    value === null
      ? {empty: "or_missing"}
      : by.period
        ? findBounds(by, String(value))
        : {eq: value};
  return {...where, [name]: {...Object(where?.[name]), ...condition}};
}

/** Choices have the order of the source, and names that of the alphabet. */
function compareGroups({column: {kind, choices, target}}: Grouping, a: Group, b: Group): number {
  if (a.value === null || b.value === null) return Number(a.value === null) || -1;
  if (choices) return choices.indexOf(String(a.value)) - choices.indexOf(String(b.value));
  const isNamed = target || kind === "organisation" || kind === "wallet";
  return isNamed ? compareTexts(a.label, b.label) : 0;
}

/** The list must have a group. */
export async function readGroups(
  list: ShownList,
  signal?: AbortSignal,
): Promise<Omit<Totals, "groups"> & {groups: Group[]}> {
  const by = listGroupings(list.columns).find(({name}) => name === list.group)!;
  const {groups: counted = [], ...totals} = await requestTotals(list, list.group, signal);
  const readAll = async (offset: number): Promise<GroupTotals[]> =>
    (await requestTotals(list, list.group, signal, offset)).groups ?? [];
  async function readOne(value: string): Promise<GroupTotals> {
    const options = {...list.options, where: whereOfGroup(list, by, value)};
    const {count, members} = await requestTotals({...list, options}, undefined, signal);
    return {value, count, members};
  }
  const groups =
    by.period && by.column.kind === "time"
      ? await regroupLocally(counted, findOffset(), {readAll, readOne}, zoneOf(list.collection))
      : counted;
  const titles = await readTitles(
    [by.column],
    groups.map(({value}) => ({[by.column.name]: value})),
    {signal},
  );
  return {
    ...totals,
    groups: groups
      .map(separateErased)
      .map((group) => ({
        ...group,
        label: labelGroup(by, group.value, titles),
        where: whereOfGroup(list, by, group.value),
      }))
      .sort((a, b) => compareGroups(by, a, b)),
  };
}
