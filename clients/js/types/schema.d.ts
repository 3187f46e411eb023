import type { Schema } from "./types.js";
/**
 * Returns the schema of the plain value if the argument is private.
 * @param {Schema} schema @returns {Schema | undefined}
 */
export declare function privateSchema(schema: Schema): Schema | undefined;
/** The argument that names further organisations that may read the private values of a call. */
export declare const READERS = "@readers";
/** Whether the private values of a call are only for organisations. @param {Schema} schema */
export declare const isRestricted: ({ properties }: Schema) => boolean;
/**
 * Says where the readers are that a call must have (docs/SPEC.md, "Readers that follow from a
 * member").  Any admin can write this list, so its parts can be missing.
 * @param {Schema} schema of the arguments
 * @returns {Partial<Record<"argument" | "collection" | "key" | "member", string>>[]}
 */
export declare function listReaderSources({ properties }: Schema): Partial<Record<"argument" | "collection" | "key" | "member", string>>[];
/** @param {unknown} values @param {string} [path] such as `record.buyer` @returns {unknown} */
export declare const findArgument: (values: unknown, path?: string) => unknown;
/** Checks the arguments of one transaction, and collects the disclosures of its private values. */
export declare class Sealer {
    #private;
    /** @type {string[]} */
    disclosures: string[];
    /**
     * Returns a copy with digests instead of private values.  Throws ArgumentError.
     * @param {Schema} schema @param {any} value @param {string[]} path @returns {Promise<any>}
     */
    seal(schema: Schema, value: any, path?: string[]): Promise<any>;
}
