import type { PrivateValue } from "./private_value.js";
import type { Change } from "./statement_types.js";
export type Life = {
    /**
     * that had it last
     */
    member?: string;
    /**
     * a height
     */
    since?: number;
    /**
     * the id of a transaction
     */
    gainedIn?: string;
    lostIn?: string;
    expiry?: number;
    erasure?: Change;
    /**
     * Its period is longer than the one at its loss.
     */
    outlastsMove?: boolean;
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
    lastTransaction?: string;
};
export declare class Fates {
    #private;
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
}
