/**
 * Returns nothing for a private file that is erased or not revealed.
 * @param {StoredFile} file @returns {FileDetails | undefined}
 */
export function fileDetails(file: StoredFile): FileDetails | undefined;
/**
 * Returns nothing if the schema is not that of a file.
 * @param {Schema | undefined} schema @returns {FileLimits | undefined}
 */
export function fileLimits(schema: Schema | undefined): FileLimits | undefined;
/** @param {{name?: string, type?: string}} file @returns {string} */
export function findMediaType({ name, type }: {
    name?: string;
    type?: string;
}): string;
export const FILE_ROOT: "@file";
export function isFile(value: unknown): value is StoredFile;
export function allowsType({ types }: FileLimits, type: string): boolean;
import type { StoredFile } from "./types.js";
import type { FileDetails } from "./types.js";
import type { Schema } from "./types.js";
import type { FileLimits } from "./types.js";
