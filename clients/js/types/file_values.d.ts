import type { FileDetails, FileLimits, Schema, StoredFile } from "./types.js";
export declare const FILE_ROOT = "@file";
/** @param {unknown} value @returns {value is StoredFile} */
export declare const isFile: (value: unknown) => value is StoredFile;
/**
 * Returns nothing for a private file that is erased or not revealed.
 * @param {StoredFile} file @returns {FileDetails | undefined}
 */
export declare function fileDetails(file: StoredFile): FileDetails | undefined;
/**
 * Returns nothing if the schema is not that of a file.
 * @param {Schema | undefined} schema @returns {FileLimits | undefined}
 */
export declare function fileLimits(schema: Schema | undefined): FileLimits | undefined;
/** @param {{name?: string, type?: string}} file @returns {string} */
export declare function findMediaType({ name, type }: {
    name?: string;
    type?: string;
}): string;
/** @param {FileLimits} limits @param {string} type */
export declare const allowsType: ({ types }: FileLimits, type: string) => boolean;
