import type { PublicKey } from "./types.js";
export declare const RS256: {
    name: string;
    hash: string;
};
/** @param {PublicKey} key */
export declare const thumbprint: ({ e, kty, n }: PublicKey) => Promise<string>;
/** @param {string} typ @param {string} kid @param {object} payload */
export declare const signingInput: (typ: string, kid: string, payload: object, whitespace?: string) => string;
/** Splits a token.  Does not verify its signature. @param {string} text @param {string} typ */
export declare function readToken(text: string, typ: string): {
    kid: string;
    payload: Record<string, any>;
    input: string;
    signature: string;
};
/** @param {unknown} key */
export declare function isPublicKey(key: unknown): boolean;
/** @param {PublicKey} jwk @param {string} input @param {string} signature */
export declare function isSignedBy(jwk: PublicKey, input: string, signature: string): Promise<boolean>;
/**
 * Reads a token that the key in its own member `jwk` has signed, such as a registration request.
 * @param {string} text @param {string} typ
 */
export declare function readSelfSignedToken(text: string, typ: string): Promise<{
    kid: string;
    payload: Record<string, any>;
}>;
