import type * as T from "./types.js";
export type Operand = {
    n: bigint;
    d: bigint;
    text?: string;
    gap?: "empty" | "unknown";
};
/**
 * Returns the results by name, without the empty ones.  Throws if a formula is not valid.
 * @param {T.LinkedRows} rows @param {Record<string, T.Json>} values
 * @returns {Record<string, string | number>}
 */
export declare function computeShownFormulas({ collection, formulas }: T.LinkedRows, values: Record<string, T.Json>): Record<string, string | number>;
/**
 * Says for each row whether the formulas take it.  Returns nothing unless they all choose their
 * rows by one rule.
 * @param {T.LinkedRows} rows @param {unknown[]} shown the values of the rows
 * @returns {boolean[] | undefined}
 */
export declare function findCountedRows({ formulas }: T.LinkedRows, shown: unknown[]): boolean[] | undefined;
