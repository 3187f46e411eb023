/**
 * Returns undefined if the collection has no certificate.
 * @param {unknown} contract @param {string} collection @returns {T.CertificateKind | undefined}
 */
export function readCertificateKind(contract: unknown, collection: string): T.CertificateKind | undefined;
export function partOf(value: unknown, ...path: string[]): any;
export function textsIn(list: unknown): string[];
export function nameCertificateParts(collection: string, one: string): {
    issued: string;
    sites: string;
    logos: string;
    actions: {
        issue: string;
        withdraw: string;
        setSite: string;
        setLogo: string;
        setPins: string;
        publish: string;
    };
};
import type * as T from "./types.js";
