// SPDX-License-Identifier: Apache-2.0
import {signal} from "@preact/signals";
import {Client} from "jotchain/client";
import type {Login, Signer} from "jotchain/types";
import type {ComponentType} from "preact";
import "./blocked_storage";

/**
 * The id of the wallet that is signed in.  When it changes, all components are made again.  A module
 * that keeps private values must then forget them.
 */
export const walletId = signal<string | undefined>(undefined);

/**
 * With this access token, a session of `jotchain login --browser` continues after a reload.  It is
 * not in a cookie, because browsers send cookies to all ports of a host.
 */
export const terminalToken = {
  read: () => sessionStorage.getItem("token"),
  write: (token?: string | false) =>
    token ? sessionStorage.setItem("token", token) : sessionStorage.removeItem("token"),
};

type Reopener = {
  needsPassphrase: boolean; open: (passphrase: string) => Promise<unknown>;
  /** Says what will happen.  With it, the errors of `open` are written for the user. */
  Prompt?: ComponentType;
};

/** How the user confirms a sign-off.  Of a wallet, only the locked file is kept for this. */
export const reopeners = new WeakMap<Signer, Reopener>();

export const isInTerminal = () => client.signer?.asksUser;

function onLogin(login: Login | null) {
  terminalToken.write(isInTerminal() && login?.access_token);
  walletId.value = login?.wallet;
}

// `Client` refuses an insecure address.  The application then only explains this.
const origin = isSecureContext ? location.origin : `https://${location.host}`;
/** The address of the node.  It has a path if a proxy serves the node under one. */
export const nodeAddress = origin + location.pathname.replace(/\/[^/]*$/, "");
export const client: Client = new Client(nodeAddress, {timeoutSeconds: 15, onLogin});
