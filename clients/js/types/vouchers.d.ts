/**
 * Returns the outsiders who have seen the block of a proof, the earliest first.  It does not check
 * the proof itself: call `verifyProof` too.  Believe only stamps that are `trusted`.  Throws
 * VerificationError for a wrong voucher, and InputError for a wrong certificate or policy.
 * @param {string | Uint8Array} text
 * @param {{authorities?: string | Uint8Array, policy?: string | Uint8Array}} trust certificates in
 *   PEM, and a tlog-policy.  Do not take them from the person who gave you the proof.
 */
export declare function checkVouchers(text: string | Uint8Array, { authorities, policy }?: {
    authorities?: string | Uint8Array;
    policy?: string | Uint8Array;
}): Promise<{
    stamps: Stamp[];
    witnesses: Statement[];
    hasQuorum: boolean;
    quorumTime: number | undefined;
}>;
export type Statement = {
    time: number;
    by: string;
};
export type Stamp = Statement & {
    trusted: boolean;
    unchecked?: boolean;
};
/** @typedef {{time: number, by: string}} Statement */
/** @typedef {Statement & {trusted: boolean, unchecked?: boolean}} Stamp */
