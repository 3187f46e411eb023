import type { Scope } from "./statement_types.js";
import type { ZipPart } from "./zip.js";
/** @param {ZipPart[]} parts */
export declare const sumSizes: (parts: ZipPart[]) => number;
/** Checks the names and sizes of the parts, and reads only statement.json. @param {Blob} file */
export declare function openStatement(file: Blob): Promise<{
    scope: Scope;
    trails: Map<string, ZipPart>;
    proof: ZipPart;
    heads: ZipPart[];
    workbook: ZipPart | undefined;
    files: Map<string, ZipPart>;
}>;
