import type { Schema } from "./types.js";
/** @param {unknown} value @returns {boolean} */
export declare function mayHaveDecimals(value: unknown): boolean;
/**
 * Returns a copy in which decimals have the places of their schema.  It leaves wrong values to the
 * Sealer.
 * @param {Schema | undefined} schema @param {unknown} value @returns {any}
 */
export declare function padDecimals(schema: Schema | undefined, value: unknown): any;
