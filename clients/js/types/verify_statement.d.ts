import type * as S from "./statement_types.js";
import type { Trust } from "./types.js";
import type { ZipPart } from "./zip.js";
export type ProvenHeads = Awaited<ReturnType<typeof readHeads>>;
/** @typedef {Awaited<ReturnType<typeof readHeads>>} ProvenHeads */
/**
 * Verifies a proof, and returns the heads in its records or in its receipt.
 * @param {ZipPart} part @param {Trust} trust @param {S.StatementOptions} [outsiders]
 */
declare function readHeads(part: ZipPart, trust: Trust, outsiders?: S.StatementOptions): Promise<{
    network: string;
    blockId: string;
    proven: import("./types.js").Proven;
    heads: Map<string, S.Head>;
    begins: number | undefined;
    vouchers: {
        stamps: import("./vouchers.js").Stamp[];
        witnesses: import("./vouchers.js").Statement[];
        hasQuorum: boolean;
        quorumTime: number | undefined;
    };
}>;
/**
 * Returns what a statement shows, or throws VerificationError.  It does not compare the cells of
 * the workbook.  Do not take `trust` from the person who gave you the statement.
 * @param {Blob} file @param {Trust} trust @param {S.StatementOptions} [options]
 * @returns {Promise<S.Statement>}
 */
export declare function verifyStatement(file: Blob, trust: Trust, options?: S.StatementOptions): Promise<S.Statement>;
export {};
