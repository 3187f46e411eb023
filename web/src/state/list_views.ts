// SPDX-License-Identifier: Apache-2.0
// How the user has arranged each list.
import {signal} from "@preact/signals";
import {walletId} from "./session";

/** A condition for one member.  A range includes its ends. */
export type Filter = {
  member: string; from?: unknown; to?: unknown; oneOf?: unknown[]; refers?: string;
  isEmpty?: boolean;
  /** The node has forgotten the private value of a saved filter. */
  isErased?: boolean;
};
/** The records of a list, whatever their order.  `view` names one of the register, or is empty. */
export type Condition = {view: string; filters: Filter[]};
export const TOTAL_KINDS = ["sum", "mean", "min", "max", "count"] as const;
export type TotalKind = typeof TOTAL_KINDS[number];
export type View = {
  q: string; filters: Filter[]; sort: string; group: string; offset: number;
  /** Without this, the list has the columns that this browser remembers. */
  columns?: string[];
  /** The kinds that the user has chosen, by member.  Any other text means no total. */
  totals: Map<string, string>;
  /** `bar:` or `line:`, and the member whose totals it shows.  Without one, it counts records. */
  chart?: string;
};
export const FIRST_VIEW: View =
  {q: "", filters: [], sort: "", group: "", offset: 0, totals: new Map()};

/** The user finds each list as it was left.  A search can contain a name, so it is not stored. */
export const views = signal(new Map<string, View | undefined>());
walletId.subscribe(() => views.value = new Map());

/** Without a view, the list gets its usual one. */
export function setView(id: string, view: View | undefined) {
  views.value = new Map(views.value).set(id, view);
}

/** Makes the list of a collection show the result of this search. */
export const presetSearch = (collection: string, q: string) =>
  setView(collection, {...FIRST_VIEW, q});
