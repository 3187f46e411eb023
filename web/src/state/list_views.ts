// SPDX-License-Identifier: Apache-2.0
// The search, filter, order and page that the user has chosen for each list.
import {signal} from "@preact/signals";
import {walletId} from "./session";

/** A condition for one member.  A range includes its ends. */
export type Filter = {
  member: string; from?: unknown; to?: unknown; oneOf?: unknown[]; refers?: string;
  isEmpty?: boolean;
};
export type View = {q: string; filters: Filter[]; sort: string; offset: number};
export const FIRST_VIEW: View = {q: "", filters: [], sort: "", offset: 0};

/** The user finds each list as it was left.  A search can contain a name, so it is not stored. */
export const views = signal(new Map<string, View>());
walletId.subscribe(() => views.value = new Map());

export function setView(collection: string, view: View) {
  views.value = new Map(views.value).set(collection, view);
}

/** Makes the list of a collection show the result of this search. */
export const presetSearch = (collection: string, q: string) =>
  setView(collection, {...FIRST_VIEW, q});
