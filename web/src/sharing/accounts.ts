// SPDX-License-Identifier: Apache-2.0
// The service accounts of this node.  Only the answer that makes an API key contains it.
import type {ApiKey, ServiceAccount, ServiceAccounts} from "jotchain/api";
import {apiPath} from "jotchain/transport";
import type {Action, With} from "jotchain/types";
import {save} from "../state/changes";
import {notify} from "../state/events";
import {type Query, useQuery} from "../state/query";
import {client} from "../state/session";
import {t} from "../texts";
import "../texts/en/sharing";

export type Account = ServiceAccount;
export type AccountWithKey = With<Account, "key" | "key_id">;
export type Accounts = ServiceAccounts;

export const ACCOUNTS_TOPIC = ":accounts";

export const useAccounts = (): Query<Accounts> =>
  useQuery([ACCOUNTS_TOPIC, "wallets", "roles", "functions"], (signal) =>
    client.request("/v1/service-accounts", {signal}),
  );

export const needsConfirmation = ({keys}: Account): boolean =>
  keys.some(({state}) => state === "unconfirmed");

const post = <T>(path: string[], body: object = {}): Promise<T> =>
  client
    .request(apiPath("service-accounts", ...path), {body})
    .finally(() => notify([ACCOUNTS_TOPIC]));

async function saveAndWait(actions: Action[], title: string): Promise<void> {
  if (actions.length === 0) return;
  const change = await save(actions, {title, link: "#service-accounts"});
  if (!(await change.waitUntilSaved())) throw new Error(change.note.value);
}

export const admitAccount = ({name, actions = []}: Account): Promise<void> =>
  saveAndWait(actions, `${t.accounts.add}: ${name}`);

export async function removeAccount({wallet, name}: Account): Promise<void> {
  const {actions} = await post<{actions: Action[]}>([wallet, "remove"]);
  await saveAndWait(actions, `${t.accounts.remove}: ${name}`);
}

/** Returns when the key works.  An account that the network refuses does not keep its name. */
export async function createAccount(
  name: string,
  roles: string[],
  expires?: number,
): Promise<AccountWithKey> {
  const account = await post<AccountWithKey>([], {name, roles, expires});
  try {
    await admitAccount(account);
  } catch (error) {
    await removeAccount(account);
    throw error;
  }
  return {...account, roles};
}

export const addKey = ({wallet}: Account, expires?: number): Promise<AccountWithKey> =>
  post([wallet, "keys"], {expires});

export const revokeKey = ({wallet}: Account, {id}: ApiKey): Promise<Account> =>
  post([wallet, "keys", id, "revoke"]);

export const confirmKeys = ({wallet}: Account): Promise<Account> => post([wallet, "confirm"]);
