/** @typedef {{wallet: string, root: string, files: SaltedFile[]}} Batch */
/**
 * Gives each different hash a salt.  The order is random, so an index says nothing about a file.
 * @param {string[]} hashes from `hashFile` @param {string} wallet its id @returns {Promise<Batch>}
 */
export function makeBatch(hashes: string[], wallet: string): Promise<Batch>;
/**
 * Returns the text of the proof.  Any wallet can sign it.
 * @param {Client} client @param {TokenSigner} signer @param {Batch} batch
 * @returns {Promise<string>}
 */
export function proveBatch(client: Client, signer: TokenSigner, { wallet, root, files }: Batch): Promise<string>;
export function recordBatch({ root }: Batch): Action;
export type Batch = {
    wallet: string;
    root: string;
    files: SaltedFile[];
};
import type { Client } from "./client.js";
import type { TokenSigner } from "./types.js";
import type { Action } from "./types.js";
import type { SaltedFile } from "./notary_proof.js";
