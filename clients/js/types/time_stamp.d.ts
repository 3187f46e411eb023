import { Certificate } from "./x509.js";
/**
 * A stamp that this file cannot check is `unchecked`, and not trusted.  Certificates are
 * checked at the time of the stamp, so it outlives them.
 * @param {Uint8Array} token @param {string} hash in hexadecimal @param {Certificate[]} authorities
 */
export declare function checkStamp(token: Uint8Array, hash: string, authorities: Certificate[]): Promise<{
    time: number;
    by: string;
    trusted: boolean;
} | {
    time: number;
    by: string;
    trusted: boolean;
    unchecked: boolean;
}>;
