import type { Proven, Trust } from "./types.js";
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
    organisation?: string;
    /**
     * The organisation's node has signed for the wallet.
     */
    held?: true;
    proven: Proven;
    proof: NotaryProof;
};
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
export declare const NOTARY_FORMAT = "jotchain-notary-1";
export declare const NOTARY_COLLECTION = "notarisations";
export declare const NOTARY_PROOF_BYTES_MAX = 67108864;
/** WebCrypto hashes only what is in memory. */
export declare const NOTARY_FILE_BYTES_MAX = 1073741824;
/** @param {Blob} file @returns {Promise<string>} */
export declare function hashFile(file: Blob): Promise<string>;
/**
 * Returns the root of a batch, and the audit path of the file with this index.
 * @param {SaltedFile[]} files @param {string} wallet
 * @returns {Promise<{root: string, path: string[]}>}
 */
export declare function hashBatch(files: SaltedFile[], wallet: string, index?: number): Promise<{
    root: string;
    path: string[];
}>;
/** @param {string | undefined} root @param {string} wallet @returns {string} */
export declare const notarisationKey: (root: string | undefined, wallet: string) => string;
/** @param {string | Uint8Array} saved @returns {boolean} */
export declare function isNotaryProof(saved: string | Uint8Array): boolean;
/**
 * Returns who has recorded the files of a proof, and when, or throws VerificationError.
 * `extractFile` tells whether a file is among them.
 * @param {string | Uint8Array} saved @param {Trust} trust @returns {Promise<Notarisation>}
 */
export declare function verifyNotaryProof(saved: string | Uint8Array, trust: Trust): Promise<Notarisation>;
/**
 * Returns the text of a proof of only this file, or undefined if the proof does not contain it.
 * @param {Pick<Notarisation, "proof" | "wallet">} notarisation
 * @param {string} hash from `hashFile` @returns {Promise<string | undefined>}
 */
export declare function extractFile({ proof, wallet }: Pick<Notarisation, "proof" | "wallet">, hash: string): Promise<string | undefined>;
