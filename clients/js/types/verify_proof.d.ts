import type { Proven, Trust } from "./types.js";
export declare const PROOF_BYTES_MAX = 8388608;
/**
 * Like `verifyProof`, but also returns the ids of the network and of the block of the facts.
 * @param {string | Uint8Array} text @param {Trust} trust
 * @returns {Promise<{network: string, blockId: string, proven: Proven}>}
 */
export declare function verifyProofWithIds(text: string | Uint8Array, trust: Trust): Promise<{
    network: string;
    blockId: string;
    proven: Proven;
}>;
/**
 * Returns what the proof shows, or throws VerificationError.  Do not take `trust` from the person
 * who gave you the proof.
 * @param {string | Uint8Array} text @param {Trust} trust @returns {Promise<Proven>}
 */
export declare const verifyProof: (text: string | Uint8Array, trust: Trust) => Promise<Proven>;
