// SPDX-License-Identifier: Apache-2.0
// Begins and ends sessions.  A key is only in the memory of this tab, so a reload forgets it.
// own_session.tsx and sign_on_session.tsx have the sessions that all tabs share.
import {signal} from "@preact/signals";
import {ApiError} from "jotchain/errors";
import type {Wallet} from "jotchain/wallet";
import type {Signer} from "jotchain/types";
import {linkTo, route} from "../state/router";
import {client, nodeAddress, terminalToken, walletId} from "../state/session";
import {watchIdleTime} from "./idle";

/** Why the sign-in page is shown. */
export const notice = signal<"idle" | "ended" | "linkUsed" | "signOutFirst" | undefined>(undefined);
/** An open wallet whose key the network does not know yet. */
export const applicant = signal<Wallet | undefined>(undefined);

/** The name under which the browser keeps a session of single sign-on. */
export const SIGN_ON_KEY = `sign-on ${nodeAddress}`;
/** The same for a session on a person's own computer. */
export const OWN_SESSION_KEY = `own ${nodeAddress}`;
/** The page that follows a sign-in. */
export const returnAddress = signal("#home");
/** The link of an organisation or a record that was opened.  A sign-in leads back to it. */
let invitationAddress: string | undefined;

export const linkToJoin = () => invitationAddress ?? "#welcome/join";

export async function signIn(signer: Signer) {
  await client.signIn(signer);
  const wasApplicant = signer === applicant.value;
  notice.value = applicant.value = undefined;
  location.replace((!wasApplicant && invitationAddress) || returnAddress.peek());
}

/** Returns false if the wallet is not admitted, or is revoked.  A closed network says no more. */
export const trySignIn = (signer: Signer) => signIn(signer).then(() => true, (error) =>
  error instanceof ApiError && error.code === "unknown_wallet" ? false : Promise.reject(error));

export function signOut(reason?: "idle") {
  client.signOut().catch(() => {});  // The token expires if the node cannot revoke it.
  notice.value = reason;
}

/** Uses the link of `jotchain login --browser`, and removes its code from the address. */
function signInWithCode(code: string) {
  location.replace("#sign-in");
  import("./terminal_session").then((one) => one.signInWithCode(code), () => notice.value = "ended");
}

function followAddress([page, ...args]: string[]) {
  if (page === "login") signInWithCode(args[0] ?? "");
  else if (page !== "sign-in" && page !== "welcome") returnAddress.value = linkTo(page, ...args);
  const isInvitation = page === "welcome" && ["join", "record"].includes(args[0]) && !!args[1];
  if (page !== "sign-in") invitationAddress = isInvitation ? linkTo(page, ...args) : undefined;
}

function showSignInAfterSessions() {
  let wasSignedIn = false;
  walletId.subscribe((wallet) => {
    if (wasSignedIn && !wallet) {
      notice.value = "ended";
      location.replace("#sign-in");
    }
    wasSignedIn = !!wallet;
  });
}

/** Call this once, before the first request. */
export async function startSessions() {
  const token = terminalToken.read();
  if (token)
    await import("./terminal_session").then((one) => one.resumeTerminal(token)).catch(() => {});
  else if (localStorage[SIGN_ON_KEY] || location.search.includes("state="))
    await import("./sign_on_session").then(({startSignOn}) => startSignOn(), () => {});
  else if (localStorage[OWN_SESSION_KEY])
    await import("./own_session").then((one) => one.resumeOwnSession(), () => {});
  showSignInAfterSessions();
  let showWarning: (() => void) | undefined;
  watchIdleTime(() => {
    applicant.value = undefined;
    // A session that all tabs share has its own clock.
    if (walletId.value && !client.signer?.logOut) signOut("idle");
  }, undefined, () => {
    if (!walletId.value || "isLocked" in client.signer!) return;
    // The next call shows a warning that has to be loaded, because a key can arrive meanwhile.
    if (showWarning) showWarning();
    else import("./idle_warning").then((one) => showWarning = one.showIdleWarning, () => {});
  });
}

/** Call this once, when the network is loaded. */
export const watchAddress = () => route.subscribe(followAddress);
