import type { Block, RecordProof } from "./types.js";
export declare const PROTOCOL_COLLECTION: RegExp;
/** @param {RecordProof} record @param {string[]} path from the root on @param {Block} block */
export declare function verifyRecord(record: RecordProof, path: string[], block: Block): Promise<void>;
/**
 * Returns the root of a list (RFC 6962), or undefined if the path does not fit the index.
 * @param {string | Uint8Array} item @param {number} index @param {number} size
 * @param {string[]} path from the leaf on
 */
export declare function listRoot(item: string | Uint8Array, index: number, size: number, path: string[]): Promise<string | undefined>;
