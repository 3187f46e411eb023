"""Creates RSA keys that sign fast.  They are weaker than normal keys, so they are only for measurements.

The modulus is the product of four primes (RFC 8017 section 3.2).  A node sees an ordinary key of 2,048 bits, and
needs the same time to verify a signature.  The package `cryptography` refuses such keys, so OpenSSL is called directly.
"""
import ctypes
import hashlib
import math

from cryptography.hazmat.primitives.asymmetric import rsa
from jotchain.encoding import to_base64url
from jotchain.tokens import thumbprint
from jotchain.wallet import Wallet

from . import LoadError

EXPONENT = 65_537
KEY_BYTES = 256
NID_SHA256 = 672
DER_INTEGER, DER_SEQUENCE = 0x02, 0x30
OPENSSL = ctypes.CDLL("libcrypto.so.3")
OPENSSL.d2i_RSAPrivateKey.restype = ctypes.c_void_p


def generate_primes():
    while True:
        halves = [rsa.generate_private_key(EXPONENT, 1_024).private_numbers() for _ in range(2)]
        primes = tuple(prime for half in halves for prime in (half.p, half.q))
        if math.prod(primes).bit_length() == 8 * KEY_BYTES:
            return primes


def encode_der(value):
    """Encodes an integer, or a nested list of integers."""
    if isinstance(value, int):
        tag, content = DER_INTEGER, value.to_bytes(value.bit_length() // 8 + 1, "big")
    else:
        tag, content = DER_SEQUENCE, b"".join(map(encode_der, value))
    length = len(content).to_bytes(2, "big").lstrip(b"\0")
    return bytes([tag] if len(content) < 0x80 else [tag, 0x80 + len(length)]) + length + content


def encode_private_key(primes):
    """Returns an RSAPrivateKey (RFC 8017 appendix A.1.2)."""
    d = pow(EXPONENT, -1, math.lcm(*(prime - 1 for prime in primes)))
    p, q = primes[:2]
    others = [[r, d % (r - 1), pow(math.prod(primes[:i]), -1, r)] for i, r in enumerate(primes[2:], 2)]
    return encode_der([1, math.prod(primes), EXPONENT, d, p, q, d % (p - 1), d % (q - 1), pow(q, -1, p), others])


class FastWallet(Wallet):
    """Signs with the result of `generate_primes`.  The key stays in memory until the process ends."""

    def __init__(self, primes):
        der = encode_private_key(primes)
        self._key = ctypes.c_void_p(
            OPENSSL.d2i_RSAPrivateKey(None, ctypes.byref(ctypes.c_char_p(der)), ctypes.c_long(len(der))))
        self.jwk = {"e": "AQAB", "kty": "RSA", "n": to_base64url(math.prod(primes).to_bytes(KEY_BYTES, "big"))}
        self.key_id = thumbprint(self.jwk)

    def sign_text(self, text):
        digest = hashlib.sha256(text.encode()).digest()
        signature, length = ctypes.create_string_buffer(KEY_BYTES), ctypes.byref(ctypes.c_uint())
        if not self._key or OPENSSL.RSA_sign(NID_SHA256, digest, len(digest), signature, length, self._key) != 1:
            raise LoadError("This version of OpenSSL cannot sign with an RSA key of four primes.")
        return to_base64url(signature.raw)
