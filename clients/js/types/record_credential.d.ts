import type * as T from "./types.js";
/** Returns the first second after a day, at the offset of the certificate's contract.
 * @param {string | undefined} day @param {T.CertificateKind} [kind] */
export declare function endOfDay(day: string | undefined, kind?: T.CertificateKind): number | undefined;
/**
 * Returns what a credential says, or throws VerificationError.  It does not know whether the
 * certificate has expired, or is withdrawn or out of date: `checkCertificate` also finds that.
 * @param {string} credential @param {T.CertificateTrust} trust @returns {Promise<T.RecordFacts>}
 */
export declare function verifyRecordCredential(credential: string, trust: T.CertificateTrust): Promise<T.RecordFacts>;
