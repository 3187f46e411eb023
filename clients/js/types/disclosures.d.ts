import type { Json, PrivateItem, Sealed } from "./types.js";
export declare const DISCLOSURE_CHARACTERS_MAX = 16384;
/** @param {string} disclosure */
export declare const digestOf: (disclosure: string) => Promise<string>;
/**
 * Returns whether a private value is not revealed.  No revealed value can have this form.
 * @param {unknown} value @returns {value is Sealed}
 */
export declare const isSealed: (value: unknown) => value is Sealed;
/** @param {unknown} value @returns {string[]} */
export declare const findDigests: (value: unknown) => string[];
/** @param {string} text @returns {Json} */
export declare function openDisclosure(text: string): Json;
/** @param {string} token @param {string[]} disclosures */
export declare const joinSdJwt: (token: string, disclosures: string[]) => string;
/** Returns the token, and the disclosed values by their digests. @param {string} text */
export declare function splitSdJwt(text: string): Promise<{
    token: string;
    values: Map<string, import("../types/api.js").Json>;
}>;
/** @param {any} value @param {Map<string, Json>} values by their digests @returns {any} */
export declare function reveal(value: any, values: Map<string, Json>): any;
/**
 * Takes each value from its disclosure, because the digest does not cover the node's copy of it.
 * @param {{private?: Record<string, PrivateItem>}} answer @returns {Promise<any>}
 */
export declare function revealAnswer(answer: {
    private?: Record<string, PrivateItem>;
}): Promise<any>;
