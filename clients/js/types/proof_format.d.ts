/** @param {any} format @param {unknown} value @returns {boolean} */
export function matches(format: any, value: unknown): boolean;
/** Checks the signature and the members, but not what they claim. @param {string} token */
export function readProof(token: string): Promise<Proof>;
/** @param {string} token */
export function readBlock(token: string): Promise<Block>;
export const HASH: RegExp;
export const NAME: RegExp;
import type { Proof } from "./types.js";
import type { Block } from "./types.js";
