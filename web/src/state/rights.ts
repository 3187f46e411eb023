// SPDX-License-Identifier: Apache-2.0
// What the user may read and change in each table.  The node works it out from the contracts.
import {computed, signal} from "@preact/signals";
import type {ReadingRule, WalletRights} from "jotchain/api";
import {client, walletId} from "./session";

type Answer = Partial<Pick<WalletRights, "wallet" | "collections">>;

/** A text, so that it changes only with its content. */
const answer = signal("{}");

export const rights = computed(() => {
  const {wallet, collections = {}}: Answer = JSON.parse(answer.value);
  return new Map(wallet === walletId.value ? Object.entries(collections) : []);
});

/** After a failure, the last answer stays until the next event. */
export async function loadRights(): Promise<void> {
  const loaded: Answer | undefined =
    walletId.peek() && (await client.request("/v1/rights").catch(() => undefined));
  if (loaded)
    answer.value = JSON.stringify({wallet: loaded.wallet, collections: loaded.collections});
}

/** Is empty unless the user reads only a part of the private values. */
export const listReadRules = (collection: string): ReadingRule[] =>
  rights.value.get(collection)?.read.rules ?? [];

export const readsSomeRows = (collection: string): boolean =>
  listReadRules(collection).length > 0 &&
  listReadRules(collection).every(({where}) => where.length > 0);

/** `COLLECTION/VIEW` for each view that needs a concealed column.  registers/concealed.ts sets it. */
export const concealedViews = signal<string[]>([]);
