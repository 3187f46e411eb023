"""Decrypts what nodes encrypt: key files, `private.log` and deposits."""
import hashlib
import json
import re
import struct

from cryptography.hazmat.primitives.asymmetric.x25519 import X25519PublicKey
from cryptography.hazmat.primitives.ciphers.aead import AESGCM
from cryptography.hazmat.primitives.keywrap import aes_key_unwrap

from encoding import base64url, from_base64url


def decrypt(jwe, algorithm, content_key):
    """`content_key` is a function of the header and the wrapped key."""
    parts = jwe.strip().split(".")
    header, wrapped, iv, ciphertext, tag = map(from_base64url, parts)
    header = json.loads(header)
    if (header["alg"], header["enc"]) != (algorithm, "A256GCM"):
        raise ValueError("the JWE has other algorithms")
    return AESGCM(content_key(header, wrapped)).decrypt(iv, ciphertext + tag, parts[0].encode())


def decrypt_key_file(jwe, passphrase):
    def content_key(header, wrapped):
        salt = header["alg"].encode() + b"\0" + from_base64url(header["p2s"])
        return aes_key_unwrap(hashlib.pbkdf2_hmac("sha512", passphrase.encode(), salt, header["p2c"], 32), wrapped)
    return json.loads(decrypt(jwe, "PBES2-HS512+A256KW", content_key))


def decrypt_deposit(jwe, private_key):
    """Returns the disclosure."""
    def content_key(header, wrapped):
        shared = private_key.exchange(X25519PublicKey.from_public_bytes(from_base64url(header["epk"]["x"])))
        info = struct.pack(">I", len(header["alg"])) + header["alg"].encode() + struct.pack(">III", 0, 0, 256)
        return aes_key_unwrap(hashlib.sha256(struct.pack(">I", 1) + shared + info).digest(), wrapped)
    return decrypt(jwe, "ECDH-ES+A256KW", content_key).decode()


def read_private_line(plain: bytes) -> dict[str, str]:
    flags, rest = plain[0], plain[38:]
    if flags & 8:
        rest = rest[70 if rest[0] == 2 else 38:]
    if flags & 16:
        return {"disclosure": base64url(b'["%s",%s]' % (base64url(rest[:16]).encode(), rest[16:]))}
    name, ids = {1: ("disclosure", 1), 2: ("deposit", 3), 3: ("token", 2)}[flags & 3]
    return {name: rest[32 * ids:].decode()}


def decrypt_private_log(log, key_set):
    """Returns the text of each line under the name of its kind. `key_set` is the content of `private.jwe`."""
    cipher = AESGCM(next(from_base64url(jwk["k"]) for jwk in key_set["keys"] if jwk["kty"] == "oct"))
    bodies = [re.sub(b"=(.)", lambda escaped: bytes([escaped[1][0] ^ 64]), line[25:])
              for line in log.split(b"\n")[:-1] if line == line.strip(b" ")]
    return [read_private_line(cipher.decrypt(body[:12], body[12:], None)) for body in bodies]
