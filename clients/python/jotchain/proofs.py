# SPDX-License-Identifier: Apache-2.0
"""Verifies a proof without a node (docs/SPEC.md, section 3, Proofs).  src/protocol/chain/succession.cpp explains
which attack each check of a step stops."""
from .disclosures import find_digests, reveal, split_sd_jwt
from .encoding import canonical_json, sha256
from .errors import verify
from .merkle import list_root, verify_record
from .proof_format import read_block, read_proof
from .saved_text import unwrap_token
from .tokens import is_signed_by, signing_input, thumbprint

FILE_CHARACTERS_MAX = 8 << 20


def verify_proof(text, *, network=None, pin=None):
    """Returns what the proof shows, or raises VerificationError.  It needs the id of the network, or a pin with
    `height` and `id`.  Do not take them from the person who gave you the proof.  `text` may be the bytes of a
    file."""
    verify(len(text) <= FILE_CHARACTERS_MAX, "The file is too large for a proof. The limit is 8 MiB.")
    token, values = split_sd_jwt(unwrap_token(text))
    proof = read_proof(token)
    start = _verify_start(proof, network, pin)
    final = _verify_succession(proof, start) if "steps" in proof else start
    block = _verify_history(proof["history"], final) if "history" in proof else final
    facts = _verify_receipt(proof["receipt"], block) if "receipt" in proof else _verify_records(proof["records"], block)
    return {"height": block["height"], "time": block["iat"], "start": start["height"], "final": final["height"],
            **(_disclose(facts, values) if values else facts)}


def _verify_start(proof, network, pin):
    start = read_block(proof["start"]["block"])
    verify(network in (None, proof["network"]) and (start["height"] > 0 or start["id"] == proof["network"]),
           "The proof belongs to another network.")
    verify(start["id"] == network or pin == {"height": start["height"], "id": start["id"]},
           f"The proof begins with a block {start['height']} that you do not know. Pass its published pin.")
    return start


def _verify_votes(network, step, keys, witnesses):
    target = step["target"] | {"finality": sha256(canonical_json(step["finality"])).hex()}
    vote = {"aud": network, "source": step["source"], "target": target}
    for kid, signature in step["signatures"].items():
        verify(kid in keys and is_signed_by(keys[kid], signing_input("vote+jwt", kid, vote), signature),
               "The signature of a witness is wrong.")
    for group in (witnesses, step["finality"]["voters"]):
        verify(3 * len(step["signatures"].keys() & group) >= 2 * len(group) > 0, "Too few witnesses have signed.")


def _verify_succession(proof, start):
    """Returns the block that the steps make final."""
    first = proof["start"]["finality"]
    verify_record({"collection": "finality", "key": "now", "value": first}, proof["start"]["path"], start)
    keys = {thumbprint(key): key for key in proof["keys"]}
    verify(len(keys) == len(proof["keys"]), "The proof contains a key twice.")
    witnesses, lowest = first["witnesses"], start["height"]
    for step in proof["steps"]:
        finality, height = step["finality"], step["source"]["height"]
        verify(height >= lowest and step["target"]["height"] == height + first["checkpoint_interval"],
               "The votes do not make a later block final.")
        verify(finality["restarts"] == first["restarts"], "The witnesses were replaced without votes.")
        _verify_votes(proof["network"], step, keys, witnesses)
        if finality["witnesses_changed"] <= height:
            witnesses = finality["witnesses"]
        lowest = height + 1
    final = read_block(proof["final"]) if "final" in proof else start
    verify(final["id"] == proof["steps"][-1]["source"]["id"], "The votes are for another block.")
    return final


def _verify_history(history, final):
    """Returns the block that the facts are about."""
    block = read_block(history["block"])
    root = list_root(bytes.fromhex(block["id"]), block["height"], final["height"], history["path"])
    verify(root == final["history_root"], "The block is not in the history of the final block.")
    return block


def _verify_receipt(receipt, block):
    line, position = receipt["line"], (receipt["index"], block["entries"]["count"])
    verify(list_root(canonical_json(line), *position, receipt["path"]) == block["receipts_root"],
           "The block does not contain this receipt.")
    if "entry" in receipt:
        verify(list_root(receipt["entry"], *position, receipt["entry_path"]) == block["entries"]["root"]
               and line["id"] == sha256(receipt["entry"]).hex(), "The block does not contain this transaction.")
    return {"receipt": line}


def _verify_records(records, block):
    path = []
    for record in records:
        verify(record["shared"] <= len(path), "The path of a record is not complete.")
        path = path[:record["shared"]] + record["path"]
        verify_record(record, path, block)
    return {"records": [{name: record[name] for name in ("collection", "key", "value") if name in record}
                        for record in records]}


def _disclose(facts, values):
    digests, revealed = find_digests(facts), reveal(facts, values)
    verify(len(set(digests)) == len(digests), "The proof contains a digest twice.")
    verify(len(digests) - len(find_digests(revealed)) == len(values), "A disclosure matches no digest in the proof.")
    return revealed
