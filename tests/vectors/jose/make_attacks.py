"""make_attacks.py [--check]: writes attacks.json, or checks that it is up to date.  README.md describes the file."""
import base64
import hashlib
import hmac
import json
import pathlib
import sys

from cryptography.hazmat.primitives import hashes
from cryptography.hazmat.primitives.asymmetric import padding, x25519
from cryptography.hazmat.primitives.ciphers.aead import AESGCM
from cryptography.hazmat.primitives.keywrap import aes_key_wrap
from cryptography.hazmat.primitives.serialization import Encoding, PublicFormat, load_pem_private_key

HERE = pathlib.Path(__file__).resolve().parent
TYP, AUDIENCE, NOW = "transaction+jwt", "ab" * 32, 1_700_000_000
CONTENT_KEY, RECIPIENT_KEY = b"k" * 32, b"r" * 32
RECIPIENT = x25519.X25519PrivateKey.from_private_bytes(RECIPIENT_KEY)


def encode(data):
    return base64.urlsafe_b64encode(data.encode() if isinstance(data, str) else data).decode().rstrip("=")


def compact(members):
    return json.dumps({name: value for name, value in members.items() if value is not None}, separators=(",", ":"))


class Key:
    def __init__(self, name):
        self.private = load_pem_private_key((HERE.parents[1] / f"keys/{name}.pem").read_bytes(), None)
        self.public = self.private.public_key()
        self.modulus = self.public.public_numbers().n
        self.jwk = {"e": "AQAB", "kty": "RSA", "n": encode(self.modulus.to_bytes(256))}
        self.kid = encode(hashlib.sha256(compact(self.jwk).encode()).digest())

    def sign(self, data, digest=hashes.SHA256()):
        return self.private.sign(data, padding.PKCS1v15(), digest)


SIGNER, ATTACKER = Key("alice"), Key("bob")


def header(**changes):
    return compact({"alg": "RS256", "kid": SIGNER.kid, "typ": TYP} | changes)


def claims(**changes):
    return compact({"actions": [{"action": "note"}], "aud": AUDIENCE, "exp": NOW + 600, "iat": NOW, "seq": 1} | changes)


def token(head=header(), payload=claims(), sign=SIGNER.sign):
    signed = f"{encode(head)}.{encode(payload)}"
    return f"{signed}.{encode(sign(signed.encode()))}"


def with_signature_plus_modulus():
    """Finds a payload for which the sum still has 256 bytes."""
    def add_modulus(data):
        return (int.from_bytes(SIGNER.sign(data)) + SIGNER.modulus).to_bytes(257).lstrip(b"\0")
    return min((token(payload=claims(seq=seq), sign=add_modulus) for seq in range(1, 10)), key=len)


def jwe(encrypted_key=b"", iv=b"i" * 12, **members):
    head = encode(compact({"alg": "dir", "enc": "A256GCM"} | members))
    sealed = AESGCM(CONTENT_KEY).encrypt(iv, claims().encode(), head.encode())
    return ".".join([head, *map(encode, (encrypted_key, iv, sealed[:-16], sealed[-16:]))])


def encrypted_with_public_key():
    """Anyone can make this JWE.  Its padding is fixed, so that the file does not change."""
    padded = int.from_bytes(b"\2" + b"p" * 221 + b"\0" + CONTENT_KEY)
    return jwe(pow(padded, 65537, SIGNER.modulus).to_bytes(256), alg="RSA1_5", kid=SIGNER.kid, typ=TYP)


def valid_tokens():
    yield "a valid token", token()
    yield "another order in the header", token(compact({"typ": TYP, "kid": SIGNER.kid, "alg": "RS256"}))


def invalid_tokens():
    head, payload, signature = token().split(".")
    for alg in "none", "None", "nOnE":
        yield f"alg {alg} without a signature", token(header(alg=alg), sign=lambda _: b"")
    for alg in "none", "rs256", "RS256 ", "RS256\0", "PS256", "ES256", "EdDSA", "", ["RS256"]:
        yield f"alg {json.dumps(alg)} with an RS256 signature", token(header(alg=alg))
    yield "no alg", token(header(alg=None))
    yield "RS512 with the same key", token(header(alg="RS512"), sign=lambda data: SIGNER.sign(data, hashes.SHA512()))
    yield "alg RS256 with SHA-1", token(sign=lambda data: SIGNER.sign(data, hashes.SHA1()))
    yield "ES256 with r = s = 0", token(header(alg="ES256"), sign=lambda _: bytes(64))
    secrets = {f"the public key ({form.name}, {encoding.name})": SIGNER.public.public_bytes(encoding, form)
               for form in (PublicFormat.SubjectPublicKeyInfo, PublicFormat.PKCS1)
               for encoding in (Encoding.PEM, Encoding.DER)}
    for name, secret in (secrets | {"the modulus": SIGNER.modulus.to_bytes(256), "an empty key": b""}).items():
        yield f"HS256 with {name}", token(header(alg="HS256"), sign=lambda data: hmac.digest(secret, data, "sha256"))
    yield "signed with another key", token(sign=ATTACKER.sign)
    yield "signed with the key in jwk", token(header(kid=ATTACKER.kid, jwk=ATTACKER.jwk), sign=ATTACKER.sign)
    yield "a changed payload", f"{head}.{encode(claims(seq=2))}.{signature}"
    yield "an empty signature", f"{head}.{payload}."
    yield "a zero byte before the signature", token(sign=lambda data: b"\0" + SIGNER.sign(data))
    yield "a zero byte after the signature", token(sign=lambda data: SIGNER.sign(data) + b"\0")
    yield "the signature plus the modulus", with_signature_plus_modulus()
    yield "a JWE in the place of a JWS", encrypted_with_public_key()
    yield "an unsigned token inside", token(payload=token(header(alg="none"), sign=lambda _: b""))
    yield "an unknown critical member", token(header(crit=["x"], x=1))
    yield "an empty crit", token(header(crit=[]))
    yield "b64 false", token(header(crit=["b64"], b64=False))
    yield "no typ", token(header(typ=None))
    for typ in "JWT", "login+jwt", "at+jwt", "reader+jwt", "link+jwt", "vote+jwt":
        yield f"typ {typ}", token(header(typ=typ))
    for encoding in "utf-16-le", "utf-16-be", "utf-32-le":
        yield f"a header in {encoding}", token(header().encode(encoding))
        yield f"a payload in {encoding}", token(payload=claims().encode(encoding))
    yield "a second header after a zero byte", token(header() + "\0" + header(alg="none"))
    yield "JSON serialization", compact({"protected": head, "payload": payload, "signature": signature})
    yield "JSON serialization with other claims between two dots", compact(
        {"x": f".{encode(claims(seq=2))}.", "protected": head, "payload": payload, "signature": signature})
    yield "two parts", f"{head}.{payload}"
    yield "four parts", token() + ".AAAA"


def malformed_tokens():
    signed, _, signature = token().rpartition(".")
    yield "padding", token() + "=="
    yield "a newline at the end", token() + "\n"
    yield "a space in the signature", f"{signed}.{signature[:4]} {signature[4:]}"
    yield "the alphabet of base64", f"{signed}.{signature.replace('-', '+').replace('_', '/')}"
    yield "overlong UTF-8 in the payload", token(payload=claims().encode().replace(b"note", b"\xc1\xaeote"))


def tokens_outside_profile():
    yield "unused bits in the signature", token()[:-1] + chr(ord(token()[-1]) + 1)
    yield "alg twice", token('{"alg":"none",' + header()[1:])
    yield "a claim twice", token(payload='{"seq":2,' + claims()[1:])
    yield "a claim twice, once with an escape", token(payload='{"\\u0073eq":2,' + claims()[1:])
    yield "a byte order mark before the header", token("\ufeff" + header())
    yield "a byte order mark before the payload", token(payload="\ufeff" + claims())
    yield "typ with application/", token(header(typ=f"application/{TYP}"))
    for kid in "../../../dev/null", "' OR '1'='1", "*)(uid=*", ATTACKER.kid:
        yield f"kid {kid}", token(header(kid=kid))
    for name, value in {"jku": "https://127.0.0.1/keys", "x5u": "https://127.0.0.1/certificate", "jwk": SIGNER.jwk,
                        "zip": "DEF", "cty": "JWT"}.items():
        yield f"{name} in the header", token(header(**{name: value}))


def x25519_jwk(point, curve="X25519"):
    return {"crv": curve, "kty": "OKP", "x": encode(point)}


def point_of(key):
    return key.public_key().public_bytes(Encoding.Raw, PublicFormat.Raw)


def agreed(epk, secret, **members):
    """Returns a JWE whose key is derived from this shared secret (RFC 7518 section 4.6.2)."""
    alg = "ECDH-ES+A256KW"
    key = hashlib.sha256((1).to_bytes(4) + secret + len(alg).to_bytes(4) + alg.encode() + bytes(8) + (256).to_bytes(4))
    return jwe(aes_key_wrap(key.digest(), CONTENT_KEY), alg=alg, epk=epk, **members)


def encrypted_tokens():
    sender = x25519.X25519PrivateKey.from_private_bytes(b"s" * 32)
    epk, secret = x25519_jwk(point_of(sender)), sender.exchange(RECIPIENT.public_key())
    yield "valid", "dir", jwe()
    yield "valid", "ECDH-ES+A256KW", agreed(epk, secret)
    for name, members in {"zip": {"zip": "DEF"}, "crit": {"crit": ["x"], "x": 1}, "A128GCM": {"enc": "A128GCM"}}.items():
        yield "invalid", f"dir with {name}", jwe(**members)
        yield "invalid", f"ECDH-ES+A256KW with {name}", agreed(epk, secret, **members)
    yield "invalid", "alg DIR", jwe(alg="DIR")
    yield "invalid", "dir with an encrypted key", jwe(bytes(40))
    yield "invalid", "an IV of 8 bytes", jwe(iv=bytes(8))
    yield "invalid", "a tag of 12 bytes", jwe()[:-6]
    yield "invalid", "epk on another curve", agreed(x25519_jwk(point_of(sender), "Ed25519"), secret)
    for name, point in {"0": 0, "1": 1, "p - 1": 2**255 - 20, "p": 2**255 - 19}.items():
        yield "invalid", f"epk of low order: {name}", agreed(x25519_jwk(point.to_bytes(32, "little")), bytes(32))


def write_or_check(name, text):
    if "--check" not in sys.argv:
        (HERE / f"{name}.json").write_text(text)
    elif (HERE / f"{name}.json").read_text() != text:
        sys.exit(f"{name}.json is out of date. Run tests/vectors/jose/make_{name}.py.")


def main():
    groups = {"valid": valid_tokens, "invalid": invalid_tokens, "malformed": malformed_tokens,
              "outside_profile": tokens_outside_profile}
    tests = [{"name": name, "result": result, "token": text} for result in groups for name, text in groups[result]()]
    encrypted = {"keys": {"dir": {"k": encode(CONTENT_KEY), "kty": "oct"},
                          "ECDH-ES+A256KW": x25519_jwk(point_of(RECIPIENT)) | {"d": encode(RECIPIENT_KEY)}},
                 "tests": [{"name": name, "result": result, "token": text} for result, name, text in encrypted_tokens()]}
    text = json.dumps({"license": "Apache-2.0", "alg": "RS256", "typ": TYP, "aud": AUDIENCE, "now": NOW,
                       "jwk": SIGNER.jwk, "tests": tests, "jwe": encrypted}, indent=1) + "\n"
    write_or_check("attacks", text)


if __name__ == "__main__":
    main()
