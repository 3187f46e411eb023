// SPDX-License-Identifier: Apache-2.0
/** @import {Client} from "./client.js" */
/** @import {Proof, ProofOptions, TokenSigner} from "./types.js" */
import {digestOf, findDigests, joinSdJwt} from "./disclosures.js";
import {InputError, verify} from "./errors.js";
import {nowSeconds} from "./time.js";
import {readToken} from "./tokens.js";
import {apiPath} from "./transport.js";

/** @param {Client} client @param {Proof} proof @param {string} member */
async function fetchDisclosures(client, {history, final, start, records = []}, member) {
  const at = readToken(history?.block ?? final ?? start.block, "block+jwt").payload.height;
  const disclosures = [];
  for (const {collection, key, value} of records)
    for (const digest of findDigests(Object(value)[member])) {
      const answer = await client.request(apiPath("private", collection, key), {query: {at}});
      const text = answer.private[digest]?.disclosure;
      verify(text && await digestOf(text) === digest,
        `The node does not have ${member} of ${collection}/${key}. It may have been deleted.`);
      disclosures.push(text);
    }
  if (disclosures.length > 0) return disclosures;
  throw new InputError(`No record of the proof has a private value ${member}. Use final records.`);
}

/**
 * Returns a proof of final records, or of the receipt of a transaction.  The wallet need not be
 * registered, because the signature only says who made the proof.
 * @param {Client} client @param {TokenSigner} wallet @param {ProofOptions} options
 */
export async function createProof(client, wallet, {records, transaction, disclose, at, start}) {
  const path = transaction ? apiPath("proofs", transaction) : "/v1/proofs";
  const proof = await client.request(path, {query: {record: records, at, start}});
  const disclosures = [];
  for (const member of new Set(disclose))
    disclosures.push(...await fetchDisclosures(client, proof, member));
  const payload = {...proof, iss: wallet.keyId, jwk: wallet.jwk, iat: nowSeconds()};
  return joinSdJwt(await wallet.signToken("proof+jwt", payload), disclosures);
}
