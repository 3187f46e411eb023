import type { Block, Proof } from "./types.js";
/** @param {any} format @param {unknown} value @returns {boolean} */
export declare function matches(format: any, value: unknown): boolean;
export declare const HASH: RegExp;
export declare const NAME: RegExp;
/** Checks the signature and the members, but not what they claim. @param {string} token */
export declare function readProof(token: string): Promise<Proof>;
/** @param {string} token */
export declare function readBlock(token: string): Promise<Block>;
