import type * as T from "./types.js";
export declare const ISSUER_ROLES: string[];
/** @param {unknown} value @returns {value is string} */
export declare const isText: (value: unknown) => value is string;
/** Returns whether the address is safe in a link.  It has no query. @param {unknown} url */
export declare const isSiteUrl: (url: unknown) => boolean;
/** @param {T.CertificateFacts} facts */
export declare const isTranscript: ({ grades, gradesRecorded }: T.CertificateFacts) => boolean;
/** @param {string} ledgerProof @param {T.CertificateTrust} trust */
export declare function verifyFromPins(ledgerProof: string, { network, pins }: T.CertificateTrust): Promise<T.Proven>;
/**
 * Verifies the proof of a credential, and returns the facts that come from the ledger.
 * @param {string} ledgerProof @param {T.CertificateTrust} trust
 */
export declare function readLedgerFacts(ledgerProof: string, trust: T.CertificateTrust): Promise<{
    height: number;
    time: number;
    site: {
        url: any;
        name: any;
    };
    signer: any;
    student: {
        id: string;
        name: string;
        department: string;
    };
    grades: {
        course: any;
        name: any;
        grade: any;
    }[];
}>;
/**
 * Returns the credential without its signature.
 * @param {T.CertificateFacts} facts @param {string} ledgerProof
 */
export declare function writeCredential(facts: T.CertificateFacts, ledgerProof: string): Promise<string>;
/**
 * Returns what a credential says, or throws VerificationError.  It does not know whether the
 * certificate is listed or withdrawn: `checkCertificate` also asks the website.
 * @param {string} credential @param {T.CertificateTrust} trust
 * @returns {Promise<T.CertificateFacts>}
 */
export declare function verifyCredential(credential: string, trust: T.CertificateTrust): Promise<T.CertificateFacts>;
