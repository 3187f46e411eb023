import { Der } from "./der.js";
/** By object identifier. @type {Record<string, string | undefined>} */
export declare const HASHES: Record<string, string | undefined>;
export declare class UnsupportedError extends Error {
}
export declare class Certificate {
    #private;
    der: Der;
    serial: Der;
    issuer: Der;
    validity: Der;
    subject: Der;
    key: Der;
    extensions: Map<string, {
        isCritical: boolean;
        value: Der;
    }>;
    /** @param {Der} der */
    constructor(der: Der);
    get name(): string;
    /** @param {Der} id the issuer and the serial number, or the identifier of the key */
    isNamedBy(id: Der): boolean;
    /** @param {number} time */
    isValidAt(time: number): boolean;
    get mayStamp(): boolean;
    /**
     * @param {Uint8Array} data @param {Der} algorithm @param {Uint8Array} signature
     * @param {string} [hash] for an algorithm that names none
     */
    hasSigned(data: Uint8Array, algorithm: Der, signature: Uint8Array, hash?: string): Promise<boolean>;
    /**
     * The verifier may trust a root, an intermediate certificate, or this one.
     * @param {Certificate[]} trusted @param {Certificate[]} others @param {number} time
     * @returns {Promise<boolean>}
     */
    leadsTo(trusted: Certificate[], others: Certificate[], time: number, between?: number): Promise<boolean>;
}
