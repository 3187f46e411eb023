// SPDX-License-Identifier: Apache-2.0
// Saves the user's views.  A filter of a private column goes to the node, and never into the browser.
import {computed, effect, untracked} from "@preact/signals";
import {useMemo} from "preact/hooks";
import {followColumns} from "../records/followed_view";
import {type Column, listColumns} from "../registers/columns";
import {withDerived} from "../registers/derived";
import {columnOf} from "../registers/served_columns";
import {contracts} from "../state/descriptions";
import {keepRunning} from "../state/events";
import {type Filter, type View, setView} from "../state/list_views";
import {readableCollections, status} from "../state/network";
import {
  type OwnView,
  type PrivateFilter,
  listBrowserViews,
  listOwnViews,
  nodeViews,
  setBrowserViews,
} from "../state/own_views";
import {client, walletId} from "../state/session";
import {keepPrivate, readView, writeView} from "./list_address";

let requestCount = 0;

/** Each answer has all views of the user. */
async function requestNodeViews(path = "", body?: object): Promise<void> {
  const number = ++requestCount;
  const wallet = walletId.value;
  const {views} = await client.request(`/v1/own-views${path}`, {body});
  if (wallet === walletId.value && (body || number === requestCount)) nodeViews.value = views;
}

function writePrivateFilter({member, from, to, oneOf, isEmpty, isErased}: Filter): PrivateFilter[] {
  return Object.entries({ge: from, le: to, in: isErased ? [] : oneOf, empty: isEmpty})
    .filter(([, value]) => value !== undefined)
    .map(([op, value]) => ({member, op: op as PrivateFilter["op"], values: [value].flat()}));
}

function readPrivateFilter(member: string, all: PrivateFilter[]): Filter {
  const own = all.filter((one) => one.member === member);
  const find = (op: string): unknown[] | undefined => own.find((one) => one.op === op)?.values;
  if (own.some(({values}) => !values.length)) return {member, isErased: true};
  const isEmpty = find("empty")?.includes(true);
  return {member, from: find("ge")?.[0], to: find("le")?.[0], oneOf: find("in"), isEmpty};
}

export function readOwnView({query, filters = []}: OwnView, columns: Column[]): View {
  const view = readView(query, columns);
  const names = [...new Set(filters.map(({member}) => member))];
  return {
    ...view,
    filters: [...view.filters, ...names.map((name) => readPrivateFilter(name, filters))],
  };
}

/** The open list can have a copy of a value that the node has forgotten since. */
export function useForgetting(id: string, own?: OwnView): void {
  useMemo(() => own?.filters && setView(id, undefined), [JSON.stringify(own?.filters)]);
}

export async function deleteOwnView({id}: Pick<OwnView, "id">): Promise<void> {
  if (listOwnViews().some((one) => one.id === id && one.filters))
    await requestNodeViews("/remove", {id});
  setBrowserViews(listBrowserViews().filter((one) => one.id !== id));
}

/** Replaces the view with the same id, wherever it is kept. */
export async function storeOwnView(
  head: Omit<OwnView, "query">,
  view: View,
  columns: Column[],
): Promise<void> {
  const saved = {...head, query: writeView(view, columns)};
  const filters = keepPrivate(view.filters, columns).flatMap(writePrivateFilter);
  const isSame = ({id}: OwnView): boolean => id === head.id;
  if (filters.length > 0) {
    await requestNodeViews("", {...saved, filters});
    setBrowserViews(listBrowserViews().filter((one) => !isSame(one)));
  } else if (listBrowserViews().some(isSame)) {
    setBrowserViews(listBrowserViews().map((one) => (isSame(one) ? saved : one)));
  } else {
    await deleteOwnView(head);
    setBrowserViews([...listBrowserViews(), saved]);
  }
}

/** A column can have become private since this browser saved a filter of it. */
async function movePrivateViews(): Promise<void> {
  for (const own of listBrowserViews()) {
    const columns = withDerived(own.collection, listColumns(own.collection));
    const asSaved = columns.map((column) => ({...column, isPrivate: false}));
    const [view, lost] = followColumns(own.collection, readOwnView(own, asSaved), columns);
    const erased = lost.map(({member}) => ({
      member: columnOf(own.collection, member),
      isErased: true,
    }));
    const filters = [...view.filters, ...erased];
    if (keepPrivate(filters, columns).length > 0)
      await storeOwnView(own, {...view, filters}, columns);
  }
}

async function refreshViews(): Promise<void> {
  if (readableCollections.value) await requestNodeViews();
  await movePrivateViews();
}

/** It is a text, so that it changes only with its content. */
const followed = computed(
  () =>
    walletId.value &&
    status.value?.private?.is_current &&
    [":wallet", ...nodeViews.value.map(({collection}) => collection)].join(),
);

effect(() => {
  void [readableCollections.value, contracts.value];
  const topics = followed.value;
  // After a failure, the next event tries again.
  if (topics)
    return untracked(() => keepRunning(topics.split(","), () => refreshViews().catch(() => {})));
});
