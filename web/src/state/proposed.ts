// SPDX-License-Identifier: Apache-2.0
// Asks the node to parse a version of a contract that is not registered.
import {readToken} from "jotchain";
import type {Register} from "jotchain/api";
import {language} from "../texts";
import {client} from "./session";

const KEPT_MAX = 64;

/** By language and token.  The list of open changes is read again after each block. */
const kept = new Map<string, Register>();

/** `contract` is the payload of a contract token. */
const parseContract = (contract: object, signal?: AbortSignal): Promise<Register> =>
  client.request("/v1/registers", {body: {contract, language: language.value}, signal});

export async function parseContractToken(token: string): Promise<Register> {
  const key = `${language.value} ${token}`;
  const parsed = kept.get(key) ?? (await parseContract(readToken(token, "contract+jwt").payload));
  if (kept.size >= KEPT_MAX) kept.clear();
  kept.set(key, parsed);
  return parsed;
}
