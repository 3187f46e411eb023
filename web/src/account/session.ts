// SPDX-License-Identifier: Apache-2.0
// Begins and ends the session of this tab, as session_machine.ts decides.  A key is only in the
// memory of the tab, so a reload forgets it.  own_session.tsx and sign_on_session.tsx have the
// sessions that all tabs share.
import {signal} from "@preact/signals";
import {ApiError} from "jotchain/errors";
import type {Wallet} from "jotchain/wallet";
import type {Signer} from "jotchain/types";
import {linkTo} from "../state/router";
import {client, isInTerminal, nodeAddress, walletId} from "../state/session";
import {SessionMachine} from "./session_machine";

/** Returns whether the network knows the wallet. */
export type SignIn = (wallet: Wallet) => Promise<boolean>;
/** An open wallet.  `enter` signs it in, on a person's own computer for all tabs. */
export type Entrant = {wallet: Wallet; enter: (signIn: SignIn) => Promise<boolean>};

/** Why the sign-in page is shown. */
export const notice = signal<"idle" | "ended" | "linkUsed" | "signOutFirst" | undefined>(undefined);
/** The network does not know its key yet. */
export const applicant = signal<Entrant | undefined>(undefined);

/** The name under which the browser keeps a session of single sign-on. */
export const SIGN_ON_KEY = `sign-on ${nodeAddress}`;
/** The same for a session on a person's own computer. */
export const OWN_SESSION_KEY = `own ${nodeAddress}`;
/** The page that follows a sign-in. */
export const returnAddress = signal("#home");
/** The link of an organisation or a record that was opened.  A sign-in leads back to it. */
let invitationAddress: string | undefined;

export const linkToJoin = () => invitationAddress ?? "#welcome/join";

export function noteAddress(page: string, args: string[]) {
  if (!["login", "sign-in", "welcome"].includes(page)) returnAddress.value = linkTo(page, ...args);
  const isInvitation = page === "welcome" && ["join", "record"].includes(args[0]) && !!args[1];
  if (page !== "sign-in") invitationAddress = isInvitation ? linkTo(page, ...args) : undefined;
}

export async function signIn(signer: Signer) {
  await client.signIn(signer);
  const wasApplicant = signer === applicant.value?.wallet;
  notice.value = applicant.value = undefined;
  location.replace((!wasApplicant && invitationAddress) || returnAddress.peek());
}

/** Returns false if the wallet is not admitted, or is revoked.  A closed network says no more. */
export const trySignIn = (signer: Signer) => signIn(signer).then(() => true, (error) =>
  error instanceof ApiError && error.code === "unknown_wallet" ? false : Promise.reject(error));

/** Ends the session without asking the machine, and tells no other tab. */
export function logOut(reason?: "idle") {
  client.signOut().catch(() => {});  // The token expires if the node cannot revoke it.
  notice.value = reason;
}

/** Each message has the id of a wallet. */
const signOuts = new BroadcastChannel(`sign-out ${nodeAddress}`);

export const session = new SessionMachine({
  tellOtherTabs: () => signOuts.postMessage(walletId.peek()),
  logOut: () => logOut(),
  logOutIdle: () => logOut("idle"),
});

export const signOut = () => session.handle("signOut");

signOuts.onmessage = ({data}) => data === walletId.peek() && session.handle("signedOutElsewhere");
walletId.subscribe((wallet) =>
  session.handle(!wallet ? "ended" : client.signer!.hasKey || isInTerminal() ? "signedIn" : "signedOn"));
