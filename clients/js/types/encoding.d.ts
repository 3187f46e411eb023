/** Joins bytes and the UTF-8 of texts. @param {(string | Uint8Array)[]} parts */
export declare function toBytes(...parts: (string | Uint8Array)[]): Uint8Array<ArrayBuffer>;
/** @param {number} count */
export declare const randomBytes: (count: number) => Uint8Array<ArrayBuffer>;
/** @param {(string | Uint8Array)[]} parts */
export declare const sha256: (...parts: (string | Uint8Array)[]) => Promise<Uint8Array<ArrayBuffer>>;
/** @param {Uint8Array} bytes */
export declare const toHex: (bytes: Uint8Array) => string;
/** @param {string} text */
export declare const fromHex: (text: string) => Uint8Array<ArrayBuffer>;
/** @param {string} text */
export declare const hashText: (text: string) => Promise<string>;
/** @param {string | Uint8Array} data */
export declare function toBase64url(data: string | Uint8Array): string;
/** Accepts only what `toBase64url` writes. @param {string} text */
export declare function fromBase64url(text: string): Uint8Array<ArrayBuffer>;
/** @param {unknown} value @returns {value is Record<string, any>} */
export declare const isObject: (value: unknown) => value is Record<string, any>;
/**
 * Writes canonical JSON, without members that are undefined.  Refuses what nodes would refuse.
 * @param {unknown} value @returns {string}
 */
export declare function canonicalJson(value: unknown, depth?: number): string;
/** Unlike JSON.parse, refuses duplicate members and fractions. @param {Uint8Array} bytes */
export declare function parseJson(bytes: Uint8Array): any;
/** @param {unknown} value */
export declare const encodeJson: (value: unknown) => string;
/** @param {string} text */
export declare const decodeJson: (text: string) => any;
