// SPDX-License-Identifier: Apache-2.0
// Tokens and public keys, as section 2 of docs/SPEC.md defines them.
/** @import {PublicKey} from "./types.js" */
import {
  canonicalJson, decodeJson, encodeJson, fromBase64url, isObject, sha256, toBase64url, toBytes,
} from "./encoding.js";
import {verify} from "./errors.js";

export const RS256 = {name: "RSASSA-PKCS1-v1_5", hash: "SHA-256"};
const TOKEN_BYTES_MAX = 1_048_576;

/** @param {PublicKey} key */
export const thumbprint = async ({e, kty, n}) =>
  toBase64url(await sha256(canonicalJson({e, kty, n})));

/** @param {string} typ @param {string} kid @param {object} payload */
export const signingInput = (typ, kid, payload, whitespace = "") =>
  `${encodeJson({alg: "RS256", kid, typ})}.${toBase64url(canonicalJson(payload) + whitespace)}`;

/** Splits a token.  Does not verify its signature. @param {string} text @param {string} typ */
export function readToken(text, typ) {
  const parts = text.length <= TOKEN_BYTES_MAX ? text.split(".") : [];
  const message = `The text is not a token of the type ${typ}.`;
  verify(parts.length === 3, message);
  const [header, payload] = parts.slice(0, 2).map(decodeJson);
  const kid = typeof header?.kid === "string" ? String(header.kid) : "";
  verify(canonicalJson(header) === canonicalJson({alg: "RS256", kid, typ}) &&
    encodeJson(header).length === parts[0].length && isObject(payload), message);
  return {kid, payload, input: `${parts[0]}.${parts[1]}`, signature: parts[2]};
}

/** @param {unknown} key */
export function isPublicKey(key) {
  if (!isObject(key) || Object.keys(key).length !== 3) return false;
  const modulus = fromBase64url(key.n);
  return key.kty === "RSA" && key.e === "AQAB" && [256, 384, 512].includes(modulus.length) &&
    modulus[0] >= 0x80 && modulus[modulus.length - 1] % 2 === 1;
}

/** @param {PublicKey} jwk @param {string} input @param {string} signature */
export async function isSignedBy(jwk, input, signature) {
  const key = await crypto.subtle.importKey("jwk", jwk, RS256, false, ["verify"]);
  return signature.length === jwk.n.length &&
    crypto.subtle.verify(RS256, key, fromBase64url(signature), toBytes(input));
}

/**
 * Reads a token that the key in its own member `jwk` has signed, such as a registration request.
 * @param {string} text @param {string} typ
 */
export async function readSelfSignedToken(text, typ) {
  const {kid, payload, input, signature} = readToken(text, typ);
  verify(isPublicKey(payload.jwk) && await thumbprint(payload.jwk) === kid &&
    await isSignedBy(payload.jwk, input, signature), "The signature of the token is wrong.");
  return {kid, payload};
}
