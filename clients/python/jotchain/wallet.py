# SPDX-License-Identifier: Apache-2.0
"""Private keys, and their files (docs/SPEC.md, section 8)."""
import contextlib
import hashlib
import re
import time

from cryptography.exceptions import InvalidTag
from cryptography.hazmat.primitives import keywrap
from cryptography.hazmat.primitives.asymmetric import rsa
from cryptography.hazmat.primitives.ciphers.aead import AESGCM

from .encoding import from_base64url, matches, parse_json, sha256, to_base64url
from .errors import InputError, VerificationError, WrongPassphraseError, verify
from .saved_text import list_spellings, unwrap_token
from .tokens import RS256, public_numbers, read_integer, signing_input, thumbprint

ALGORITHM = "PBES2-HS512+A256KW"
HEADER = {"alg": re.escape(ALGORITHM), "cty": r"jwk\+json", "enc": "A256GCM", "p2s": ".{11,86}", "chk?": ".*",
          "p2c": lambda count: isinstance(count, int) and 600_000 <= count <= 1_200_000}
FILE_BYTES_MAX = 65_536
CLOCK_TOLERANCE_SECONDS = 300
REGISTRATION_SECONDS = 30 * 86_400
SUBJECT_PREFIXES = {"staff": "organisation.", "first_manager": "first_manager.", "manager": "manager."}
DAMAGED = "The file is damaged, or is not a wallet file. Use its backup."


def validity(seconds):
    """Returns `iat` and `exp`.  `iat` is in the past, because the clock of a miner may be behind ours."""
    start = int(time.time()) - CLOCK_TOLERANCE_SECONDS
    return {"iat": start, "exp": start + seconds}


def _unwrap_key(header, wrapped, passphrase):
    verify(matches(HEADER, header), DAMAGED)
    salt, iterations = from_base64url(header["p2s"]), header["p2c"]
    verify(header.get("chk") in (None, to_base64url(sha256(str(iterations), salt, wrapped)[:6])), DAMAGED)
    for spelling in list_spellings(passphrase):
        key = hashlib.pbkdf2_hmac("sha512", spelling.encode(), f"{ALGORITHM}\0".encode() + salt, iterations, 32)
        with contextlib.suppress(keywrap.InvalidUnwrap):
            return keywrap.aes_key_unwrap(key, wrapped)
    raise WrongPassphraseError("The passphrase is wrong.")


def _decrypt_key(text, passphrase):
    parts = text.split(".")
    verify(len(parts) == 5, DAMAGED)
    header, wrapped, iv, ciphertext, tag = map(from_base64url, parts)
    verify((len(wrapped), len(iv), len(tag)) == (40, 12, 16), DAMAGED)
    cipher = AESGCM(_unwrap_key(parse_json(header), wrapped, passphrase))
    try:
        jwk = parse_json(cipher.decrypt(iv, ciphertext + tag, parts[0].encode()))
        numbers = [read_integer(jwk[name]) for name in ("p", "q", "d", "dp", "dq", "qi")]
        return rsa.RSAPrivateNumbers(*numbers, public_numbers(jwk)).private_key()
    except (InvalidTag, KeyError, TypeError, ValueError):
        raise VerificationError(DAMAGED) from None


class Wallet:
    """Signs with an RSA key.  `key_id` is also the id of the wallet, unless the key has replaced another one."""

    def __init__(self, private_key):
        self._key = private_key
        modulus = private_key.public_key().public_numbers().n.to_bytes(private_key.key_size // 8, "big")
        self.jwk = {"e": "AQAB", "kty": "RSA", "n": to_base64url(modulus)}
        self.key_id = thumbprint(self.jwk)

    @classmethod
    def open(cls, path, passphrase):
        with open(path, "rb") as file:
            saved = file.read(FILE_BYTES_MAX + 1)
        verify(len(saved) <= FILE_BYTES_MAX, "The file is too large for a wallet file. The limit is 64 KiB.")
        text = unwrap_token(saved)
        if text.startswith("{"):
            raise InputError(f"The key of {path} is in an HSM. Use the commands of jotchain.")
        return cls(_decrypt_key(text, passphrase))

    def sign_text(self, text):
        """Returns the RS256 signature, for tokens with other headers."""
        return to_base64url(self._key.sign(text.encode(), *RS256))

    def sign_token(self, typ, payload):
        text = signing_input(typ, self.key_id, payload)
        return f"{text}.{self.sign_text(text)}"

    def registration_request(self, name, network=None, replaces=None, organisation=None, post="staff"):
        """Returns the token with which an admin registers this key.  Without `network`, only `jotchain network create`
        accepts it.  With `replaces`, it can only replace the key of the wallet with this id.  With `organisation`,
        the wallet agrees to take `post` in the organisation with this id."""
        if replaces and organisation:
            raise InputError("A token either replaces a key or joins an organisation.")
        if post not in SUBJECT_PREFIXES:
            raise InputError("The post is staff, first_manager or manager.")
        subject = SUBJECT_PREFIXES[post] + organisation if organisation else replaces
        optional = {member: value for member, value in (("aud", network), ("sub", subject)) if value}
        required = {"name": name, "jwk": self.jwk} | validity(REGISTRATION_SECONDS)
        return self.sign_token("wallet+jwt", required | optional)
