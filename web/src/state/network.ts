// SPDX-License-Identifier: Apache-2.0
// What all pages need to know about the network.  These signals follow the events of the node.
import {type Signal, computed, effect, signal} from "@preact/signals";
import {NetworkError} from "jotchain/errors";
import type {Attention, LedgerFunction} from "jotchain/types";
import {type Topic, keepRunning, markOffline, notify, offlineSince} from "./events";
import {client, walletId} from "./session";

export type Member = {id: string; name: string; roles: string[]; revoked?: number};
type Network = {
  id: string; name: string; magnet: string; params: Record<string, number>;
  contract_notices: string[]; protocol_version: number;
};
type Status = {
  advice: string[]; connected_nodes: number;
  head: string; height: number; finality: {final: {height: number}}; leader?: object;
  private?: {
    is_current: boolean; reads: string[]; values: number; only_here: number; missing: number;
    cleared: number;
  };
};

// No page is shown before `loadNetwork` has set these.
export const network = signal<Network>(undefined!);
export const status = signal<Status>(undefined!);
export const functions = signal<LedgerFunction[]>([]);
export const members = signal(new Map<string, Member>());
export const attention = signal<Attention>(
  {height: 0, waiting: [], refused: [], changes: [], join_requests: []});

export const finalHeight = computed(() => status.value.finality.final.height);
export const me = computed(() => members.value.get(walletId.value ?? ""));
export const admins = computed(() => [...members.value.values()]
  .filter(({roles, revoked}) => roles.includes("admin") && !revoked));
/** The collections that the functions of contracts use. */
export const collections = computed(() =>
  [...new Set(functions.value.flatMap((one) => one.collections))].sort());

export const nameOf = (wallet: string) => members.value.get(wallet)?.name ?? wallet;
export const hasRole = (role: string) => me.value?.roles.includes(role) ?? false;
export const findFunction = (name: string) => functions.value.find((one) => one.name === name);
/** Programs call these functions as a part of other work. */
export const isInternal = (name: string) =>
  name === "continue_certificate" || name === "record_publication";

export function mayCall(name: string) {
  const roles = me.value && findFunction(name)?.roles;
  return !!roles && (roles.length === 0 || roles.some(hasRole));
}

/** A text, so that it changes only with its content. */
export const readableCollections = computed(() => {
  const values = status.value.private;
  return values?.is_current ? values.reads.filter((name) => hasRole(`reads_${name}`)).join() : "";
});
/** Whether both the user and the node may read the private values of a collection. */
export const mayRead = (collection: string) =>
  readableCollections.value.split(",").includes(collection);

const RETRY_MS = 3000;
const DELETION_MS = 15_000;

/** The promise is fulfilled with the first value. */
function follow<T>(target: Signal<T>, topics: Topic[], load: () => Promise<T>) {
  return new Promise<void>((resolve) => keepRunning(topics, async () => {
    try {
      target.value = await load();
      resolve();
    } catch (error) {
      if (error instanceof NetworkError) markOffline();
    }
  }));
}

async function loadStatus() {
  const loaded: Status = await client.transport.request("/v1/status");
  const wasOffline = offlineSince.peek();
  offlineSince.value = undefined;
  const [before, now] = [status.peek()?.private, loaded.private];
  // If one of these counts falls, private values have arrived or were deleted.
  const hasFallen = before && now &&
    (["missing", "cleared", "values"] as const).some((count) => now[count] < before[count]);
  if (wasOffline || hasFallen) notify();
  if (before?.only_here !== now?.only_here) notify([":transaction"]);
  return loaded;
}

async function loadMembers() {
  const records: Record<string, Member> = await client.request("/v1/state/wallets");
  return new Map(Object.entries(records).map(([id, record]) => [id, {...record, id}]));
}

export function loadNetwork() {
  // No event says that private values have arrived, or were copied or deleted, or have lost a copy.
  setInterval(() => {
    const values = status.value?.private;
    const isUnsettled = values && (!values.is_current || values.missing || values.only_here);
    if (offlineSince.value || (walletId.value && isUnsettled)) notify([":status"]);
  }, RETRY_MS);
  setInterval(() => {
    if (walletId.value && status.value?.private && !document.hidden) notify([":status"]);
  }, DELETION_MS);
  follow(attention, [":attention", ":transaction", "wallets", "changes"], () => client.attention());
  effect(() => void (walletId.value && queueMicrotask(notify)));
  return Promise.all([
    follow(network, ["params", "functions"], () => client.request("/v1/network")),
    follow(status, [":status", ":block", ":final"], loadStatus),
    follow(functions, ["functions"], () => client.functions()),
    follow(members, ["wallets"], loadMembers),
  ]);
}
