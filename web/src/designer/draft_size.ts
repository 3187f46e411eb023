// SPDX-License-Identifier: Apache-2.0
// Before protocol version 4, the source and each signed function must fit into a transaction.
import {nowSeconds} from "jotchain/time";
import {signingInput} from "jotchain/tokens";
import type {Action} from "jotchain/types";
import type {Wallet} from "jotchain/wallet";
import {costOf, countFitting} from "../state/batch";
import {client, walletId} from "../state/session";
import type {Compiled} from "./requests";

export const FUNCTION_TYPE = "function+jwt";

export const listUploads = (source: string, tokens: string[]): Action[] =>
  [{source}, ...tokens.map((token) => ({token}))].map((part) =>
    Object.assign(part, {action: "contract.upload"}),
  );

/** Returns a text of the length of the token.  A signature is as long as the modulus of its key. */
function imitateToken(payload: object): string {
  const input = signingInput(FUNCTION_TYPE, walletId.value!, {...payload, iat: nowSeconds()});
  return `${input}.${(client.signer as Partial<Wallet> | undefined)?.jwk?.n ?? ""}`;
}

/** Whether only protocol version 4 could register this version. */
export function exceedsProtocol({source, draft, errors = []}: Compiled): boolean {
  if (!draft) return errors.some((one) => one.needs_protocol);
  return (
    !draft.uploads &&
    listUploads(source, draft.functions.map(imitateToken)).some(
      (sealed) => countFitting([costOf({sealed, disclosures: []})]) === 0,
    )
  );
}
