import type * as T from "./types.js";
export type FindRecord = (collection: string, key: string) => unknown;
/**
 * Returns the member that a path names.  A `ref` that leads to it is `via`.
 * @param {T.CertificateKind} kind @param {string} path @returns {T.ShownMember}
 */
export declare function resolveShown(kind: T.CertificateKind, path: string): T.ShownMember;
/**
 * Returns the record that has a member, if the certified record leads to one.
 * @param {T.CertificateKind} kind @param {string} key @param {T.ShownMember} member
 * @param {FindRecord} find @returns {T.RecordName | undefined}
 */
export declare function findSource(kind: T.CertificateKind, key: string, { collection, via }: T.ShownMember, find: FindRecord): T.RecordName | undefined;
/** The paths of linked rows begin in their own collection.
 * @param {T.CertificateKind} kind @param {{collection: string}} rows @returns {T.CertificateKind} */
export declare const kindOfRows: (kind: T.CertificateKind, { collection }: {
    collection: string;
}) => T.CertificateKind;
/**
 * Returns the records from which the values come, as far as `find` knows the references.
 * @param {T.CertificateKind} kind @param {T.ShownSelection} request @param {FindRecord} find
 * @returns {T.RecordName[]}
 */
export declare const listSources: (kind: T.CertificateKind, { record, members, rows }: T.ShownSelection, find: FindRecord) => T.RecordName[];
/**
 * Returns the values by path, without the empty ones.  A value that is not revealed stays sealed.
 * Linked rows are a list of such objects, under the name of their collection.
 * @param {T.CertificateKind} kind @param {T.ShownSelection} issued
 * @param {FindRecord} find @param {unknown} [stated] the values in a credential
 * @returns {Record<string, T.Json>}
 */
export declare function readShownValues(kind: T.CertificateKind, { record, members, rows }: T.ShownSelection, find: FindRecord, stated?: unknown): Record<string, T.Json>;
/** Returns the member `shows` of a certificate's record. @param {object} values */
export declare const hashShownValues: (values: object) => Promise<string>;
