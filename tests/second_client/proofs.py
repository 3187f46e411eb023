"""SPEC section 3, Proofs."""
import types

from blocks import open_block_token
from disclosures import digests_in, has_digest_twice, reveal, split_sd_jwt
from encoding import (RuleBroken, base64url, canonical, from_base64url, is_hex, is_integer,
                      leaf_hash, node_hash, require, sha256, sha256_hex)
from state import EMPTY, PROTOCOL_COLLECTIONS, bit, key_hash, record_leaf_hash
from tokens import check_members, is_name, is_thumbprint, open_token, read_key

PROOF_TOKEN_MAX = 1_048_576
RECORDS_MAX, PATH_MAX, LIST_MAX = 256, 256, 128
KEY_BITS_MAX = 4_096


# The payload: rules 2.05 and 2.06

def check_payload(token):
    """Returns the public keys in the payload by their thumbprints."""
    payload = token.payload
    has_steps = isinstance(payload, dict) and "steps" in payload
    check_members(payload, ("iss", "iat", "jwk", "network", "start", *["keys"] * has_steps),
                  ("history", "records", "receipt", "vouchers", *["steps", "final"] * has_steps))
    require(("records" in payload) != ("receipt" in payload), "2.05")
    require(payload["iss"] == token.kid, "2.06", "iss")
    require(is_integer(payload["iat"]), "2.06", "iat")
    require(is_hex(payload["network"]), "2.06", "network")
    check_object(payload["start"], "start", {"block": is_text, **(
        {"finality": is_anything, "path": is_path} if has_steps else {})})
    require(is_text(payload.get("final", "")), "2.06", "final")
    require(isinstance(payload.get("vouchers", []), list), "2.06", "vouchers")
    if "history" in payload:
        check_object(payload["history"], "history", {"block": is_text, "path": is_path})
    if "receipt" in payload:
        check_receipt_members(payload["receipt"])
    else:
        check_record_members(payload["records"])
    if not has_steps:
        return {}
    check_step_members(payload["steps"])
    return read_keys(payload["keys"])


def is_anything(_):
    return True


def is_text(value):
    return isinstance(value, str)


def is_path(value):
    return isinstance(value, list) and all(map(is_hex, value))


def is_base64url(value):
    try:
        return is_text(value) and from_base64url(value) is not None
    except RuleBroken:
        return False


def check_object(value, member, required, optional=()):
    """Checks the members of an object. `required` and `optional` say which values are valid."""
    known = {**required, **dict(optional)}
    require(isinstance(value, dict) and set(required) <= set(value) <= set(known)
            and all(known[name](value[name]) for name in value), "2.06", member)


def is_checkpoint(value):
    return (isinstance(value, dict) and set(value) == {"height", "id"}
            and is_integer(value["height"]) and is_hex(value["id"]))


def are_signatures(value):
    return isinstance(value, dict) and all(
        is_thumbprint(kid) and is_base64url(kid) and is_base64url(signature)
        for kid, signature in value.items())


def check_step_members(steps):
    require(isinstance(steps, list) and steps, "2.06", "steps")
    for step in steps:
        check_object(step, "steps", {"finality": is_anything, "signatures": are_signatures,
                                     "source": is_checkpoint, "target": is_checkpoint})


def read_keys(jwks):
    require(isinstance(jwks, list), "2.06", "keys")
    try:
        keys = {key.kid: key for key in (read_key(jwk, KEY_BITS_MAX) for jwk in jwks)}
    except RuleBroken:
        raise RuleBroken("2.06", "keys") from None
    require(len(keys) == len(jwks), "2.06", "keys")
    return keys


def is_leaf(value):
    return (isinstance(value, dict) and set(value) == {"key_hash", "value_hash"}
            and all(map(is_hex, value.values())))


def check_record_members(records):
    require(isinstance(records, list) and 1 <= len(records) <= RECORDS_MAX, "2.06", "records")
    length = 0
    for record in records:
        check_object(record, "records", {"collection": is_name, "key": is_text, "path": is_path,
                                         "shared": is_integer},
                     {"value": is_anything, "leaf": is_leaf})
        require(record["shared"] <= length, "2.06", "records")
        length = record["shared"] + len(record["path"])


def check_receipt_members(receipt):
    check_object(receipt, "receipt", {"index": is_integer, "line": is_anything, "path": is_path},
                 {"entry": is_text, "entry_path": is_path})
    require(("entry" in receipt) == ("entry_path" in receipt), "2.06", "receipt")
    require(receipt.get("entry") != "", "2.06", "receipt")


# Steps

def is_key_list(value):
    return (isinstance(value, list) and len(value) <= LIST_MAX
            and all(is_text(kid) and is_thumbprint(kid) and is_base64url(kid) for kid in value)
            and all(from_base64url(a) < from_base64url(b) for a, b in zip(value, value[1:])))


FINALITY = {"candidates": is_anything, "checkpoint_interval": lambda value: is_integer(value, 1),
            "final": is_anything, "justified": is_anything, "restarts": is_integer,
            "voters": is_key_list, "witnesses": is_key_list, "witnesses_changed": is_integer}


def check_finality(record, member):
    require(isinstance(record, dict) and set(record) == set(FINALITY)
            and all(is_valid(record[name]) for name, is_valid in FINALITY.items()), "2.13", member)


def have_signed(kids, signatures):
    count = sum(kid in signatures for kid in kids)
    return count > 0 and 3 * count >= 2 * len(kids)


def signing_input(kid, network, step):
    """The signing input of the vote that this key has signed."""
    header = f'{{"alg":"RS256","kid":"{kid}","typ":"vote+jwt"}}'
    finality = sha256_hex(canonical(step["finality"]))
    payload = canonical({"aud": network, "source": step["source"],
                         "target": {**step["target"], "finality": finality}})
    return f"{base64url(header.encode())}.{base64url(payload.encode())}"


def follow_steps(payload, start_height, keys):
    known = payload["start"]["finality"]
    check_finality(known, "start")
    witnesses, lowest = known["witnesses"], start_height
    for step in payload["steps"]:
        finality, signatures = step["finality"], step["signatures"]
        source, target = step["source"]["height"], step["target"]["height"]
        check_finality(finality, "steps")
        require(source >= lowest, "2.13", "steps")
        require(target == source + known["checkpoint_interval"], "2.13", "steps")
        require(finality["restarts"] == known["restarts"], "2.13", "steps")
        for kid in sorted(signatures, key=from_base64url):
            require(kid in keys, "2.13", "keys")
            vote = types.SimpleNamespace(signature=from_base64url(signatures[kid]),
                                         signing_input=signing_input(kid, payload["network"], step))
            require(keys[kid].signed(vote), "2.09", "steps")
        require(have_signed(witnesses, signatures), "2.13", "steps")
        require(have_signed(finality["voters"], signatures), "2.13", "steps")
        if finality["witnesses_changed"] <= source:
            witnesses = finality["witnesses"]
        lowest = source + 1


# Paths

def record_root(position, leaf, path):
    """The root to which the path of a record leads."""
    for depth in reversed(range(len(path))):
        sibling = bytes.fromhex(path[depth])
        leaf = node_hash(sibling, leaf) if bit(position, depth) else node_hash(leaf, sibling)
    return leaf.hex()


def audit_root(data, index, size, path):
    """The root to which an audit path (RFC 6962) leads, or None if its length is wrong."""
    if index >= size:
        return None
    root, rest = leaf_hash(data), list(path)
    while size > 1:
        if index ^ 1 < size:
            if not rest:
                return None
            sibling = bytes.fromhex(rest.pop(0))
            root = node_hash(sibling, root) if index & 1 else node_hash(root, sibling)
        index, size = index >> 1, (size + 1) >> 1
    return None if rest else root.hex()


# The facts

def check_record(record, path, block):
    position = key_hash(record["collection"], record["key"])
    require(len(path) <= PATH_MAX, "2.13", "path")
    if "value" in record:
        require("leaf" not in record, "2.13", "record")
        leaf = record_leaf_hash(position, sha256(canonical(record["value"]).encode()))
    elif "leaf" in record:
        other = bytes.fromhex(record["leaf"]["key_hash"])
        begins_alike = all(bit(other, d) == bit(position, d) for d in range(len(path)))
        require(other != position and begins_alike, "2.13", "absent")
        leaf = record_leaf_hash(other, bytes.fromhex(record["leaf"]["value_hash"]))
    else:
        leaf = EMPTY
    root = block["ledger_root" if record["collection"] in PROTOCOL_COLLECTIONS else "state_root"]
    require(record_root(position, leaf, path) == root, "2.13", "path")


def check_records(records, block):
    path = []
    for record in records:
        path = path[:record["shared"]] + record["path"]
        check_record(record, path, block)


def check_receipt(receipt, block):
    count, index, line = block["entries"]["count"], receipt["index"], receipt["line"]
    root = audit_root(canonical(line).encode(), index, count, receipt["path"])
    require(root == block["receipts_root"], "2.13", "path")
    if "entry" in receipt:
        root = audit_root(receipt["entry"].encode(), index, count, receipt["entry_path"])
        require(root == block["entries"]["root"], "2.13", "receipt")
        require(isinstance(line, dict) and line.get("id") == sha256_hex(receipt["entry"]), "2.13",
                "receipt")


# The whole proof

def check_signature(token):
    """Checks the signature with the key in the payload."""
    key = read_key(token.payload["jwk"], KEY_BITS_MAX)
    require(key.kid == token.kid, "2.06", "jwk")
    require(key.signed(token), "2.09")


def find_final_block(payload, start, keys):
    if "steps" not in payload:
        return start
    finality = {"collection": "finality", "key": "now", "value": payload["start"]["finality"]}
    try:
        check_record(finality, payload["start"]["path"], start.payload)
    except RuleBroken:
        raise RuleBroken("2.13", "start") from None
    follow_steps(payload, start.payload["height"], keys)
    final = open_block_token(payload["final"]) if "final" in payload else start
    require(final.id == payload["steps"][-1]["source"]["id"], "2.13", "final")
    return final


def find_block(payload, final):
    """The block that the facts are about."""
    if "history" not in payload:
        return final
    block = open_block_token(payload["history"]["block"])
    root = audit_root(bytes.fromhex(block.id), block.payload["height"], final.payload["height"],
                      payload["history"]["path"])
    require(root == final.payload["history_root"], "2.13", "history")
    return block


def check_proof(text):
    """Returns the payload, and the block with which the proof begins as {"height","id"}."""
    token = open_token(text, ("proof+jwt",), PROOF_TOKEN_MAX)
    payload, keys = token.payload, check_payload(token)
    check_signature(token)
    start = open_block_token(payload["start"]["block"])
    height = start.payload["height"]
    require(height > 0 or start.id == payload["network"], "2.13", "network")
    block = find_block(payload, find_final_block(payload, start, keys)).payload
    if "receipt" in payload:
        check_receipt(payload["receipt"], block)
    else:
        check_records(payload["records"], block)
    return payload, {"height": height, "id": start.id}


def is_trusted(payload, start, network, pin=None):
    """Whether a valid proof shows something to somebody who knows this network id and this pin."""
    return payload["network"] == network and (start["id"] == network or start == pin)


def proof_facts(text):
    """What verify.py prints about a proof, which can have disclosures after it."""
    payload, start = check_proof(text.partition("~")[0])
    _, values = split_sd_jwt(text)
    if values:
        require(set(values) <= set(digests_in(payload)) and not has_digest_twice(payload), "2.14")
        payload = reveal(payload, values)
        require(set(values).isdisjoint(digests_in(payload)), "2.14")  # each was alone in a list
    facts = {"network": payload["network"], "start": f"{start['height']}.{start['id']}"}
    if "receipt" in payload:
        return {**facts, "receipt": payload["receipt"]["line"]}
    return {**facts, "records": [{name: record[name] for name in ("collection", "key", "value")
                                  if name in record} for record in payload["records"]]}


def check_proof_vector(vector, folder):
    payload, start = check_proof(vector["token"])
    return {"trusted": is_trusted(payload, start, vector["network"], vector.get("pin"))}
