// SPDX-License-Identifier: Apache-2.0
// The views that the user has saved in this browser.
import {signal} from "@preact/signals";
import {itemsOf, memberOf, textOf} from "./descriptions";
import {network} from "./network";
import {walletId} from "./session";

/** `base` names a view of the contract, or is empty.  `query` is that of an address. */
export type OwnView = {id: string; collection: string; name: string; base: string; query: string};

const changeCount = signal(0);
addEventListener("storage", () => ++changeCount.value);
const storageKey = (): string => `views ${network.value.id} ${walletId.value ?? ""}`;

export function listOwnViews(): OwnView[] {
  void changeCount.value;
  try {
    return itemsOf(JSON.parse(localStorage.getItem(storageKey()) ?? "[]")).map(
      (view) =>
        Object.fromEntries(
          ["id", "collection", "name", "base", "query"].map((part) => [
            part,
            textOf(memberOf(view, part)),
          ]),
        ) as OwnView,
    );
  } catch {
    return [];
  }
}

export function setOwnViews(views: OwnView[]): void {
  localStorage.setItem(storageKey(), JSON.stringify(views));
  ++changeCount.value;
}

export const addressOfOwnView = ({collection, id}: OwnView): string[] => [
  "views",
  collection,
  "",
  id,
];

export const listOwnLinks = (collection: string): {label: string; icon: string; to: string[]}[] =>
  listOwnViews()
    .filter((view) => view.collection === collection)
    .map((view) => ({label: view.name, icon: "filter", to: addressOfOwnView(view)}));
