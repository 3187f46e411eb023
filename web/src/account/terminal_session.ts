// SPDX-License-Identifier: Apache-2.0
// The session of `jotchain login --browser`, for which a command has the key.
import {ApiError} from "jotchain/errors";
import {unwrapToken} from "jotchain/saved_text";
import {TerminalSigner} from "jotchain/terminal_signer";
import {client, isInTerminal, walletId} from "../state/session";
import {notice, signIn} from "./session";

const CHECK_MS = 5000;

export const resumeTerminal = (token: string): Promise<unknown> =>
  client.signIn(new TerminalSigner({token}));

export async function signInWithCode(code: string): Promise<void> {
  // Otherwise another member's link could send what the user types to that member's terminal.
  if (walletId.peek()) return void (notice.value = "signOutFirst");
  try {
    await signIn(new TerminalSigner({code: unwrapToken(code)}));
  } catch (error) {
    notice.value = error instanceof ApiError ? "linkUsed" : "ended";
  }
}

// No event says that the command has ended, but the next request ends the session.
setInterval(() => {
  if (walletId.value && isInTerminal()) client.request("/v1/sessions").catch(() => {});
}, CHECK_MS);
