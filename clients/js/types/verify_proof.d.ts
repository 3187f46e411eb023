/**
 * Like `verifyProof`, but also returns the ids of the network and of the block of the facts.
 * @param {string | Uint8Array} text @param {Trust} trust
 * @returns {Promise<{network: string, blockId: string, proven: Proven}>}
 */
export function verifyProofWithIds(text: string | Uint8Array, trust: Trust): Promise<{
    network: string;
    blockId: string;
    proven: Proven;
}>;
export const PROOF_BYTES_MAX: 8388608;
export function verifyProof(text: string | Uint8Array, trust: Trust): Promise<Proven>;
import type { Trust } from "./types.js";
import type { Proven } from "./types.js";
