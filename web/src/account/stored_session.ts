// SPDX-License-Identifier: Apache-2.0
// What the browser keeps of the session on a person's own computer.
//
// Its storage has a copy of the wallet file that a random secret locks, and a ticket.  The node
// keeps the secret, and gives it for the ticket until the idle time is over.  So neither has the key
// alone.  A CryptoKey is never stored, because browsers write it to the disk.
import {type Wallet, copyWalletFile, openWallet} from "jotchain";
import {randomBytes, toBase64url} from "jotchain/encoding";
import {hasStatus} from "jotchain/errors";
import {client} from "../state/session";
import type {OpenedFile} from "./new_wallet";
import {OWN_SESSION_KEY} from "./session";
import {SharedClock} from "./shared_clock";

const UNLOCKED_MS_MAX = 12 * 3_600_000; // as at the node

/** While the session is locked, nothing is stored but its owner. */
export type Stored = {
  key: string;
  wallet: string;
  copy?: string;
  ticket?: string;
  unlockedMs?: number;
};
export type Copy = {copy: string; secret: string};

export const clock = new SharedClock(`${OWN_SESSION_KEY} used`);

export function readStored(): Stored | undefined {
  try {
    return JSON.parse(localStorage.getItem(OWN_SESSION_KEY)!) ?? undefined;
  } catch {
    return undefined; // The wallet file still opens.
  }
}

export const store = (stored: Stored): void =>
  localStorage.setItem(OWN_SESSION_KEY, JSON.stringify(stored));

export const hasExpired = ({unlockedMs = 0}: Stored): boolean =>
  clock.remainingMs <= 0 || Math.abs(Date.now() - unlockedMs) >= UNLOCKED_MS_MAX;

export async function makeCopy({file, passphrase}: OpenedFile): Promise<Copy> {
  const secret = toBase64url(randomBytes(32));
  return {secret, copy: await copyWalletFile(file, passphrase, secret)};
}

/** Returns nothing if the node has forgotten the secret. */
export async function openCopy({copy, ticket}: Stored): Promise<[Wallet, Copy] | undefined> {
  if (!copy || !ticket) return undefined;
  try {
    const {secret} = await client.transport.request("/v1/login/resume", {body: {ticket}});
    const wallet = await openWallet(copy, secret);
    return readStored()?.copy === copy ? [wallet, {copy, secret}] : undefined;
  } catch {
    return undefined;
  }
}

/** The node forgets the secret in time anyway. */
export async function deleteSecret(ticket?: string, token?: string): Promise<void> {
  if (ticket && token)
    await client.transport
      .request("/v1/login/keep", {body: {ticket, seconds: 0}, token, retrySeconds: 0})
      .catch(() => {});
}

/** Prolongs the secret up to the end of the idle time.  After a restart of the node, it deposits it again. */
export async function keepSecret({copy, secret}: Copy, token?: string): Promise<void> {
  const stored = readStored();
  const seconds = Math.floor(clock.remainingMs / 1000);
  if (stored?.copy !== copy || seconds <= 0) return;
  const keep = (body: object): Promise<{ticket: string}> =>
    client.transport.request("/v1/login/keep", {body: {...body, seconds}, token});
  const isKept =
    stored.ticket &&
    (await keep({ticket: stored.ticket}).catch((error: unknown) =>
      hasStatus(error, 404) ? false : Promise.reject(error),
    ));
  if (isKept) return;
  const {ticket} = await keep({secret});
  if (readStored()?.copy === copy) store({...stored, ticket});
  else await deleteSecret(ticket, token);
}
