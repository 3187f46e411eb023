/** Splits a token.  Does not verify its signature. @param {string} text @param {string} typ */
export function readToken(text: string, typ: string): {
    kid: string;
    payload: Record<string, any>;
    input: string;
    signature: string;
};
/** @param {unknown} key */
export function isPublicKey(key: unknown): boolean;
/** @param {PublicKey} jwk @param {string} input @param {string} signature */
export function isSignedBy(jwk: PublicKey, input: string, signature: string): Promise<boolean>;
/**
 * Reads a token that the key in its own member `jwk` has signed, such as a registration request.
 * @param {string} text @param {string} typ
 */
export function readSelfSignedToken(text: string, typ: string): Promise<{
    kid: string;
    payload: Record<string, any>;
}>;
export namespace RS256 {
    let name: string;
    let hash: string;
}
export function thumbprint({ e, kty, n }: PublicKey): Promise<string>;
export function signingInput(typ: string, kid: string, payload: object, whitespace?: string): string;
import type { PublicKey } from "./types.js";
