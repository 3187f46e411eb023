/** Joins bytes and the UTF-8 of texts. @param {(string | Uint8Array)[]} parts */
export function toBytes(...parts: (string | Uint8Array)[]): Uint8Array;
/** @param {string | Uint8Array} data */
export function toBase64url(data: string | Uint8Array): string;
/** Accepts only what `toBase64url` writes. @param {string} text */
export function fromBase64url(text: string): Uint8Array;
/**
 * Writes canonical JSON, without members that are undefined.  Refuses what nodes would refuse.
 * @param {unknown} value @returns {string}
 */
export function canonicalJson(value: unknown, depth?: number): string;
/** Unlike JSON.parse, refuses duplicate members and fractions. @param {Uint8Array} bytes */
export function parseJson(bytes: Uint8Array): any;
export function randomBytes(count: number): Uint8Array;
export function sha256(...parts: (string | Uint8Array)[]): Promise<Uint8Array>;
export function toHex(bytes: Uint8Array): string;
export function fromHex(text: string): Uint8Array;
export function hashText(text: string): Promise<string>;
export function isObject(value: unknown): value is Record<string, any>;
export function encodeJson(value: unknown): string;
export function decodeJson(text: string): any;
