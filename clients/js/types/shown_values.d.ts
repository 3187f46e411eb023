/**
 * Returns the member that a path names.  A `ref` that leads to it is `via`.
 * @param {T.CertificateKind} kind @param {string} path @returns {T.ShownMember}
 */
export function resolveShown(kind: T.CertificateKind, path: string): T.ShownMember;
/**
 * Returns the record that has a member, if the certified record leads to one.
 * @param {T.CertificateKind} kind @param {string} key @param {T.ShownMember} member
 * @param {FindRecord} find @returns {T.RecordName | undefined}
 */
export function findSource(kind: T.CertificateKind, key: string, { collection, via }: T.ShownMember, find: FindRecord): T.RecordName | undefined;
/**
 * Returns the values by path, without the empty ones.  A value that is not revealed stays sealed.
 * Linked rows are a list of such objects, under the name of their collection.
 * @param {T.CertificateKind} kind @param {T.ShownSelection} issued
 * @param {FindRecord} find @param {unknown} [stated] the values in a credential
 * @returns {Record<string, T.Json>}
 */
export function readShownValues(kind: T.CertificateKind, { record, members, rows }: T.ShownSelection, find: FindRecord, stated?: unknown): Record<string, T.Json>;
export function kindOfRows(kind: T.CertificateKind, { collection }: {
    collection: string;
}): T.CertificateKind;
export function listSources(kind: T.CertificateKind, { record, members, rows }: T.ShownSelection, find: FindRecord): T.RecordName[];
export function hashShownValues(values: object): Promise<string>;
export type FindRecord = (collection: string, key: string) => unknown;
import type * as T from "./types.js";
