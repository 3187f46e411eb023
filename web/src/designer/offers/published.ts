// SPDX-License-Identifier: Apache-2.0
// The views and forms that a register declares for anybody, and whether this node shows them.
import type * as Api from "jotchain/api";
import {notify} from "../../state/events";
import {type Query, useQuery} from "../../state/query";
import {linkTo} from "../../state/router";
import {client} from "../../state/session";

export type PublishedView = Api.PublishedView;
export type PublishedViews = Required<Api.PublishedViews>;

export const listOffers = (all?: PublishedViews): PublishedView[] =>
  all ? [...all.views, ...all.forms] : [];

export const readPublished = (signal?: AbortSignal): Promise<PublishedViews> =>
  client.request("/v1/published", {signal});

export const usePublished = (): Query<PublishedViews> =>
  useQuery([":published", "wallets", "roles", "functions", "epochs"], readPublished);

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
