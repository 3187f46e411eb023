import type * as T from "./types.js";
import type { FindRecord } from "./shown_values.js";
export declare const LINKED_ROWS_MAX = 120;
/**
 * Returns whether each row is named once, belongs to the record and meets the condition.
 * @param {T.CertificateKind} kind @param {T.ShownSelection} issued @param {FindRecord} find
 */
export declare function hasValidRows(kind: T.CertificateKind, { record, rows }: T.ShownSelection, find: FindRecord): boolean;
/** @param {T.CertificateKind} kind @param {T.RecordName[]} sources @param {FindRecord} find */
export declare function fitsOneProof({ contract }: T.CertificateKind, sources: T.RecordName[], find: FindRecord): boolean;
