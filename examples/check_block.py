# SPDX-License-Identifier: Apache-2.0
"""python3 check_block.py FILE: checks the signature and the proof of work of block 0 with PyJWT."""
import hashlib
import sys
from typing import Any

import jwt
from cryptography.hazmat.primitives.asymmetric.rsa import RSAPublicNumbers
from jwt.utils import from_base64url_uint

with open(sys.argv[1]) as file:
    token = file.readline().strip()

# Block 0 contains the public key of the founder, who has signed it.
founder = jwt.decode(token, options={"verify_signature": False})["network"]["founder"]
exponent, modulus = (from_base64url_uint(founder["jwk"][name]) for name in ("e", "n"))
key: Any = RSAPublicNumbers(exponent, modulus).public_key()
block = jwt.decode(token, key, algorithms=["RS256"])

# The miner changes the nonce until the hash of the header and the payload is small enough.
work = hashlib.sha256(token.rpartition(".")[0].encode()).hexdigest()
if int(work, 16) * block["difficulty"] >= 2**256:
    sys.exit("The block has no proof of work.")

print("signed by", founder["name"])
print("proof of work", work)
print("network", hashlib.sha256(token.encode()).hexdigest())
