/**
 * Changes the JSON in place, and returns it.
 * @param {any} json @param {(digest: string) => PrivateValue} replace @returns {any}
 */
export function replaceDigests(json: any, replace: (digest: string) => PrivateValue): any;
/**
 * Calls `visit` for a value and for all values in it, but not for those in a private one.
 * @param {any} value @param {(part: any) => void} visit
 */
export function visitParts(value: any, visit: (part: any) => void): void;
/** @param {unknown} value */
export function listPrivate(value: unknown): PrivateValue[];
/** Compares private values by their digests. @param {any} a @param {any} b @returns {boolean} */
export function isSameValue(a: any, b: any): boolean;
/**
 * Stands in the place of a digest, so no text or JSON in a record can imitate it.  The revisions
 * of a record share one object for as long as they have the digest.
 */
export class PrivateValue {
    /** @param {string} digest */
    constructor(digest: string);
    /** @type {Json | undefined} */
    value: Json | undefined;
    /** Why there is no `value`. @type {"erased" | "expired" | "withheld" | undefined} */
    missing: "erased" | "expired" | "withheld" | undefined;
    /** @type {Change | undefined} */
    erasure: Change | undefined;
    digest: string;
    /** The form in a report. */
    toJSON(): ({
        "...": string;
        disclosed?: undefined;
    } | {
        disclosed: import("../types/api.js").Json | undefined;
        "..."?: undefined;
    })[];
    /** For `isObject`, which must not take it for an object of the record. */
    get [Symbol.toStringTag](): string;
}
export function countMissing(value: unknown): number;
export function isEmptyCell(cell: unknown): boolean;
export function listChanged(before: Map<string, unknown>, after: Map<string, unknown>): string[];
import type { Json } from "./types.js";
import type { Change } from "./statement_types.js";
