// SPDX-License-Identifier: Apache-2.0
// The views and forms that a register declares for anybody, and whether this node shows them.
import {notify} from "../state/events";
import {type Query, useQuery} from "../state/query";
import {linkTo} from "../state/router";
import {client} from "../state/session";

export type PublishedView = {
  collection: string;
  view: string;
  version: number;
  columns: string[];
  path: string;
  /** An outdated view was on for an earlier version of its register, or before a restore. */
  state: "on" | "off" | "outdated";
  by?: string;
  obstacle?: string;
};
export type PublishedViews = {
  may_switch: boolean;
  views: PublishedView[];
  forms: PublishedView[];
  /** By table: the columns for which a form can ask. */
  askable: Record<string, string[] | undefined>;
};

export const listOffers = (all?: PublishedViews): PublishedView[] =>
  all ? [...all.views, ...all.forms] : [];

export const usePublished = (): Query<PublishedViews> =>
  useQuery([":published", "wallets", "roles", "functions", "epochs"], (signal) =>
    client.request("/v1/published", {signal}),
  );

/** Visitors are told that such a view is not available. */
export const isUnavailable = ({state, obstacle}: PublishedView): boolean =>
  state === "on" && obstacle !== undefined;

export const linkToPreview = (collection: string, view: string): string =>
  linkTo("published", collection, view);

/** The node refuses a version other than the present one. */
export const switchView = (
  {collection, view, version}: PublishedView,
  on: boolean,
): Promise<unknown> =>
  client
    .request("/v1/published", {body: {collection, view, version, on}})
    .finally(() => notify([":published"]));
