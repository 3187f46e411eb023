import type * as T from "./types.js";
/** Follows the names of members.  @param {unknown} value @param {string[]} path @returns {any} */
export declare const partOf: (value: unknown, ...path: string[]) => any;
/** @param {unknown} list @returns {string[]} */
export declare const textsIn: (list: unknown) => string[];
/**
 * Returns the names of the collections and the actions that a certificate generates.
 * @param {string} collection @param {string} one the name of one of its records
 */
export declare const nameCertificateParts: (collection: string, one: string) => {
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
/**
 * Returns undefined if the collection has no certificate.
 * @param {unknown} contract @param {string} collection @returns {T.CertificateKind | undefined}
 */
export declare function readCertificateKind(contract: unknown, collection: string): T.CertificateKind | undefined;
