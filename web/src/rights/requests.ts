// SPDX-License-Identifier: Apache-2.0
import type {RightsAcceptance, WalletRights} from "jotchain/api";
import {notify} from "../state/events";
import {type Query, useQuery} from "../state/query";
import {client} from "../state/session";

export const RIGHTS_TOPICS = [":rights", "wallets", "roles", "functions", "epochs"];

export const useRightsOf = (wallet: string): Query<WalletRights> =>
  useQuery(RIGHTS_TOPICS, (signal) => client.request("/v1/rights", {query: {wallet}, signal}), [
    wallet,
  ]);

export async function setAccepted(
  {contract, version}: RightsAcceptance,
  accepted: boolean,
): Promise<void> {
  await client.request("/v1/rights/acceptances", {body: {contract, version, accepted}});
  notify([":rights"]);
}
