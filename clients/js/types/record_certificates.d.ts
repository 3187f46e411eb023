/**
 * Returns what certificates would show now, and why they could not be issued.  The user must be a
 * reader of each private column that they show, or that gives their last day.
 * @param {Client} client @param {T.CertificateKind} kind
 * @param {T.ShownSelection[]} requests @returns {Promise<T.CertifiedContent[]>}
 */
export function readCertified(client: Client, kind: T.CertificateKind, requests: T.ShownSelection[]): Promise<T.CertifiedContent[]>;
/**
 * Returns what a new certificate would show.  It has all linked rows that meet the condition.
 * @param {Client} client @param {T.CertificateKind} kind @param {string} record
 */
export function draftCertified(client: Client, kind: T.CertificateKind, record: string): Promise<T.CertifiedContent>;
/**
 * Returns the action that issues a certificate with exactly this content.  A last day that the
 * issuer states becomes public.
 * @param {T.CertificateKind} kind @param {T.CertifiedContent} content
 */
export function certifyContent(kind: T.CertificateKind, { record, rows, shows, expires, obstacle }: T.CertifiedContent): {
    expires?: string | undefined;
    rows?: string[] | undefined;
    action: string;
    id: string;
    record: string;
    link: string;
    shows: string;
};
/**
 * Prepares a certificate for a record.  The caller submits its `action`.
 * @param {Client} client @param {string} collection @param {string} record
 */
export function createRecordCertificate(client: Client, collection: string, record: string): Promise<{
    id: string;
    action: {
        expires?: string | undefined;
        rows?: string[] | undefined;
        action: string;
        id: string;
        record: string;
        link: string;
        shows: string;
    };
    values: Record<string, import("../types/api.js").Json>;
    link: string;
}>;
export function hasPrivateValues({ contract }: T.CertificateKind, collection: string): boolean;
export function listShownColumns(kind: T.CertificateKind, { members, rows }: {
    members: string[];
    rows?: {
        collection: string;
        members: string[];
    };
}): T.ShownMember[];
export function isOutOfDate(issued: T.IssuedRecord, content: T.CertifiedContent): boolean;
export function writeRecordLink({ url }: {
    url: string;
}, id: string, link: string): string;
import type { Client } from "./client.js";
import type * as T from "./types.js";
