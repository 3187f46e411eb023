/** @param {string} ledgerProof @param {T.CertificateTrust} trust */
export function verifyFromPins(ledgerProof: string, { network, pins }: T.CertificateTrust): Promise<T.Proven>;
/**
 * Verifies the proof of a credential, and returns the facts that come from the ledger.
 * @param {string} ledgerProof @param {T.CertificateTrust} trust
 */
export function readLedgerFacts(ledgerProof: string, trust: T.CertificateTrust): Promise<{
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
export function writeCredential(facts: T.CertificateFacts, ledgerProof: string): Promise<string>;
/**
 * Returns what a credential says, or throws VerificationError.  It does not know whether the
 * certificate is listed or withdrawn: `checkCertificate` also asks the website.
 * @param {string} credential @param {T.CertificateTrust} trust
 * @returns {Promise<T.CertificateFacts>}
 */
export function verifyCredential(credential: string, trust: T.CertificateTrust): Promise<T.CertificateFacts>;
export const ISSUER_ROLES: string[];
export function isText(value: unknown): value is string;
export function isSiteUrl(url: unknown): boolean;
export function isTranscript({ grades, gradesRecorded }: T.CertificateFacts): boolean;
import type * as T from "./types.js";
