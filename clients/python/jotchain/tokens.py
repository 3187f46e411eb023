# SPDX-License-Identifier: Apache-2.0
"""Tokens and public keys, as section 2 of docs/SPEC.md defines them."""
from cryptography.exceptions import InvalidSignature
from cryptography.hazmat.primitives import hashes
from cryptography.hazmat.primitives.asymmetric import padding, rsa

from .encoding import canonical_json, decode_json, encode_json, from_base64url, matches, sha256, to_base64url
from .errors import verify

RS256 = padding.PKCS1v15(), hashes.SHA256()
KEY_ID = "[A-Za-z0-9_-]{43}"
TOKEN_BYTES_MAX = 1_048_576


def thumbprint(jwk):
    return to_base64url(sha256(canonical_json(jwk)))


def signing_input(typ, kid, payload, whitespace=""):
    header = encode_json({"alg": "RS256", "kid": kid, "typ": typ})
    return header + "." + to_base64url(canonical_json(payload) + whitespace.encode())


def read_token(text, typ):
    """Returns `kid` and the payload.  Does not verify the signature."""
    message = f"The text is not a token of the type {typ}."
    verify(len(text) <= TOKEN_BYTES_MAX and text.count(".") == 2, message)
    header, payload = map(decode_json, text.split(".")[:2])
    verify(matches({"alg": "RS256", "kid": KEY_ID, "typ": lambda given: given == typ}, header)
           and len(encode_json(header)) == text.index(".") and isinstance(payload, dict), message)
    return header["kid"], payload


def read_integer(text):
    return int.from_bytes(from_base64url(text), "big")


def is_public_key(jwk):
    if not matches({"e": "AQAB", "kty": "RSA", "n": ".*"}, jwk):
        return False
    modulus = from_base64url(jwk["n"])
    return len(modulus) in (256, 384, 512) and modulus[0] >= 0x80 and modulus[-1] % 2 == 1


def public_numbers(jwk):
    return rsa.RSAPublicNumbers(read_integer(jwk["e"]), read_integer(jwk["n"]))


def is_signed_by(jwk, text, signature):
    try:
        public_numbers(jwk).public_key().verify(from_base64url(signature), text.encode(), *RS256)
    except InvalidSignature:
        return False
    return len(signature) == len(jwk["n"])
