/** @param {RecordProof} record @param {string[]} path from the root on @param {Block} block */
export function verifyRecord(record: RecordProof, path: string[], block: Block): Promise<void>;
/**
 * Returns the root of a list (RFC 6962), or undefined if the path does not fit the index.
 * @param {string | Uint8Array} item @param {number} index @param {number} size
 * @param {string[]} path from the leaf on
 */
export function listRoot(item: string | Uint8Array, index: number, size: number, path: string[]): Promise<string | undefined>;
export const PROTOCOL_COLLECTION: RegExp;
import type { RecordProof } from "./types.js";
import type { Block } from "./types.js";
