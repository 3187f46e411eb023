import type { Client } from "./client.js";
import type * as T from "./types.js";
export type Source = T.RecordName & {
    value: any;
    disclosure?: string;
};
/** @param {Client} client @returns {Promise<T.CertificateSite | undefined>} */
export declare const readCertificateSite: (client: Client) => Promise<T.CertificateSite | undefined>;
/**
 * Prepares a credential for the key of the user who is signed in.  Throws NotFinalError if a record
 * has just changed.  `prover` only signs the proof inside, so it can be any key.
 * @param {Client} client @param {T.TokenSigner} prover @param {T.CertificateRequest} request
 * @returns {Promise<T.CertificateDraft>}
 */
export declare function draftCertificate(client: Client, prover: T.TokenSigner, request: T.CertificateRequest): Promise<T.CertificateDraft>;
/** @param {string} id */
export declare const withdrawCertificate: (id: string) => {
    action: string;
    id: string;
};
/**
 * @param {T.CertificateDraft} draft @param {string} signature RS256 of `draft.input`
 * @returns {Promise<T.SignedCertificate>}
 */
export declare function completeCertificate({ facts, input, replaces }: T.CertificateDraft, signature: string): Promise<T.SignedCertificate>;
/**
 * Signs a certificate with the wallet that is signed in.  The caller submits its `transactions`.
 * @param {Client} client @param {T.TokenSigner} wallet @param {T.CertificateRequest} request
 */
export declare function createCertificate(client: Client, wallet: T.TokenSigner, request: T.CertificateRequest): Promise<T.SignedCertificate>;
/**
 * Verifies a record that was read with its private values, and returns what its paper needs.
 * Returns undefined if it is withdrawn or incomplete, or if a value is missing.
 * @param {Client} client @param {T.CertificateRecord} record
 */
export declare function openCertificate(client: Client, record: T.CertificateRecord): Promise<{
    facts: T.CertificateFacts;
    credential: string;
    link: string;
} | undefined>;
