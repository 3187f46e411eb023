// SPDX-License-Identifier: Apache-2.0
// The session on a person's own computer, which all tabs share.
//
// The browser's storage has a copy of the wallet file that a random secret locks, and a ticket.  The
// node keeps the secret, and gives it for the ticket until the idle time is over.  So neither has
// the key alone.  A CryptoKey is never stored, because browsers write it to the disk.
import {effect} from "@preact/signals";
import {type Wallet, copyWalletFile, openWallet} from "jotchain";
import {randomBytes, toBase64url} from "jotchain/encoding";
import {hasStatus} from "jotchain/errors";
import {watch} from "../state/events";
import {client, reopeners, walletId} from "../state/session";
import {loadPageStyles} from "../ui/styles";
import {showCover} from "./cover";
import {watchIdleTime} from "./idle";
import {LockScreen} from "./lock_screen";
import {LockableWallet} from "./lockable_wallet";
import type {OpenedFile} from "./new_wallet";
import {canOpenAgain, findPasskey, openAgain, ownComputer} from "./own_files";
import {rememberFile} from "./preferences";
import {OWN_SESSION_KEY, notice, signOut} from "./session";
import {SharedClock} from "./shared_clock";

const UNLOCKED_MS_MAX = 12 * 3_600_000; // as at the node
const KEEP_INTERVAL_MS = 30_000;

/** While the session is locked, nothing is stored but its owner. */
type Stored = {key: string; wallet: string; copy?: string; ticket?: string; unlockedMs?: number};
type Copy = {copy: string; secret: string};

const clock = new SharedClock(`${OWN_SESSION_KEY} used`);
/** It is undefined if this tab has no part in the session. */
let signer: LockableWallet | undefined;
/** The copy whose secret this tab knows, and when the tab has last told the node of a use. */
let known: (Copy & {keptMs: number}) | undefined;

function readStored(): Stored | undefined {
  try {
    return JSON.parse(localStorage.getItem(OWN_SESSION_KEY)!) ?? undefined;
  } catch {
    return undefined; // The wallet file still opens.
  }
}
const store = (stored: Stored): void =>
  localStorage.setItem(OWN_SESSION_KEY, JSON.stringify(stored));

/** Such a tab is for another wallet, also after a reload. */
export const isApart = (): boolean => OWN_SESSION_KEY in sessionStorage;

/** The node forgets the secret in time anyway. */
async function deleteSecret(ticket: string | undefined, token = signer?.token): Promise<void> {
  if (ticket && token)
    await client.transport
      .request("/v1/login/keep", {body: {ticket, seconds: 0}, token, retrySeconds: 0})
      .catch(() => {});
}

/** Prolongs the secret up to the end of the idle time.  After a restart of the node, it deposits it again. */
async function keepSecret(): Promise<void> {
  const [stored, own, token] = [readStored(), known, signer?.token];
  const seconds = Math.floor(clock.remainingMs / 1000);
  if (!own || stored?.copy !== own.copy || seconds <= 0) return;
  const keep = (body: object): Promise<{ticket: string}> =>
    client.transport.request("/v1/login/keep", {body: {...body, seconds}, token});
  const isKept =
    stored.ticket &&
    (await keep({ticket: stored.ticket}).catch((error: unknown) =>
      hasStatus(error, 404) ? false : Promise.reject(error),
    ));
  if (isKept) return;
  const {ticket} = await keep({secret: own.secret});
  if (readStored()?.copy === own.copy) store({...stored, ticket});
  else await deleteSecret(ticket, token);
}

/** One tab asks at a time, so there is only one ticket.  After a failure, the next use tries again. */
async function keepSecretInTurn(): Promise<void> {
  if (!known) return;
  known.keptMs = Date.now();
  try {
    if (!signer?.token) await client.request("/v1/sessions"); // This logs in after a lock.
    await navigator.locks.request(OWN_SESSION_KEY, keepSecret);
  } catch {}
}

async function makeCopy({file, passphrase}: OpenedFile): Promise<Copy> {
  const secret = toBase64url(randomBytes(32));
  return {secret, copy: await copyWalletFile(file, passphrase, secret)};
}

function share(made: Copy, wallet: string): Promise<void> {
  clock.noteUse();
  known = {...made, keptMs: 0};
  store({key: signer!.keyId, wallet, copy: made.copy, unlockedMs: Date.now()});
  return keepSecretInTurn();
}

async function unlock(wallet: string, passphrase: string): Promise<void> {
  const locked = signer!;
  const opened = await openAgain(wallet, locked, passphrase);
  const made = await makeCopy(opened);
  if (signer !== locked) return;
  locked.unlock(opened.wallet);
  showCover(null);
  await share(made, wallet);
}

function lockTab({wallet, ticket}: Stored): void {
  if (!signer || signer.isLocked) return;
  known = undefined;
  signer.lock(client, deleteSecret(ticket));
  void loadPageStyles();
  showCover(
    <LockScreen
      name={client.login?.name ?? ""}
      hasPasskey={!!findPasskey(wallet)}
      unlock={(passphrase) => unlock(wallet, passphrase)}
    />,
  );
}

/** Returns whether the session is locked. */
function lockIfIdle(): boolean {
  const stored = readStored();
  if (!stored) return true;
  const isOld = Math.abs(Date.now() - (stored.unlockedMs ?? 0)) >= UNLOCKED_MS_MAX;
  if (stored.copy && clock.remainingMs > 0 && !isOld) return false;
  if (stored.copy) store({key: stored.key, wallet: stored.wallet});
  lockTab(stored);
  return true;
}

function noteUse(): void {
  if (!signer || lockIfIdle() || !known) return;
  clock.noteUse();
  if (Math.abs(Date.now() - known.keptMs) >= KEEP_INTERVAL_MS) void keepSecretInTurn();
}

/** Ends the session in this tab, and unless that is apart, in all others too. */
function end(): void {
  const [ended, stored] = [signer, readStored()];
  if (!ended) return;
  signer = known = undefined;
  showCover(null);
  if (stored?.key !== ended.keyId || isApart()) return ended.end(client);
  localStorage.removeItem(OWN_SESSION_KEY);
  ended.end(client, deleteSecret(stored.ticket, ended.token));
}

function adopt(made: LockableWallet, wallet: string): void {
  signer = made;
  // A sign-off must not be confirmed by the secret.
  reopeners.set(made, {
    get needsPassphrase() {
      return !findPasskey(wallet);
    },
    open: (passphrase) => openAgain(wallet, made, passphrase),
  });
}

/** Signs in with `signIn`, which returns whether the network knows the wallet. */
export async function signInForAllTabs(
  opened: OpenedFile,
  signIn: (wallet: Wallet) => Promise<boolean>,
): Promise<boolean> {
  const [made, wallet] = [await makeCopy(opened), new LockableWallet(opened.wallet)];
  if (!(await signIn(wallet))) return false;
  void deleteSecret(readStored()?.ticket, wallet.token);
  sessionStorage.removeItem(OWN_SESSION_KEY);
  const {wallet: id, name} = client.login!;
  ownComputer.value = "yes";
  // The passphrase of a file could be guessed, so a passkey takes its place.
  if (!findPasskey(id)) rememberFile(opened.file, name);
  adopt(wallet, id);
  void share(made, id);
  return true;
}

/** Signs out only this tab, so that it can open another wallet. */
export function setTabApart(): void {
  sessionStorage.setItem(OWN_SESSION_KEY, "");
  signOut();
}

/** Returns nothing if the node has forgotten the secret. */
async function openCopy({copy, ticket}: Stored): Promise<Wallet | undefined> {
  if (!copy || !ticket) return undefined;
  try {
    const {secret} = await client.transport.request("/v1/login/resume", {body: {ticket}});
    const wallet = await openWallet(copy, secret);
    if (readStored()?.copy !== copy) return undefined;
    known = {copy, secret, keptMs: 0};
    return wallet;
  } catch {
    return undefined;
  }
}

/** Follows another tab that has signed out, locked or unlocked. */
async function followOtherTab(): Promise<void> {
  const [own, stored] = [signer, readStored()];
  if (!own) return;
  if (stored?.key !== own.keyId) return signOut();
  if (lockIfIdle() || stored.copy === known?.copy) return;
  const wallet = await openCopy(stored);
  if (!wallet || signer !== own) return;
  own.unlock(wallet);
  showCover(null);
}

/** Call this before the first request, if a session is stored. */
export async function resumeOwnSession(): Promise<void> {
  const stored = readStored();
  if (signer) return; // The page of the setup has signed in.  A second sign-in would end the session.
  if (!stored || isApart() || !canOpenAgain(stored.wallet)) return;
  if (lockIfIdle()) return void (notice.value = stored.copy ? "idle" : undefined);
  const wallet = await openCopy(stored);
  if (!wallet) return;
  const resumed = new LockableWallet(wallet);
  if (!(await client.signIn(resumed).catch(() => false))) return void (known = undefined);
  adopt(resumed, stored.wallet);
  noteUse();
}

watchIdleTime(() => signer && lockIfIdle(), noteUse);
addEventListener(
  "storage",
  ({key}) => (key ?? OWN_SESSION_KEY) === OWN_SESSION_KEY && void followOtherTab(),
);
// She has signed out, or the node has revoked the token, the wallet or its key.
walletId.subscribe((wallet) => wallet || end());
watch([":back"], keepSecretInTurn);
// She has removed her file or her passkey from this browser.
effect(() => {
  const wallet = walletId.value;
  if (!canOpenAgain(wallet ?? "") && wallet && signer) signOut();
});
