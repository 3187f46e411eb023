// SPDX-License-Identifier: Apache-2.0
import {notify} from "../state/events";
import {type Query, useQuery} from "../state/query";
import {client} from "../state/session";

export type Acceptance = {contract: string; version: number; accepted: boolean; by?: string};
export type TableAnswer = Partial<
  Record<"create" | "update" | "delete" | "erase" | "steps", unknown[]>
> & {read: {access: "all" | "part" | "none"; rules?: unknown[]; why?: string}};
export type RightsAnswer = {
  wallet: string;
  collections: Record<string, TableAnswer | undefined>;
  acceptances: Acceptance[];
  may_accept: boolean;
};

export const RIGHTS_TOPICS = [":rights", "wallets", "roles", "functions", "epochs"];

export const useRightsOf = (wallet: string): Query<RightsAnswer> =>
  useQuery(RIGHTS_TOPICS, (signal) => client.request("/v1/rights", {query: {wallet}, signal}), [
    wallet,
  ]);

export async function setAccepted(
  {contract, version}: Acceptance,
  accepted: boolean,
): Promise<void> {
  await client.request("/v1/rights/acceptances", {body: {contract, version, accepted}});
  notify([":rights"]);
}
