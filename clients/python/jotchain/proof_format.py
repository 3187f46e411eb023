# SPDX-License-Identifier: Apache-2.0
"""The members of a proof, as forms for `matches`."""
from .encoding import from_base64url, matches, sha256
from .errors import verify
from .tokens import KEY_ID, is_public_key, is_signed_by, read_token, thumbprint

RECORDS_MAX = 256
WITNESSES_MAX = 128


def _anything(_):
    return True


def _count(value):
    return type(value) is int and value >= 0


def _witnesses(ids):
    return matches([KEY_ID], ids) and len(ids) <= WITNESSES_MAX and ids == sorted(set(ids), key=from_base64url)


TEXT, HASH = ".*", "[0-9a-f]{64}"
CHECKPOINT = {"height": _count, "id": HASH}
FINALITY = {"candidates": _anything, "final": _anything, "justified": _anything, "restarts": _count,
            "checkpoint_interval": lambda blocks: _count(blocks) and blocks > 0,
            "voters": _witnesses, "witnesses": _witnesses, "witnesses_changed": _count}
STEP = {"finality": FINALITY, "source": CHECKPOINT, "target": CHECKPOINT,
        "signatures": lambda signatures: isinstance(signatures, dict)}
RECORD = {"collection": "[a-z][a-z0-9_]{0,63}", "key": TEXT, "path": [HASH], "shared": _count, "value?": _anything,
          "leaf?": {"key_hash": HASH, "value_hash": HASH}}
RECEIPT = {"index": _count, "line": _anything, "path": [HASH]}
BLOCK = {"height": _count, "prev_hash": HASH, "iat": _count, "difficulty": _count, "work": TEXT, "nonce": TEXT,
         "entries": {"count": _count, "root": HASH}, "receipts_root": HASH, "state_root": HASH, "ledger_root": HASH,
         "history_root": HASH, "segment?": HASH, "network?": _anything}
PROOF = {"iss": KEY_ID, "iat": _count, "jwk": is_public_key, "network": HASH, "start": {"block": TEXT},
         "history?": {"block": TEXT, "path": [HASH]}, "vouchers?": [_anything]}
SUCCESSION = {"start": {"block": TEXT, "finality": FINALITY, "path": [HASH]}, "steps": [STEP], "keys": [is_public_key],
              "final?": TEXT}
FACTS = ({"records": lambda records: matches([RECORD], records) and 1 <= len(records) <= RECORDS_MAX},
         {"receipt": RECEIPT}, {"receipt": RECEIPT | {"entry": TEXT, "entry_path": [HASH]}})


def read_proof(token):
    """Checks the members and the signature, but not what the proof claims."""
    kid, proof = read_token(token, "proof+jwt")
    form = PROOF | SUCCESSION if proof.get("steps") else PROOF
    verify(any(matches(form | facts, proof) for facts in FACTS), "The members of the proof are not valid.")
    verify(kid == proof["iss"] == thumbprint(proof["jwk"]) and is_signed_by(proof["jwk"], *token.rsplit(".", 1)),
           "The signature of the proof is wrong.")
    return proof


def read_block(token):
    _, block = read_token(token, "block+jwt")
    verify(matches(BLOCK, block), "The proof contains a damaged block.")
    return block | {"id": sha256(token).hex()}
