// SPDX-License-Identifier: Apache-2.0
// The arrangement of a list in its address: `?sort=-fee&group=month:day&from.fee=100.00`.
//
// Browsers keep addresses.  So an address has no filter of a private column, and no search, which
// can be any value.
import {useLayoutEffect, useMemo} from "preact/hooks";
import {listConditions} from "../records/filters";
import {followColumns} from "../records/followed_view";
import {type Column, findOrMakeColumn, withInnerReferences} from "../registers/columns";
import {columnOf, listFormerNames} from "../registers/served_columns";
import {describeCollection, itemsOf} from "../state/descriptions";
import {FIRST_VIEW, type Filter, type View, setView, views} from "../state/list_views";
import {readQuery, replaceQuery, route} from "../state/router";

const listPublic = (columns: Column[]): Column[] =>
  withInnerReferences(columns).filter((one) => !one.isPrivate && listConditions(one).length > 0);

const keepPublic = (filters: Filter[], columns: Column[]): Filter[] =>
  filters.filter(({member}) => listPublic(columns).some(({name}) => name === member));

export const keepPrivate = (filters: Filter[], columns: Column[]): Filter[] =>
  filters.filter(
    ({member}) =>
      columns.some(
        ({name, scope, isPrivate}) =>
          isPrivate && [member, columnOf(scope.name, member)].includes(name),
      ) && keepPublic([{member}], columns).length === 0,
  );

export function writeView(view: View, columns: Column[]): string {
  const {sort, group, columns: columnNames, totals, filters} = view;
  const parts = [
    ["sort", sort || "key"],
    ["group", group || undefined],
    ["chart", view.chart],
    ["columns", columnNames?.join()],
    ...[...totals].map(([name, kind]) => [`total.${name}`, kind]),
    ...keepPublic(filters, columns).flatMap(({member, from, to, oneOf, refers, isEmpty}) =>
      Object.entries({from, to, in: oneOf && JSON.stringify(oneOf), refers, empty: isEmpty}).map(
        ([condition, value]) => [`${condition}.${member}`, value],
      ),
    ),
  ]
    .filter(([, value]) => value !== undefined)
    .map((part) => part.map(String));
  return String(new URLSearchParams(parts)).replace(/%2C|%3A/g, decodeURIComponent);
}

function readItems(text: string): unknown[] {
  try {
    return itemsOf(JSON.parse(text)).filter((item) => typeof item !== "object");
  } catch {
    return [];
  }
}

function readFilter({name: member, declared: {kind}}: Column, query: URLSearchParams): Filter[] {
  const read = (condition: string): string | undefined =>
    query.get(`${condition}.${member}`) || undefined;
  const [from, to] = ["from", "to"]
    .map(read)
    .map((text) =>
      (kind === "int" || kind === "any") && /^-?\d+$/.test(text ?? "") ? Number(text) : text,
    );
  const oneOf = readItems(read("in") ?? "");
  if (read("empty")) return [{member, isEmpty: read("empty") === "true"}];
  if (read("refers")) return [{member, refers: read("refers")}];
  if (oneOf.length > 0) return [{member, oneOf}];
  return (from ?? to) === undefined ? [] : [{member, from, to}];
}

/** An address can be older than the present columns.  `followColumns` handles its filters. */
function listFormerColumns(columns: Column[]): Column[] {
  const scope = columns.at(0)?.scope;
  if (!scope) return [];
  const {removed} = describeCollection(scope.name);
  return [...removed, ...listFormerNames(scope.name)].map((name) =>
    findOrMakeColumn([], scope, [name]),
  );
}

/** Anyone can write an address.  The page ignores an order, a group or a column that it lacks. */
export function readView(text: string, columns: Column[]): View {
  const query = new URLSearchParams(text);
  return {
    ...FIRST_VIEW,
    sort: query.get("sort")?.replace(/^(-?)key$/, "$1") ?? "",
    group: query.get("group") ?? "",
    chart: query.get("chart") ?? undefined,
    columns: query.get("columns")?.split(","),
    totals: new Map(
      [...query]
        .filter(([name]) => name.startsWith("total."))
        .map(([name, kind]) => [name.slice("total.".length), kind]),
    ),
    filters: [...listPublic(columns), ...listFormerColumns(columns)].flatMap((column) =>
      readFilter(column, query),
    ),
  };
}

/**
 * An address with an arrangement sets it.  One without shows the list as the user has left it.
 * Also returns the filters that no longer apply.
 */
export function useView(id: string, usual: View, columns: Column[]): [View, Filter[]] {
  const follow = (view: View): [View, Filter[]] =>
    followColumns(columns.at(0)?.scope.name ?? "", view, columns);
  const write = (view: View): string => writeView(follow(view)[0], columns);
  useMemo(() => {
    const query = readQuery();
    if (!query || query === write(views.peek().get(id) ?? usual)) return;
    const read = readView(query, columns);
    // The address of a saved view lacks its private filters.
    setView(id, {...read, filters: [...read.filters, ...keepPrivate(usual.filters, columns)]});
  }, [route.value]);
  const view = views.value.get(id) ?? usual;
  const query = write(view) === write(usual) ? "" : write(view);
  useLayoutEffect(() => replaceQuery(query), [query, route.value]);
  return follow(view);
}
