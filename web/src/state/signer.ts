// SPDX-License-Identifier: Apache-2.0
// What the user's signer can do.  The first page does not load this.
import {SignedOutError} from "jotchain/errors";
import type {Signer, TokenSigner} from "jotchain/types";
import {client, isInTerminal} from "./session";

/** Returns the signer, unless it is a terminal. */
export const findTokenSigner = (): TokenSigner | undefined =>
  client.signer && !isInTerminal() ? (client.signer as Signer & TokenSigner) : undefined;

export function requireTokenSigner(): TokenSigner {
  const signer = findTokenSigner();
  if (!signer) throw new SignedOutError("Nobody is signed in.");
  return signer;
}
