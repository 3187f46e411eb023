// SPDX-License-Identifier: Apache-2.0
// Finds out which transaction has used a number of a wallet.
/** @import {Attempt} from "./attempts.js" */
/** @import {Client} from "./client.js" */
/** @import {TokenSigner, Transaction} from "./types.js" */
import {hashText} from "./encoding.js";
import {isAbsent} from "./errors.js";
import {nowSeconds} from "./time.js";
import {isSignedBy, readToken} from "./tokens.js";
import {apiPath} from "./transport.js";

/** @param {Transaction} transaction */
export const isUnapplied = ({status}) => status === "dropped" || status === "lost";

/**
 * The time alone does not show that, because another chain may have an older block with the attempt.
 * @param {Client} client @param {Attempt} attempt
 */
export async function hasExpiredFinally(client, {exp}) {
  if (exp >= nowSeconds()) return false;
  const {final} = await client.request("/v1/chain");
  const {blocks} = await client.request("/v1/blocks", {query: {from: final.height, count: 1}});
  return blocks[0]?.iat > exp;
}

/**
 * Returns nothing if the node does not know the transaction, or cannot search for it.
 * @param {Client} client @param {string} name @returns {Promise<Transaction | undefined>}
 */
export const findKnown = (client, name) =>
  client.request(apiPath("transactions", name)).catch((error) => {
    if (!isAbsent(error) && !["not_indexed", "bad_hex"].includes(error.code)) throw error;
  });

/**
 * Returns another transaction that this key has signed with the number of the attempt.
 * @param {Client} client @param {TokenSigner} wallet @param {Attempt} attempt
 */
export async function findRival(client, wallet, {id, seq}) {
  const found = await findKnown(client, `${(await client.member(wallet.keyId)).id}@${seq}`);
  if (!found || (await hashText(found.token)) === id) return;
  const {payload, input, signature} = readToken(found.token, "transaction+jwt");
  if (
    payload.seq === seq &&
    payload.aud === (await client.networkId()) &&
    (await isSignedBy(wallet.jwk, input, signature))
  )
    return found;
}
