"""make_signatures.py [--check]: writes signatures.json, or checks that it is up to date.  README.md describes the file.

No library signs a malformed block, so this script pads and exponentiates by itself (RFC 8017 sections 8.2 and 9)."""
import hashlib
import hmac
import itertools
import json
import math
import random

from cryptography.hazmat.primitives.asymmetric import ec
from make_attacks import RECIPIENT, SIGNER, Key, encode, point_of, write_or_check, x25519_jwk

RANDOM = random.Random(1)
EXPONENT = 65537
MESSAGE = b"header.payload"
OCTET_STRING, NULL, OID, SEQUENCE = 0x04, 0x05, 0x06, 0x30
OIDS = {name: bytes.fromhex(oid) for name, oid in {
    "sha1": "2b0e03021a", "sha224": "608648016503040204", "sha256": "608648016503040201",
    "sha384": "608648016503040202", "sha512": "608648016503040203", "sha3_256": "608648016503040208"}.items()}
PRIMES = [prime for name in ("alice", "bob", "carol") for numbers in [Key(name).private.private_numbers()]
          for prime in (numbers.p, numbers.q)]


def encode_number(number):
    return encode(number.to_bytes((number.bit_length() + 7) // 8))


def rsa_jwk(modulus, exponent=EXPONENT):
    return {"e": encode_number(exponent), "kty": "RSA", "n": encode_number(modulus)}


class RawKey:
    """A key whose modulus is a product of primes of tests/keys.  A verifier cannot tell how many there are, and a
    search for larger primes would be slow."""

    def __init__(self, bits):
        self.primes = next(primes for primes in itertools.combinations(PRIMES, bits // 1024)
                           if math.prod(primes).bit_length() == bits)
        self.modulus = math.prod(self.primes)
        self.size = bits // 8

    def sign_block(self, block):
        number = int.from_bytes(block)
        assert len(block) == self.size and number < self.modulus
        signature = 0
        for prime in self.primes:  # the Chinese remainder theorem
            others = self.modulus // prime
            signature += pow(number, pow(EXPONENT, -1, prime - 1), prime) * others * pow(others, -1, prime)
        return (signature % self.modulus).to_bytes(self.size)

    def pad(self, content):
        return b"\0\1" + b"\xff" * (self.size - len(content) - 3) + b"\0" + content

    def sign(self, message, algorithm="sha256"):
        return self.sign_block(self.pad(digest_info(hashlib.new(algorithm, message).digest(), algorithm)))


def der(tag, content):
    return bytes([tag, len(content)]) + content


def digest_info(digest, algorithm="sha256", changed=None, write=der):
    """Encodes the element with the name `changed` with the function `write`."""
    def element(name, tag, content):
        return (write if name == changed else der)(tag, content)
    identifier = element("OID", OID, OIDS[algorithm]) + element("NULL", NULL, b"")
    return element("DigestInfo", SEQUENCE,
                   element("AlgorithmIdentifier", SEQUENCE, identifier) + element("digest", OCTET_STRING, digest))


def flip(data, index, bits=1):
    changed = bytearray(data)
    changed[index] ^= bits
    return bytes(changed)


def misencodings(tag, content):
    """Yields what a lenient or careless parser of ASN.1 could take for this element."""
    size, correct, garbage = len(content), der(tag, content), RANDOM.randbytes(4)
    lengths = {"the long form of the length": bytes([0x81, size]),
               "a length with a leading zero": bytes([0x82, 0, size]),
               "a length that is too large": bytes([size + 1]), "a length that is too small": bytes([(size - 1) % 256]),
               "the reserved length": b"\xff", "an indefinite length without an end": b"\x80",
               "a length that overflows 32 bits": b"\x85" + (2**32 + size).to_bytes(5),
               "a length that overflows 64 bits": b"\x89" + (2**64 + size).to_bytes(9),
               "the length 2^31": b"\x84" + (2**31).to_bytes(4)}
    lengths |= {f"the length 2^{bits} - 1": bytes([0x80 + (bits + 7) // 8]) + (2**bits - 1).to_bytes((bits + 7) // 8)
                for bits in (31, 32, 64)}
    for name, length in lengths.items():
        yield name, bytes([tag]) + length + content
    for name, end in {"zeros": b"\0\0", "one zero": b"\0", "an element": der(NULL, b"") + b"\0\0"}.items():
        yield f"an indefinite length that ends with {name}", bytes([tag, 0x80]) + content + end
    for bits in 0x01, 0x02, 0x20, 0x40, 0x80:
        yield f"the tag {tag ^ bits:#04x}", der(tag ^ bits, content)
    yield "the long form of the tag", bytes([tag | 0x1F, tag & 0x1F, size]) + content
    for name, extra in {"zeros": b"\0\0", "NULL": der(NULL, b""), "garbage": der(OCTET_STRING, garbage)}.items():
        yield f"{name} before it", extra + correct
        yield f"{name} after it", correct + extra
        yield f"{name} before its content", der(tag, extra + content)
        yield f"{name} after its content", der(tag, content + extra)
    yield "missing", b""
    yield "only the tag", bytes([tag])
    yield "a truncated length", bytes([tag, 0x81])
    yield "twice", correct * 2
    yield "inside a sequence", der(SEQUENCE, correct)
    yield "constructed of two parts", der(tag | 0x20, der(tag, content[:1]) + der(tag, content[1:]))
    if content:
        yield "replaced with NULL", der(NULL, b"")
        yield "empty", der(tag, b"")
        yield "without its first byte", der(tag, content[1:])
        yield "without its last byte", der(tag, content[:-1])
        yield "another first byte", der(tag, flip(content, 0))
        yield "another last byte", der(tag, flip(content, -1))


def wrong_digest_infos(digest):
    elements = {"DigestInfo": (SEQUENCE, digest_info(digest)[2:]),
                "AlgorithmIdentifier": (SEQUENCE, der(OID, OIDS["sha256"]) + der(NULL, b"")),
                "OID": (OID, OIDS["sha256"]), "NULL": (NULL, b""), "digest": (OCTET_STRING, digest)}
    for element, (tag, content) in elements.items():
        for name, wrong in misencodings(tag, content):
            yield f"{element}: {name}", digest_info(digest, changed=element, write=lambda *_, wrong=wrong: wrong)
    for algorithm in OIDS:
        if algorithm != "sha256":
            yield f"the digest of SHA-256 with the OID of {algorithm}", digest_info(digest, algorithm)
    yield "the digest without DigestInfo", digest


def wrong_paddings(key, content):
    block = key.pad(content)
    separator = key.size - len(content) - 1
    yield "the first byte is 1", flip(block, 0)
    for block_type in 0, 2, 0xFF:
        yield f"block type {block_type}", flip(block, 1, 1 ^ block_type)
    for index in 2, RANDOM.randrange(3, separator - 1), separator - 1:
        yield f"0xfe in byte {index} of the padding", flip(block, index)
        yield f"zero in byte {index} of the padding", flip(block, index, 0xFF)
    yield "no separator", flip(block, separator, 0xFF)
    yield "the separator is 1", flip(block, separator)
    yield "only zeros as padding", content.rjust(key.size, b"\0")
    yield "the padding of encryption", b"\0\2" + bytes(RANDOM.choices(range(1, 256), k=separator - 2)) + b"\0" + content
    yield "padding that starts one byte late", b"\0" + block[:2] + block[3:]
    for length in 0, 7, 8:
        start = b"\0\1" + b"\xff" * length + b"\0" + content
        yield f"{length} bytes of padding, and garbage at the end", start + RANDOM.randbytes(key.size - len(start))


def pss_block(key, algorithm, salt_size):
    def digest(data):
        return hashlib.new(algorithm, data).digest()
    salt = RANDOM.randbytes(salt_size)
    salted = digest(bytes(8) + digest(MESSAGE) + salt)
    data = (b"\1" + salt).rjust(key.size - len(salted) - 1, b"\0")
    mask = b"".join(digest(salted + counter.to_bytes(4)) for counter in range(key.size // len(salted)))
    masked = bytes(a ^ b for a, b in zip(data, mask[:len(data)], strict=True))
    return bytes([masked[0] & 0x7F]) + masked[1:] + salted + b"\xbc"


def signatures_of_other_algorithms(key):
    for algorithm in OIDS:
        if algorithm != "sha256":
            yield f"PKCS #1 v1.5 with {algorithm}", key.sign(MESSAGE, algorithm)
    for bits in 256, 384, 512:
        yield f"PS{bits}", key.sign_block(pss_block(key, f"sha{bits}", bits // 8))
        yield f"HS{bits} with the modulus", hmac.digest(key.modulus.to_bytes(key.size), MESSAGE, f"sha{bits}")
    yield "PS256 without salt", key.sign_block(pss_block(key, "sha256", 0))
    for r, s in itertools.product((0, 1), repeat=2):
        yield f"ES256 with r = {r} and s = {s}", r.to_bytes(32) + s.to_bytes(32)


def wrong_numbers(key):
    signature, modulus = key.sign(MESSAGE), key.modulus
    number = int.from_bytes(signature)
    for name, value in {"0": 0, "1": 1, "n - 1": modulus - 1, "n": modulus, "n + 1": modulus + 1,
                        "n - s": modulus - number, "all bits set": 256**key.size - 1,
                        "a random number": RANDOM.randrange(modulus)}.items():
        yield name, value.to_bytes(key.size)
    yield "s + n", (number + modulus).to_bytes(key.size + 1).lstrip(b"\0")
    yield "the padded block itself", key.pad(digest_info(hashlib.sha256(MESSAGE).digest()))
    yield "the bytes in reverse order", signature[::-1]
    yield "empty", b""
    yield "without the last byte", signature[:-1]
    yield "a zero byte in front", b"\0" + signature
    yield "a zero byte at the end", signature + b"\0"
    yield "the signature of another message", key.sign(MESSAGE + b".")


def find_message(condition):
    return next(message for number in itertools.count() if condition(message := str(number).encode()))


def cases_of_every_size(key):
    """Yields whether the signature is valid, the name of the case, the message and the signature."""
    messages = {"an ordinary message": MESSAGE, "an empty message": b"", "a message of zeros": bytes(32),
                "a digest that starts with zero": find_message(lambda text: hashlib.sha256(text).digest()[0] == 0),
                "a digest that ends with zero": find_message(lambda text: hashlib.sha256(text).digest()[-1] == 0)}
    for name, message in messages.items():
        yield True, name, message, key.sign(message)
    for name, block in wrong_paddings(key, digest_info(hashlib.sha256(MESSAGE).digest())):
        yield False, name, MESSAGE, key.sign_block(block)
    for name, signature in wrong_numbers(key):
        yield False, name, MESSAGE, signature


def cases_of_2048_bits(key):
    assert key.modulus == SIGNER.modulus  # the library signs much faster, which the searches need
    message = find_message(lambda text: SIGNER.sign(text)[0] == 0)
    yield True, "a signature that starts with zero", message, key.sign(message)
    yield False, "a signature without its leading zero", message, key.sign(message)[1:]
    message = find_message(lambda text: int.from_bytes(SIGNER.sign(text)) + key.modulus < 256**key.size)
    unreduced = int.from_bytes(key.sign(message)) + key.modulus
    yield False, "s + n with the size of n", message, unreduced.to_bytes(key.size)
    for name, content in wrong_digest_infos(hashlib.sha256(MESSAGE).digest()):
        yield False, name, MESSAGE, key.sign_block(key.pad(content))
    for name, signature in signatures_of_other_algorithms(key):
        yield False, name, MESSAGE, signature


def roca_modulus(bits):
    """Returns a number with the residues of a key that has the weakness CVE-2017-15361."""
    primorial = math.prod(number for number in range(2, 702) if all(number % divisor for divisor in range(2, number)))
    multiple = RANDOM.randrange(2**(bits - 1) // primorial + 1, 2**bits // primorial)
    return multiple * primorial + pow(EXPONENT, RANDOM.getrandbits(256), primorial)


def refused_keys():
    for bits in 512, 1024, 2040, 2047, 2049, 4097:
        yield f"a modulus of {bits} bits", rsa_jwk(RANDOM.getrandbits(bits) | 2**(bits - 1) | 1)
    for bits in 2048, 3072, 4096:
        yield f"ROCA with {bits} bits", rsa_jwk(roca_modulus(bits))
    yield "an even modulus", rsa_jwk(SIGNER.modulus + 1)
    for exponent in 0, 1, 3, EXPONENT - 1, 2**32 + EXPONENT:
        yield f"the exponent {exponent}", rsa_jwk(SIGNER.modulus, exponent)
    for name, value in ("use", "enc"), ("key_ops", ["encrypt"]), ("alg", "RSA1_5"), ("alg", "PS256"), ("alg", "RS512"):
        yield f"{name} {json.dumps(value)}", SIGNER.jwk | {name: value}
    for kind in "EC", "OKP", "oct":
        yield f"kty {kind} with the members of RSA", SIGNER.jwk | {"kty": kind}
    point = ec.derive_private_key(RANDOM.getrandbits(200), ec.SECP256R1()).public_key().public_numbers()
    elliptic = {"crv": "P-256", "kty": "EC", "x": encode(point.x.to_bytes(32)), "y": encode(point.y.to_bytes(32))}
    yield "a key on P-256", elliptic
    yield "kty RSA with the members of EC", elliptic | {"kty": "RSA"}
    yield "a key on X25519", x25519_jwk(point_of(RECIPIENT))
    for size in 0, 16, 32, 64:
        yield f"a symmetric key of {size} bytes", {"k": encode(RANDOM.randbytes(size)), "kty": "oct"}
    yield "a key set", {"keys": [SIGNER.jwk]}


def main():
    keys = {bits: RawKey(bits) for bits in (2048, 3072, 4096)}
    cases = [(bits, *case) for bits, key in keys.items() for case in cases_of_every_size(key)]
    cases += [(2048, *case) for case in cases_of_2048_bits(keys[2048])]
    # Two changes can give the same bytes.  The verdict is part of the key, so that a contradiction fails the test.
    cases = {(valid, message, signature, bits): name for bits, valid, name, message, signature in cases}
    parts = {"keys": [rsa_jwk(key.modulus) for key in keys.values()],
             "signatures": [{"name": name, "key": list(keys).index(bits), "valid": valid, "message": encode(message),
                             "signature": encode(signature)}
                            for (valid, message, signature, bits), name in cases.items()],
             "refused_keys": [{"name": name, "jwk": jwk} for name, jwk in refused_keys()]}
    lists = (f'"{name}": [\n' + ",\n".join(map(json.dumps, items)) + "\n]" for name, items in parts.items())
    write_or_check("signatures", "{" + ",\n".join(lists) + "}\n")


main()
