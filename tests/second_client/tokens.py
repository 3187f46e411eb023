"""SPEC section 2: tokens and keys."""
import functools
import itertools
import re

from encoding import (base64url, canonical, from_base64url, is_hex, is_integer, require, parse_json,
                         sha256, sha256_hex)

TOKEN_MAX, BLOCK_TOKEN_MAX = 65_536, 16_384
ROLES_MAX, ROLE_BYTES_MAX = 320, 12_000  # of a list of roles in version 4
TYPS = ("block+jwt", "transaction+jwt", "wallet+jwt", "function+jwt", "proof+jwt", "vote+jwt",
        "link+jwt", "login+jwt", "at+jwt", "reader+jwt", "contract+jwt")
KID = r"(?P<kid>[A-Za-z0-9_-]{43})"
HEADERS = [re.compile(r"\{" + ",".join(order) + r"\}\Z") for order in itertools.permutations(
    ['"alg":"RS256"', f'"kid":"{KID}"', r'"typ":"(?P<typ>[^"\\]*)"'])]
ROCA_PRIMES = (11, 13, 17, 19, 37, 53, 61, 71, 73, 79, 97, 103, 107, 109, 127, 151, 157)
# RFC 8017 section 9.2: DigestInfo of SHA-256.
DIGEST_INFO = bytes.fromhex("3031300d060960864801650304020105000420")


class Key:
    """A public key with exponent 65537."""

    def __init__(self, modulus_text, modulus):
        self.modulus = modulus
        self.size = (modulus.bit_length() + 7) // 8
        self.bits = modulus.bit_length()
        self.jwk = {"e": "AQAB", "kty": "RSA", "n": modulus_text}
        self.kid = base64url(sha256(canonical(self.jwk).encode()))

    def signed(self, token):
        """Rule 2.09 (RSASSA-PKCS1-v1_5)."""
        if len(token.signature) != self.size:
            return False
        number = int.from_bytes(token.signature, "big")
        if number >= self.modulus:
            return False
        tail = DIGEST_INFO + sha256(token.signing_input.encode())
        expected = b"\0\1" + b"\xff" * (self.size - len(tail) - 3) + b"\0" + tail
        return pow(number, 65537, self.modulus) == int.from_bytes(expected, "big")


@functools.lru_cache(maxsize=None)
def roca_residues():
    return [(p, {pow(65537, k, p) for k in range(p)}) for p in ROCA_PRIMES]


@functools.lru_cache(maxsize=4096)
def key_of_modulus(text):
    octets = from_base64url(text)
    require(octets and octets[0] & 0x80 and octets[-1] & 1, "2.07")
    modulus = int.from_bytes(octets, "big")
    require(modulus.bit_length() in (2048, 3072, 4096), "2.07")
    require(any(modulus % p not in group for p, group in roca_residues()), "2.07")
    return Key(text, modulus)


def read_key(jwk, bits_max):
    """Reads a JWK. Rules 2.05 to 2.07."""
    require(isinstance(jwk, dict), "2.06", "/jwk")
    require(set(jwk) == {"kty", "n", "e"}, "2.05", "/jwk")
    require(all(isinstance(part, str) for part in jwk.values()), "2.06", "/jwk")
    require(jwk["kty"] == "RSA", "2.06", "/jwk/kty")
    require(jwk["e"] == "AQAB", "2.07", "/jwk/e")
    key = key_of_modulus(jwk["n"])
    require(key.bits <= bits_max, "2.07", "/jwk/n")
    return key


class Token:
    def __init__(self, text, header, typ, kid, payload, signature):
        self.text, self.header, self.typ, self.kid = text, header, typ, kid
        self.octets, self.signature = payload, signature
        self.signing_input = text[:text.rindex(".")]
        self.id = sha256_hex(text)
        self.payload = None


THUMBPRINT = re.compile(r"[A-Za-z0-9_-]{42}[AEIMQUYcgkosw048]\Z")


def is_thumbprint(text):
    """Returns whether the text is base64url of 32 bytes."""
    return bool(THUMBPRINT.match(text))


def split_token(text, typs, limit=TOKEN_MAX):
    """Checks the syntax of a token except its payload."""
    require(len(text) <= limit, "2.01")
    parts = text.split(".")
    require(len(parts) == 3 and all(parts), "2.02")
    header, payload, signature = map(from_base64url, parts)
    found = None
    if header.isascii():
        found = next((m for m in (h.match(header.decode()) for h in HEADERS) if m), None)
    require(found and found["typ"] in TYPS and is_thumbprint(found["kid"]), "2.03")
    require(found["typ"] in typs, "2.04")
    return Token(text, header.decode(), found["typ"], found["kid"], payload, signature)


def open_token(text, typs, limit=TOKEN_MAX):
    """Checks the syntax of a token and parses its payload."""
    token = split_token(text, typs, limit)
    token.payload = parse_json(token.octets)
    return token


def check_members(value, required, optional=()):
    """Rule 2.05."""
    require(isinstance(value, dict), "2.05")
    require(set(required) <= set(value) <= {*required, *optional}, "2.05")


def is_label(value):
    return (isinstance(value, str) and 1 <= len(value) <= 64
            and not any(ord(c) < 0x20 or 0x7F <= ord(c) < 0xA0 for c in value))


NAME = re.compile(r"[a-z][a-z0-9_]{0,63}\Z")


def is_name(value):
    return isinstance(value, str) and bool(NAME.match(value))


def are_names(value: object, most: int) -> bool:
    """Returns whether the value is a list of at most `most` sorted, distinct names."""
    return (isinstance(value, list) and len(value) <= most and all(map(is_name, value))
            and all(a < b for a, b in zip(value, value[1:])))


def are_roles(value: object, version: int, most_before_version_4: int = 16) -> bool:
    """Returns whether the value is a list of roles within the limits of this protocol version."""
    if version < 4:
        return are_names(value, most_before_version_4)
    return are_names(value, ROLES_MAX) and sum(map(len, value)) <= ROLE_BYTES_MAX


def check_transaction(payload):
    check_members(payload, ("aud", "seq", "iat", "exp", "actions"))
    require(is_hex(payload["aud"]), "2.06", "/aud")
    require(is_integer(payload["seq"], 1), "2.06", "/seq")
    require(is_integer(payload["iat"]), "2.06", "/iat")
    require(is_integer(payload["exp"]), "2.06", "/exp")
    actions = payload["actions"]
    require(isinstance(actions, list) and 1 <= len(actions) <= 64, "2.06", "/actions")
    for action in actions:
        require(isinstance(action, dict) and isinstance(action.get("action"), str)
                and len(action["action"].encode()) <= 64, "2.06", "/actions")


def check_vote(token):
    """Rules 2.05 and 2.06. Header and payload have exactly one valid form."""
    payload = token.payload
    check_members(payload, ("aud", "source", "target"))
    require(is_hex(payload["aud"]), "2.06", "/aud")
    for end, members in (("source", {"height", "id"}), ("target", {"finality", "height", "id"})):
        require(isinstance(payload[end], dict) and set(payload[end]) == members
                and is_integer(payload[end]["height"]) and is_hex(payload[end]["id"]), "2.06", end)
    require(is_hex(payload["target"]["finality"]), "2.06", "/target/finality")
    require(payload["target"]["height"] > payload["source"]["height"], "2.06", "/target/height")
    header = '{"alg":"RS256","kid":"%s","typ":"vote+jwt"}' % token.kid
    require(token.header == header and token.octets == canonical(payload).encode(), "2.06")


def open_wallet_token(text, bits_max):
    """Checks everything about a wallet token that does not depend on the state."""
    token = open_token(text, ("wallet+jwt",))
    payload = token.payload
    check_members(payload, ("name", "jwk", "iat", "exp"), ("aud", "sub"))
    key = read_key(payload["jwk"], bits_max)
    require(is_label(payload["name"]), "2.06", "/name")
    require(is_integer(payload["iat"]), "2.06", "/iat")
    require(is_integer(payload["exp"], -2**53 + 1), "2.06", "/exp")
    require(token.kid == key.kid, "2.10")
    require(key.signed(token), "2.09")
    return token, key


def open_entry(text):
    """Checks the syntax and the payload of an entry."""
    token = open_token(text, ("transaction+jwt", "vote+jwt"))
    if token.typ == "vote+jwt":
        check_vote(token)
    else:
        check_transaction(token.payload)
    return token


def check_function(payload, reserved_collections, version):
    """Rules 2.05 and 2.06, and then 5.09 for the collections."""
    check_members(payload, ("name", "version", "params", "image", "cells", "gas_max", "collections",
                            "roles", "iat"), ("source",))
    require(is_name(payload["name"]), "2.06", "/name")
    require(is_integer(payload["version"], 1), "2.06", "/version")
    require(isinstance(payload["image"], str), "2.06", "/image")
    require(is_integer(payload["cells"]), "2.06", "/cells")
    require(is_integer(payload["gas_max"]), "2.06", "/gas_max")
    names_max = 64 if version >= 4 else 16
    require(are_names(payload["collections"], names_max), "2.06", "/collections")
    require(are_names(payload["roles"], names_max), "2.06", "/roles")
    require(is_integer(payload["iat"]), "2.06", "/iat")
    require(isinstance(payload.get("source", ""), str), "2.06", "/source")
    require(not set(payload["collections"]) & reserved_collections, "5.09", "/collections")
