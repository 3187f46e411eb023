/** @param {string} text @returns {Json} */
export function openDisclosure(text: string): Json;
/** Returns the token, and the disclosed values by their digests. @param {string} text */
export function splitSdJwt(text: string): Promise<{
    token: string;
    values: Map<string, import("../types/api.js").Json>;
}>;
/** @param {any} value @param {Map<string, Json>} values by their digests @returns {any} */
export function reveal(value: any, values: Map<string, Json>): any;
/**
 * Takes each value from its disclosure, because the digest does not cover the node's copy of it.
 * @param {{private?: Record<string, PrivateItem>}} answer @returns {Promise<any>}
 */
export function revealAnswer(answer: {
    private?: Record<string, PrivateItem>;
}): Promise<any>;
export const DISCLOSURE_CHARACTERS_MAX: 16384;
export function digestOf(disclosure: string): Promise<string>;
export function isSealed(value: unknown): value is Sealed;
export function findDigests(value: unknown): string[];
export function joinSdJwt(token: string, disclosures: string[]): string;
import type { Json } from "./types.js";
import type { PrivateItem } from "./types.js";
import type { Sealed } from "./types.js";
