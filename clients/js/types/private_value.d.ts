import type { Change } from "./statement_types.js";
import type { Json } from "./types.js";
/**
 * Stands in the place of a digest, so no text or JSON in a record can imitate it.  The revisions
 * of a record share one object for as long as they have the digest.
 */
export declare class PrivateValue {
    digest: string;
    /** @type {Json | undefined} */
    value: Json | undefined;
    /** Why there is no `value`. @type {"erased" | "expired" | "withheld" | undefined} */
    missing: "erased" | "expired" | "withheld" | undefined;
    /** @type {Change | undefined} */
    erasure: Change | undefined;
    /** @param {string} digest */
    constructor(digest: string);
    /** For `isObject`, which must not take it for an object of the record. */
    get [Symbol.toStringTag](): string;
    /** The form in a report. */
    toJSON(): ({
        "...": string;
        disclosed?: undefined;
    } | {
        "..."?: undefined;
        disclosed: import("../types/api.js").Json | undefined;
    })[];
}
/**
 * Changes the JSON in place, and returns it.
 * @param {any} json @param {(digest: string) => PrivateValue} replace @returns {any}
 */
export declare function replaceDigests(json: any, replace: (digest: string) => PrivateValue): any;
/**
 * Calls `visit` for a value and for all values in it, but not for those in a private one.
 * @param {any} value @param {(part: any) => void} visit
 */
export declare function visitParts(value: any, visit: (part: any) => void): void;
/** @param {unknown} value */
export declare const countMissing: (value: unknown) => number;
/** @param {unknown} value */
export declare function listPrivate(value: unknown): PrivateValue[];
/** Whether a member is absent or `[]`. @param {unknown} cell */
export declare const isEmptyCell: (cell: unknown) => boolean;
/** @param {Map<string, unknown>} before @param {Map<string, unknown>} after */
export declare const listChanged: (before: Map<string, unknown>, after: Map<string, unknown>) => string[];
/** Compares private values by their digests. @param {any} a @param {any} b @returns {boolean} */
export declare function isSameValue(a: any, b: any): boolean;
/** A program reads a stored `[]` as null, and can write it back.
 * @param {any} value @param {any} stored @returns {any} */
export declare function restoreCleared(value: any, stored: any): any;
