/** @param {Blob} file @returns {Promise<string>} */
export function hashFile(file: Blob): Promise<string>;
/**
 * Returns the root of a batch, and the audit path of the file with this index.
 * @param {SaltedFile[]} files @param {string} wallet
 * @returns {Promise<{root: string, path: string[]}>}
 */
export function hashBatch(files: SaltedFile[], wallet: string, index?: number): Promise<{
    root: string;
    path: string[];
}>;
/** @param {string | Uint8Array} saved @returns {boolean} */
export function isNotaryProof(saved: string | Uint8Array): boolean;
/**
 * Returns who has recorded the files of a proof, and when, or throws VerificationError.
 * `extractFile` tells whether a file is among them.
 * @param {string | Uint8Array} saved @param {Trust} trust @returns {Promise<Notarisation>}
 */
export function verifyNotaryProof(saved: string | Uint8Array, trust: Trust): Promise<Notarisation>;
/**
 * Returns the text of a proof of only this file, or undefined if the proof does not contain it.
 * @param {Pick<Notarisation, "proof" | "wallet">} notarisation
 * @param {string} hash from `hashFile` @returns {Promise<string | undefined>}
 */
export function extractFile({ proof, wallet }: Pick<Notarisation, "proof" | "wallet">, hash: string): Promise<string | undefined>;
/**
 * @typedef {{salt: string, sha256: string}} SaltedFile
 * @typedef {{format: string, proof: string, files: SaltedFile[], index?: number, count?: number,
 *   path?: string[]}} NotaryProof
 * @typedef {object} Notarisation
 * @property {number} time In seconds.  If `proven.time` is later, it rests on the contract.
 * @property {string} wallet
 * @property {string} name
 * @property {string} [organisation] Its name.
 * @property {true} [held] The organisation's node has signed for the wallet.
 * @property {Proven} proven
 * @property {NotaryProof} proof
 */
export const NOTARY_FORMAT: "jotchain-notary-1";
export const NOTARY_COLLECTION: "notarisations";
export const NOTARY_PROOF_BYTES_MAX: 67108864;
/** WebCrypto hashes only what is in memory. */
export const NOTARY_FILE_BYTES_MAX: 1073741824;
export function notarisationKey(root: string | undefined, wallet: string): string;
export type SaltedFile = {
    salt: string;
    sha256: string;
};
export type NotaryProof = {
    format: string;
    proof: string;
    files: SaltedFile[];
    index?: number;
    count?: number;
    path?: string[];
};
export type Notarisation = {
    /**
     * In seconds.  If `proven.time` is later, it rests on the contract.
     */
    time: number;
    wallet: string;
    name: string;
    /**
     * Its name.
     */
    organisation?: string | undefined;
    /**
     * The organisation's node has signed for the wallet.
     */
    held?: true | undefined;
    proven: Proven;
    proof: NotaryProof;
};
import type { Trust } from "./types.js";
import type { Proven } from "./types.js";
