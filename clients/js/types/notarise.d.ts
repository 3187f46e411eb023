import type { Client } from "./client.js";
import type { SaltedFile } from "./notary_proof.js";
import type { Action, TokenSigner } from "./types.js";
export type Batch = {
    wallet: string;
    root: string;
    files: SaltedFile[];
};
/** @typedef {{wallet: string, root: string, files: SaltedFile[]}} Batch */
/**
 * Gives each different hash a salt.  The order is random, so an index says nothing about a file.
 * @param {string[]} hashes from `hashFile` @param {string} wallet its id @returns {Promise<Batch>}
 */
export declare function makeBatch(hashes: string[], wallet: string): Promise<Batch>;
/** If it is submitted twice, the first record stays. @param {Batch} batch @returns {Action} */
export declare const recordBatch: ({ root }: Batch) => Action;
/**
 * Returns the text of the proof.  Any wallet can sign it.
 * @param {Client} client @param {TokenSigner} signer @param {Batch} batch
 * @returns {Promise<string>}
 */
export declare function proveBatch(client: Client, signer: TokenSigner, { wallet, root, files }: Batch): Promise<string>;
