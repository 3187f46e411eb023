// SPDX-License-Identifier: Apache-2.0
// The views that the user has saved.  The node keeps those with a filter of a private column, so
// that an erasure reaches them.  This browser keeps the others.
import {signal} from "@preact/signals";
import type * as Api from "jotchain/api";
import {t} from "../texts";
import {itemsOf, memberOf, textOf} from "./descriptions";
import {network} from "./network";
import {walletId} from "./session";

export type PrivateFilter = Api.OwnFilter;

/** `base` names a view of the contract, or is empty.  `query` is that of an address. */
export type OwnView = Omit<Api.OwnView, "filters"> & {
  /** Only the views on the node have this. */
  filters?: PrivateFilter[];
};

const changeCount = signal(0);
addEventListener("storage", () => ++changeCount.value);
const storageKey = (): string => `views ${network.value.id} ${walletId.value ?? ""}`;

export function listBrowserViews(): OwnView[] {
  void changeCount.value;
  try {
    return itemsOf(JSON.parse(localStorage.getItem(storageKey()) ?? "[]")).map(
      (view) =>
        Object.fromEntries(
          ["id", "collection", "name", "base", "query"].map((part) => [
            part,
            textOf(memberOf(view, part)),
          ]),
        ) as Omit<OwnView, "filters">,
    );
  } catch {
    return [];
  }
}

export function setBrowserViews(views: OwnView[]): void {
  localStorage.setItem(storageKey(), JSON.stringify(views));
  ++changeCount.value;
}

/** table/private_views.ts keeps this current. */
export const nodeViews = signal<OwnView[]>([]);
walletId.subscribe(() => (nodeViews.value = []));

export const listOwnViews = (): OwnView[] => [
  ...listBrowserViews(),
  ...nodeViews.value.map((view) => ({...view, name: view.name || t.private.erasedView})),
];

export const addressOfOwnView = ({
  collection,
  id,
}: Pick<OwnView, "collection" | "id">): string[] => ["views", collection, "", id];

export const listOwnLinks = (collection: string): {label: string; icon: string; to: string[]}[] =>
  listOwnViews()
    .filter((view) => view.collection === collection)
    .map((view) => ({label: view.name, icon: "filter", to: addressOfOwnView(view)}));
