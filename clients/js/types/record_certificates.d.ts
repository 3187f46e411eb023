import type { Client } from "./client.js";
import type * as T from "./types.js";
/** @param {T.CertificateKind} kind @param {string} collection */
export declare const hasPrivateValues: ({ contract }: T.CertificateKind, collection: string) => boolean;
/**
 * Returns the columns that a certificate shows, and the references that lead to them.
 * @param {T.CertificateKind} kind
 * @param {{members: string[], rows?: {collection: string, members: string[]}}} shown
 * @returns {T.ShownMember[]}
 */
export declare const listShownColumns: (kind: T.CertificateKind, { members, rows }: {
    members: string[];
    rows?: {
        collection: string;
        members: string[];
    };
}) => T.ShownMember[];
/**
 * Returns what certificates would show now, and why they could not be issued.  The user must be a
 * reader of each private column that they show, or that gives their last day.
 * @param {Client} client @param {T.CertificateKind} kind
 * @param {T.ShownSelection[]} requests @returns {Promise<T.CertifiedContent[]>}
 */
export declare function readCertified(client: Client, kind: T.CertificateKind, requests: T.ShownSelection[]): Promise<T.CertifiedContent[]>;
/**
 * Returns what a new certificate would show.  It has all linked rows that meet the condition.
 * @param {Client} client @param {T.CertificateKind} kind @param {string} record
 */
export declare function draftCertified(client: Client, kind: T.CertificateKind, record: string): Promise<T.CertifiedContent>;
/**
 * Compares as `jotchain site` does.
 * @param {T.IssuedRecord} issued with its private values @param {T.CertifiedContent} content
 */
export declare const isOutOfDate: (issued: T.IssuedRecord, content: T.CertifiedContent) => boolean;
/** @param {{url: string}} site @param {string} id @param {string} link of the record */
export declare const writeRecordLink: ({ url }: {
    url: string;
}, id: string, link: string) => string;
/**
 * Returns the action that issues a certificate with exactly this content.  A last day that the
 * issuer states becomes public.
 * @param {T.CertificateKind} kind @param {T.CertifiedContent} content
 */
export declare function certifyContent(kind: T.CertificateKind, { record, rows, shows, expires, obstacle }: T.CertifiedContent): {
    action: string;
    id: string;
    record: string;
    link: string;
    shows: string;
    rows?: string[] | undefined;
    expires?: string | undefined;
};
/**
 * Prepares a certificate for a record.  The caller submits its `action`.
 * @param {Client} client @param {string} collection @param {string} record
 */
export declare function createRecordCertificate(client: Client, collection: string, record: string): Promise<{
    id: string;
    action: {
        action: string;
        id: string;
        record: string;
        link: string;
        shows: string;
        rows?: string[] | undefined;
        expires?: string | undefined;
    };
    values: Record<string, import("../types/api.js").Json>;
    link: string;
}>;
