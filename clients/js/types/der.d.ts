export declare const DAMAGED = "A time stamp or a certificate is damaged.";
export declare class Der {
    tag: number;
    bytes: Uint8Array<ArrayBuffer>;
    content: Uint8Array<ArrayBuffer>;
    /** Reads the value at the beginning of the bytes. @param {Uint8Array} bytes */
    constructor(bytes: Uint8Array);
    get items(): Der[];
    /** The content in hexadecimal, in which object identifiers and names are compared. */
    get hex(): string;
    /** Follows the indexes through nested values. @param {number[]} path @returns {Der} */
    at(...path: number[]): Der;
    /** @param {number} tag */
    find(tag: number): Der | undefined;
    /** The value that an octet string contains. */
    get inner(): Der;
    get text(): string;
    /** A UTCTime or a GeneralizedTime, in whole seconds since 1970. */
    get seconds(): number;
}
