// SPDX-License-Identifier: Apache-2.0
import {signal} from "@preact/signals";
import {Client} from "jotchain";

/**
 * The id of the wallet that is signed in.  When it changes, all components are made again.  A module
 * that keeps private values must then forget them.
 */
export const walletId = signal<string | undefined>(undefined);

export const client = new Client(location.origin, {
  timeoutSeconds: 15,
  onLogin: (login) => void (walletId.value = login?.wallet),
});
