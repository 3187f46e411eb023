// SPDX-License-Identifier: Apache-2.0
// The session on a person's own computer, which all tabs share.  session_machine.ts decides what
// happens to it, and stored_session.ts says what the browser keeps.
import {effect} from "@preact/signals";
import {watch} from "../state/events";
import {client, reopeners} from "../state/session";
import {loadPageStyles} from "../ui/styles";
import {showCover} from "./cover";
import {LockScreen} from "./lock_screen";
import {LockableWallet} from "./lockable_wallet";
import type {OpenedFile} from "./new_wallet";
import {canOpenAgain, findPasskey, openAgain, ownComputer} from "./own_files";
import {rememberFile} from "./preferences";
import {type Entrant, OWN_SESSION_KEY, type SignIn, notice, session} from "./session";
import type {Finding} from "./session_machine";
import {
  type Copy,
  clock,
  deleteSecret,
  hasExpired,
  keepSecret,
  makeCopy,
  openCopy,
  readStored,
  store,
} from "./stored_session";

const KEEP_INTERVAL_MS = 30_000;

/** Such a tab is for another wallet, also after a reload. */
export const isApart = (): boolean => OWN_SESSION_KEY in sessionStorage;

/** The part that one tab has in the session, from its sign-in to its end. */
class OwnSession {
  /** The copy whose secret this tab knows.  A locked tab knows none. */
  #known?: Copy;
  /** When this tab has last told the node of a use. */
  #keptMs = 0;
  /** The last ticket with which this tab has tried to open a copy. */
  #tried?: string;
  #hasEnded = false;
  readonly #subscriptions: (() => void)[] = [];

  /** Requires: `signer` has just signed in. */
  constructor(
    private readonly signer: LockableWallet,
    private readonly wallet: string,
    known: Copy,
  ) {
    this.#known = known;
    // A sign-off must not be confirmed by the secret.
    reopeners.set(signer, {
      get needsPassphrase() {
        return !findPasskey(wallet);
      },
      open: (passphrase) => openAgain(wallet, signer, passphrase),
    });
    session.share({
      check: () => this.#check(),
      noteUse: () => this.#noteUse(),
      lockTab: () => this.#lockTab(),
      lockAllTabs: () => this.#lockAllTabs(),
      openCopy: () => void this.#openCopy(),
      uncover: () => showCover(null),
      endTab: () => this.#end(),
      endAllTabs: () => this.#endAllTabs(),
    });
    this.#subscriptions.push(
      watch([":back"], () => void this.#keepSecret()),
      effect(() => void (canOpenAgain(wallet) || session.handle("fileRemoved"))),
    );
  }

  /** Lets the other tabs open this copy. */
  publish(made: Copy): Promise<void> {
    clock.noteUse();
    this.#known = made;
    store({key: this.signer.keyId, wallet: this.wallet, copy: made.copy, unlockedMs: Date.now()});
    return this.#keepSecret();
  }

  #find(): Finding | undefined {
    const stored = readStored();
    if (stored?.key !== this.signer.keyId) return "removed";
    if (!stored.copy) return "lockedElsewhere";
    if (hasExpired(stored)) return "expired";
    const isNew = stored.copy !== this.#known?.copy && stored.ticket !== this.#tried;
    return isNew ? "unlockedElsewhere" : undefined;
  }

  #check(): void {
    const finding = this.#find();
    if (finding) session.handle(finding);
  }

  #noteUse(): void {
    clock.noteUse();
    if (Math.abs(Date.now() - this.#keptMs) >= KEEP_INTERVAL_MS) void this.#keepSecret();
  }

  /** One tab asks at a time, so there is only one ticket.  After a failure, the next use tries again. */
  async #keepSecret(): Promise<void> {
    if (!this.#known) return;
    this.#keptMs = Date.now();
    try {
      if (!this.signer.token) await client.request("/v1/sessions"); // This logs in after a lock.
      await navigator.locks.request(
        OWN_SESSION_KEY,
        () => this.#known && keepSecret(this.#known, this.signer.token),
      );
    } catch {}
  }

  #lockAllTabs(): void {
    const {key, wallet, ticket} = readStored()!;
    store({key, wallet});
    this.signer.lock(client, deleteSecret(ticket, this.signer.token));
  }

  #lockTab(): void {
    this.#known = undefined;
    this.signer.lock(client);
    void loadPageStyles();
    showCover(
      <LockScreen
        name={client.login?.name ?? ""}
        hasPasskey={!!findPasskey(this.wallet)}
        unlock={(passphrase) => this.#unlock(passphrase)}
      />,
    );
  }

  async #unlock(passphrase: string): Promise<void> {
    const opened = await openAgain(this.wallet, this.signer, passphrase);
    const made = await makeCopy(opened);
    if (this.#hasEnded) return;
    this.signer.unlock(opened.wallet);
    session.handle("unlocked");
    await this.publish(made);
  }

  async #openCopy(): Promise<void> {
    const stored = readStored()!;
    this.#tried = stored.ticket;
    const opened = await openCopy(stored);
    if (!opened || this.#hasEnded) return;
    this.signer.unlock(opened[0]);
    [this.#known, this.#keptMs] = [opened[1], 0];
    session.handle("unlocked");
  }

  #endAllTabs(): void {
    const stored = readStored();
    if (stored?.key !== this.signer.keyId) return this.#end();
    localStorage.removeItem(OWN_SESSION_KEY);
    this.#end(deleteSecret(stored.ticket, this.signer.token));
  }

  #end(lastRequest?: Promise<void>): void {
    [this.#hasEnded, this.#known] = [true, undefined];
    for (const unsubscribe of this.#subscriptions) unsubscribe();
    showCover(null);
    this.signer.end(client, lastRequest);
  }
}

function makeOwnEntrant(wallet: LockableWallet, file: string, made: Copy): Entrant {
  async function enter(signIn: SignIn): Promise<boolean> {
    if (!(await signIn(wallet))) return false;
    void deleteSecret(readStored()?.ticket, wallet.token);
    sessionStorage.removeItem(OWN_SESSION_KEY);
    const {wallet: id, name} = client.login!;
    ownComputer.value = "yes";
    // The passphrase of a file could be guessed, so a passkey takes its place.
    if (!findPasskey(id)) rememberFile(file, name);
    void new OwnSession(wallet, id, made).publish(made);
    return true;
  }
  return {wallet, enter};
}

/** The result does not keep the passphrase, so it can wait for an admin. */
export async function makeEntrant(opened: OpenedFile, isOwn: boolean): Promise<Entrant> {
  const {wallet, file} = opened;
  if (isOwn) return makeOwnEntrant(new LockableWallet(wallet), file, await makeCopy(opened));
  if (!isApart()) ownComputer.value = "";
  return {wallet, enter: (signIn) => signIn(wallet)};
}

/** Signs out only this tab, so that it can open another wallet. */
export function setTabApart(): void {
  sessionStorage.setItem(OWN_SESSION_KEY, "");
  session.handle("setApart");
}

/** Call this before the first request, if a session is stored. */
export async function resumeOwnSession(): Promise<void> {
  const stored = readStored();
  // The page of the setup may have signed in.  A second sign-in would end that session.
  if (session.state !== "signedOut" || !stored?.copy || isApart() || !canOpenAgain(stored.wallet))
    return;
  if (hasExpired(stored)) {
    store({key: stored.key, wallet: stored.wallet});
    return void (notice.value = "idle");
  }
  const opened = await openCopy(stored);
  if (!opened) return;
  const signer = new LockableWallet(opened[0]);
  if (!(await client.signIn(signer).catch(() => false))) return;
  void new OwnSession(signer, stored.wallet, opened[1]);
  session.handle("used");
}
