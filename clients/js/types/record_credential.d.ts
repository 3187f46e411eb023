/**
 * Returns what a credential says, or throws VerificationError.  It does not know whether the
 * certificate has expired, or is withdrawn or out of date: `checkCertificate` also finds that.
 * @param {string} credential @param {T.CertificateTrust} trust @returns {Promise<T.RecordFacts>}
 */
export function verifyRecordCredential(credential: string, trust: T.CertificateTrust): Promise<T.RecordFacts>;
export function endOfDay(day: string | undefined): number | undefined;
import type * as T from "./types.js";
