"""A node accepts a wallet token and a vote that PyJWT has created.  It refuses votes that PyJWT creates with
other options."""
import base64
import hashlib
import json
import time

import jwt
from cryptography.hazmat.primitives.asymmetric import rsa

from harness import create_network
from foreign.tokens import PROPOSAL, check

founder = create_network()[0].start("--alone")

key = rsa.generate_private_key(public_exponent=65537, key_size=2048)
n = key.public_key().public_numbers().n.to_bytes(256, "big")
jwk = {"e": "AQAB", "kty": "RSA", "n": base64.urlsafe_b64encode(n).rstrip(b"=").decode()}
text = json.dumps(jwk, separators=(",", ":"), sort_keys=True).encode()
kid = base64.urlsafe_b64encode(hashlib.sha256(text).digest()).rstrip(b"=").decode()
times = {"iat": int(time.time()), "exp": int(time.time()) + 600, "aud": founder.network}
wallet = jwt.encode({"name": "PyJWT", "jwk": jwk, **times}, key, "RS256",
                    {"kid": kid, "typ": "wallet+jwt"})
claims = {"seq": 1, "actions": [{"action": "vote_proposal", "proposal": PROPOSAL}], **times}
vote = jwt.encode(claims, key, "RS256", {"kid": kid, "typ": "transaction+jwt"})


def vote_with(headers=None, **change):
    payload = {k: v for k, v in {**claims, **change}.items() if v is not None}
    return jwt.encode(payload, key, "RS256", headers or {"kid": kid, "typ": "transaction+jwt"})


check(founder, kid, wallet, vote, votes=1, pitfalls={
    "default header": ("2.03", jwt.encode(claims, key, "RS256")),
    "default typ": ("2.03", vote_with({"kid": kid})),
    "no iat": ("2.05", vote_with(iat=None)),
    "time.time() without int()": ("1.05", vote_with(iat=time.time())),
    "a list of audiences": ("2.06", vote_with(aud=[founder.network])),
    "jti": ("2.05", vote_with(jti="one")),
})

# By default, PyJWT checks aud and exp.  Tokens in old blocks have expired, so these checks must be switched off.
public = key.public_key()
options = {"verify_exp": False, "verify_iat": False, "verify_aud": False}
assert jwt.decode(vote, public, algorithms=["RS256"], options=options)["seq"] == 1
try:
    jwt.decode(vote, public, algorithms=["RS256"])
    raise AssertionError("PyJWT must check aud by default")
except jwt.InvalidAudienceError:
    pass
expired = vote_with(iat=1, exp=2)
try:
    jwt.decode(expired, public, algorithms=["RS256"], audience=founder.network)
    raise AssertionError("PyJWT must check exp by default")
except jwt.ExpiredSignatureError:
    pass
assert jwt.decode(expired, public, algorithms=["RS256"], options=options)["exp"] == 2
