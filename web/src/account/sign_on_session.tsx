// SPDX-License-Identifier: Apache-2.0
// The session of single sign-on, which all tabs of a browser share.
//
// The browser's storage has the session, and the time of the last use in any tab.  A sign-out sets
// that time to 0, which ends the session in all tabs.  The entry stays, and makes each later
// sign-in fresh.  Otherwise the provider would sign the next person in as the previous one.
import {signal} from "@preact/signals";
import type {Client} from "jotchain/client";
import {SignedOutError, isTemporary} from "jotchain/errors";
import {SignOnPendingError, SignOnSigner, beginSignOn, finishSignOn} from "jotchain/sign_on";
import {sleep} from "jotchain/time";
import type {Login, SignOnAttempt, SignOnReturn} from "jotchain/types";
import {type VNode, render} from "preact";
import {hasUnsentChanges} from "../state/change_list";
import {waitUntil} from "../state/wait_until";
import {client, reopeners, walletId} from "../state/session";
import {chooseLanguage, t} from "../texts";
import "../texts/en/sign_on";
import {watchIdleTime} from "./idle";
import {createPreference} from "./preferences";
import {SIGN_ON_KEY, logOut, notice, returnAddress, signIn} from "./session";
import {SharedClock} from "./shared_clock";
import {ForeignReturnError, nameProvider, reasonOf, throwExplained} from "./sign_on_failures";
import {showInterruption} from "./sign_on_interruption";
import {WindowNote, handOver, logInInWindow, readState} from "./sign_on_window";

const clock = new SharedClock(`${SIGN_ON_KEY} used`);
const BLOCK_POLL_SECONDS = 0.5;
const POLL_SECONDS = 3;

/** The session, or "". */
export const storedSession = createPreference(SIGN_ON_KEY);
/** Why the last attempt to sign in has not succeeded. */
export const obstacle = signal<unknown>(undefined);

const waitsForBlock = (error: unknown): boolean =>
  error instanceof SignOnPendingError && error.waiting === "block";
const mayPass = (error: unknown): boolean =>
  error instanceof SignOnPendingError || isTemporary(error);
const pauseAfter = (error: unknown): Promise<void> =>
  sleep(waitsForBlock(error) ? BLOCK_POLL_SECONDS : POLL_SECONDS);
/** A provider does not say whether its session has expired or the account is disabled. */
const needsNewLogin = (error: unknown): boolean =>
  ["expired", "provider", "unknown"].includes(reasonOf(error, "session_ended"));

function forget(session: string): void {
  if (storedSession.value === session) storedSession.value = "";
}

/**
 * While the same person can still continue, a renewal does not fail but waits behind a dialog.  All
 * requests wait with it, so the page keeps its forms and its unsaved cells.
 */
class TabSigner extends SignOnSigner {
  #validUntilMs = 0;

  async logIn(own: Client): Promise<Login> {
    this.session = storedSession.value || this.session;
    try {
      const login = await super.logIn(own);
      this.#validUntilMs = Date.now() + 1000 * login.expires_in;
      showInterruption((obstacle.value = undefined));
      return login;
    } catch (error) {
      if (own.signer !== this) throw error;
      if (reasonOf(error, "session_ended")) forget(this.session);
      const hasWaited = own.login && (await this.#waitOut(error));
      if (own.signer !== this) throw error;
      if (hasWaited) return this.logIn(own);
      showInterruption(undefined);
      // Another tab has signed in as somebody else, and this one follows.
      if (error instanceof SignedOutError) setTimeout(connect);
      else if (!own.login || !isTemporary(error)) obstacle.value = error;
      throw error;
    }
  }

  /** Returns false if waiting cannot help, or if the last token still works. */
  async #waitOut(error: unknown): Promise<boolean> {
    if (needsNewLogin(error)) {
      showInterruption({error, signInAgain, leave});
      await waitUntil(() => storedSession.value || !walletId.value);
      return true;
    }
    const isLockedOut = reasonOf(error, "sign_on_unavailable") && Date.now() >= this.#validUntilMs;
    if (!isLockedOut && !(error instanceof SignOnPendingError)) return false;
    if (!waitsForBlock(error)) showInterruption({error, leave});
    await pauseAfter(error);
    return true;
  }

  logOut(own: Client): Promise<void> {
    storedSession.value = "";
    clock.stop();
    showInterruption((obstacle.value = undefined));
    return super.logOut(own);
  }
}

const ConfirmationPrompt = (): VNode => (
  <>
    <p class="after">{t.signOn.willAsk(nameProvider())}</p>
    <WindowNote />
  </>
);

function makeSigner(session: string): TabSigner {
  const signer = new TabSigner(session);
  const open = (): Promise<void> =>
    logInInWindow()
      .then((returned) => signer.confirm(returned))
      .catch(throwExplained);
  reopeners.set(signer, {needsPassphrase: false, open, Prompt: ConfirmationPrompt});
  return signer;
}

/** Ends the session in all tabs, also one that still waits for its wallet. */
export function leave(reason?: "idle"): void {
  if (client.signer instanceof TabSigner) return logOut(reason);
  new TabSigner(storedSession.value).logOut(client).catch(() => {});
  notice.value = reason;
}

/** A tab in which a wallet file is open has no part in the session. */
const isInSession = (): boolean =>
  client.signer ? client.signer instanceof TabSigner : !!storedSession.value;

function leaveIfIdle(): void {
  if (isInSession() && clock.remainingMs <= 0) leave(clock.lastUse ? "idle" : undefined);
}

function noteUse(): void {
  leaveIfIdle();
  if (isInSession()) clock.noteUse();
}

const isOnSignInPage = (): boolean => location.hash === "#sign-in";

function showSignInPage(): void {
  if (isOnSignInPage()) return;
  returnAddress.value = location.hash || "#home";
  location.replace("#sign-in");
}

/** Signs in with the stored session.  If that must wait, it goes on after this has returned. */
async function connect(): Promise<void> {
  if (!storedSession.value || client.signer) return;
  const signer = makeSigner(storedSession.value);
  try {
    await (isOnSignInPage() ? signIn(signer) : client.signIn(signer));
  } catch (error) {
    if (client.signer || !obstacle.value) return;
    showSignInPage();
    if (mayPass(error)) void pauseAfter(error).then(connect);
    else forget(signer.session);
  }
}

function storeSession(session: string): void {
  clock.noteUse();
  storedSession.value = session;
}

async function signInAgain(): Promise<void> {
  const {session, wallet} = await finishSignOn(client, await logInInWindow());
  if (!wallet || wallet === walletId.value) return storeSession(session);
  await new SignOnSigner(session).logOut(client);
  throw new Error(t.signOn.refused.other_account());
}

async function finish(returned: SignOnReturn): Promise<void> {
  // The provider now knows somebody, even if the node refuses that account.
  if (clock.lastUse === undefined) clock.stop();
  storeSession((await finishSignOn(client, returned)).session);
}

/** Leaves the page for the provider, unless this tab has changes that it must still send. */
export async function signOn(): Promise<void> {
  obstacle.value = notice.value = undefined;
  if (hasUnsentChanges.value) return finish(await logInInWindow()).then(connect);
  const attempt = await beginSignOn(client, {fresh: clock.lastUse !== undefined});
  sessionStorage.setItem(SIGN_ON_KEY, JSON.stringify({attempt, page: returnAddress.value}));
  location.assign(attempt.url);
}

/** This window shows only a sentence, and never starts the application. */
async function showOnly(sentence: () => string): Promise<never> {
  await chooseLanguage();
  render(
    <main>
      <p class="welcome" role="alert">
        {sentence()}
      </p>
    </main>,
    document.getElementById("app")!,
  );
  return new Promise(() => {});
}

async function acceptReturn(query: string): Promise<void> {
  const state = readState(query);
  // `jotchain sign-on test` redeems the code itself.
  if (state.startsWith("test.")) await showOnly(() => t.signOn.copyAddress);
  history.replaceState(null, "", location.pathname);
  const begun: {attempt: SignOnAttempt; page: string} | null = JSON.parse(
    sessionStorage.getItem(SIGN_ON_KEY) ?? "null",
  );
  const isOwn = begun?.attempt.state === state;
  if (!isOwn && (await handOver(query))) await showOnly(() => t.signOn.closeWindow);
  showSignInPage();
  if (!isOwn) throw new ForeignReturnError();
  sessionStorage.removeItem(SIGN_ON_KEY);
  returnAddress.value = `#${begun.page.slice(1)}`; // Only an address within this page results.
  await finish({attempt: begun.attempt, query});
}

/** Call this before the first request, if a session is stored or the provider has returned. */
export async function startSignOn(): Promise<void> {
  leaveIfIdle();
  if (notice.value) showSignInPage();
  if (readState(location.search))
    await acceptReturn(location.search).catch((error: unknown) => (obstacle.value = error));
  noteUse();
  await connect();
}

watchIdleTime(leaveIfIdle, noteUse);
addEventListener("storage", ({key}) => {
  leaveIfIdle();
  if (key === SIGN_ON_KEY) void connect();
});
