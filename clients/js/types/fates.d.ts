export class Fates {
    /** @param {{height: number, seconds: number}[]} periods of all descriptions, the oldest first */
    constructor(periods: {
        height: number;
        seconds: number;
    }[]);
    /** @param {Change} change @param {boolean} followsGap */
    add(change: Change, followsGap: boolean): void;
    /** Sets `missing` and `erasure` of all values. @param {number} now the time of the proof */
    finish(now: number): void;
    /**
     * @param {PrivateValue} value @param {number} now
     * @returns {{missing: "erased" | "expired" | "withheld", erasure?: Change}}
     */
    explain(value: PrivateValue, now: number): {
        missing: "erased" | "expired" | "withheld";
        erasure?: Change;
    };
    #private;
}
/**
 * A reason, or a value for as long as one record has it without a break.
 */
export type Life = {
    /**
     * that had it last
     */
    member?: string | undefined;
    /**
     * a height
     */
    since?: number | undefined;
    /**
     * the id of a transaction
     */
    gainedIn?: string | undefined;
    lostIn?: string | undefined;
    expiry?: number | undefined;
    erasure?: Change | undefined;
    /**
     * Its period is longer than the one at its loss.
     */
    outlastsMove?: boolean | undefined;
};
export type History = {
    /**
     * by digest
     */
    held: Map<string, Life>;
    /**
     * by member, which a reason lacks
     */
    kept: Map<string | undefined, Life[]>;
    lastTransaction?: string | undefined;
};
import type { Change } from "./statement_types.js";
import type { PrivateValue } from "./private_value.js";
