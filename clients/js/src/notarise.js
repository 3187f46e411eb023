// SPDX-License-Identifier: Apache-2.0
// The steps that notarise files (docs/VERIFY.md): make a batch and store it, submit its action,
// wait until that is final, and prove the batch.
/** @import {Client} from "./client.js" */
/** @import {SaltedFile} from "./notary_proof.js" */
/** @import {Action, TokenSigner} from "./types.js" */
import {createProof} from "./create_proof.js";
import {canonicalJson, randomBytes, toHex} from "./encoding.js";
import {InputError, hasStatus} from "./errors.js";
import {NOTARY_COLLECTION, NOTARY_FORMAT, hashBatch, notarisationKey} from "./notary_proof.js";
import {apiPath} from "./transport.js";

/** @typedef {{wallet: string, root: string, files: SaltedFile[]}} Batch */

/**
 * Gives each different hash a salt.  The order is random, so an index says nothing about a file.
 * @param {string[]} hashes from `hashFile` @param {string} wallet its id @returns {Promise<Batch>}
 */
export async function makeBatch(hashes, wallet) {
  if (hashes.length === 0) throw new InputError("A batch needs at least one file.");
  const files = [...new Set(hashes)]
    .map((sha256) => ({salt: toHex(randomBytes(16)), sha256}))
    .sort((a, b) => (a.salt < b.salt ? -1 : 1));
  return {wallet, root: (await hashBatch(files, wallet)).root, files};
}

/** If it is submitted twice, the first record stays. @param {Batch} batch @returns {Action} */
export const recordBatch = ({root}) => ({action: "record_batch", root});

/**
 * Returns the text of the proof.  Any wallet can sign it.
 * @param {Client} client @param {TokenSigner} signer @param {Batch} batch
 * @returns {Promise<string>}
 */
export async function proveBatch(client, signer, {wallet, root, files}) {
  const key = notarisationKey(root, wallet);
  const {block} = await client.request(apiPath("state", NOTARY_COLLECTION, key));
  const {organisation} = await client.request(apiPath("state", "wallets", wallet));
  const records = [
    `${NOTARY_COLLECTION}/${key}`,
    `wallets/${wallet}`,
    ...(organisation ? [`roles/organisation.${organisation}`] : []),
  ];
  // Long after an interruption, the state of that block is gone.
  const proof = await createProof(client, signer, {records, at: block}).catch((error) =>
    hasStatus(error, 409, 410) ? createProof(client, signer, {records}) : Promise.reject(error),
  );
  const position = files.length === 1 && {index: 0, count: 1, path: []};
  return `${canonicalJson({format: NOTARY_FORMAT, proof, files, ...position})}\n`;
}
