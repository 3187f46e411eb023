/**
 * Returns the schema of the plain value if the argument is private.
 * @param {Schema} schema @returns {Schema | undefined}
 */
export function privateSchema(schema: Schema): Schema | undefined;
/**
 * Says where the readers are that a call must have (docs/SPEC.md, "Readers that follow from a
 * member").  Any admin can write this list, so its parts can be missing.
 * @param {Schema} schema of the arguments
 * @returns {Partial<Record<"argument" | "collection" | "key" | "member", string>>[]}
 */
export function listReaderSources({ properties }: Schema): Partial<Record<"argument" | "collection" | "key" | "member", string>>[];
/** The argument that names further organisations that may read the private values of a call. */
export const READERS: "@readers";
export function isRestricted({ properties }: Schema): boolean;
export function findArgument(values: unknown, path?: string | undefined): unknown;
/** Checks the arguments of one transaction, and collects the disclosures of its private values. */
export class Sealer {
    /** @type {string[]} */
    disclosures: string[];
    /**
     * Returns a copy with digests instead of private values.  Throws ArgumentError.
     * @param {Schema} schema @param {any} value @param {string[]} path @returns {Promise<any>}
     */
    seal(schema: Schema, value: any, path?: string[]): Promise<any>;
    #private;
}
import type { Schema } from "./types.js";
