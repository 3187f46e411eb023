/**
 * Returns the results by name, without the empty ones.  Throws if a formula is not valid.
 * @param {T.LinkedRows} rows @param {Record<string, T.Json>} values
 * @returns {Record<string, string | number>}
 */
export function computeShownFormulas({ collection, formulas }: T.LinkedRows, values: Record<string, T.Json>): Record<string, string | number>;
/**
 * The fraction n / d, or a text.  A truth value is 0 or 1.  An empty cell counts as 0.
 */
export type Operand = {
    n: bigint;
    d: bigint;
    text?: string;
    gap?: "empty" | "unknown";
};
import type * as T from "./types.js";
