// SPDX-License-Identifier: Apache-2.0
import type {SiteList} from "jotchain/api";
import {useQuery} from "./query";
import {client, walletId} from "./session";

/** Follows the table of sites while it is wanted.  Visitors get none. */
export function useSites(isWanted: boolean): SiteList | undefined {
  const mayAsk = isWanted && !!walletId.value;
  const load = async (signal: AbortSignal): Promise<SiteList | undefined> =>
    mayAsk ? client.request("/v1/sites", {signal}) : undefined;
  return useQuery([":status"], load, [mayAsk]).data;
}
