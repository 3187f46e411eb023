# SPDX-License-Identifier: Apache-2.0
"""python3 verify_proof.py PROOF ID_OR_PIN: verifies a proof without jotchain.

It prints the records that the proof shows, or `refused:` and the reason.  A record without `value` did not exist.
The program needs python3-cryptography.  The section "Proofs" of SPEC.md explains each check."""
import base64
import hashlib
import json
import sys
from typing import Any

from cryptography.hazmat.primitives.asymmetric import padding, rsa
from cryptography.hazmat.primitives.hashes import SHA256

Json = dict[str, Any]

# The protocol keeps these collections under `ledger_root`.  All others are under `state_root`.
PROTOCOL_COLLECTIONS = "changes epochs finality functions keys open_changes params roles seqs wallets".split()


def check(holds: bool, what: str) -> None:
    if not holds:
        sys.exit(f"refused: {what}")


def sha256(*parts: bytes) -> bytes:
    return hashlib.sha256(b"".join(parts)).digest()


def encode(octets: bytes) -> bytes:
    return base64.urlsafe_b64encode(octets).rstrip(b"=")


def decode(text: str) -> bytes:
    return base64.urlsafe_b64decode(text + "==")


def canonical(value: object) -> bytes:
    return json.dumps(value, sort_keys=True, separators=(",", ":"), ensure_ascii=False).encode()


def parse(text: bytes) -> Any:
    """Programs disagree about which of two members with one name counts."""
    def make_object(members: list[tuple[str, Any]]) -> Json:
        check(len(dict(members)) == len(members), "a member occurs twice in a JSON object")
        return dict(members)
    return json.loads(text.decode(), object_pairs_hook=make_object)


def read_hash(text: str) -> bytes:
    octets = bytes.fromhex(text)
    check(len(octets) == 32, "length of a hash")
    return octets


def read_token(token: str, typ: str) -> Json:
    """Returns the payload of a JWT, and adds the id of the token."""
    header, payload = (parse(decode(part)) for part in token.split(".")[:2])
    check(header["typ"] == typ, f"not a {typ}")
    return {**payload, "id": sha256(token.encode()).hex()}


def check_signature(jwk: Json, text: bytes, signature: str) -> None:
    key = rsa.RSAPublicNumbers(65537, int.from_bytes(decode(jwk["n"]), "big")).public_key()
    key.verify(decode(signature), text, padding.PKCS1v15(), SHA256())


def parent_of(node: bytes, sibling: bytes, is_right: int) -> bytes:
    return sha256(b"\1", sibling, node) if is_right else sha256(b"\1", node, sibling)


def first_bits(key_hash: bytes, count: int) -> list[int]:
    return [(key_hash[depth // 8] >> (7 - depth % 8)) & 1 for depth in range(count)]


def check_record(record: Json, path: list[str], block: Json) -> None:
    """The state is a binary Merkle tree.  The bits of the hash of a record's name lead from the root to its leaf."""
    key_hash = sha256(record["collection"].encode(), b"\0", record["key"].encode())
    bits = first_bits(key_hash, len(path))
    node = bytes(32)
    if "value" in record:
        node = sha256(b"\0", key_hash, sha256(canonical(record["value"])))
    elif leaf := record.get("leaf"):  # Another record is where this one would be.
        other = read_hash(leaf["key_hash"])
        check(other != key_hash and first_bits(other, len(path)) == bits, "leaf of an absent record")
        node = sha256(b"\0", other, read_hash(leaf["value_hash"]))
    for is_right, sibling in zip(reversed(bits), reversed(path), strict=True):
        node = parent_of(node, read_hash(sibling), is_right)
    root = "ledger_root" if record["collection"] in PROTOCOL_COLLECTIONS else "state_root"
    check(node.hex() == block[root], "record")


def check_item(item: bytes, index: int, size: int, path: list[str], root: str, what: str) -> None:
    """Checks with an audit path of RFC 6962 that a list with this root has the item at this index."""
    check(0 <= index < size, what)
    node, siblings = sha256(b"\0", item), list(path)
    while size > 1:
        if index ^ 1 < size:
            node = parent_of(node, read_hash(siblings.pop(0)), index & 1)
        index, size = index // 2, (size + 1) // 2
    check(not siblings and node.hex() == root, what)


def follow_votes(proof: Json, start: Json) -> Json:
    """Goes from the witnesses of the first block to the next ones, and so on.  Returns the last final block."""
    first = proof["start"]["finality"]
    check_record({"collection": "finality", "key": "now", "value": first}, proof["start"]["path"], start)
    keys = {encode(sha256(canonical(key))).decode(): key for key in proof["keys"]}
    known_witnesses, lowest_height = first["witnesses"], start["height"]
    for step in proof["steps"]:
        now, source, target = step["finality"], step["source"], step["target"]
        check(lowest_height <= source["height"] == target["height"] - first["checkpoint_interval"], "order of votes")
        check(now["restarts"] == first["restarts"], "the witnesses were replaced without votes")
        vote = {"aud": proof["network"], "source": source,
                "target": {**target, "finality": sha256(canonical(now)).hex()}}
        for kid, signature in step["signatures"].items():
            header = {"alg": "RS256", "kid": kid, "typ": "vote+jwt"}
            check_signature(keys[kid], encode(canonical(header)) + b"." + encode(canonical(vote)), signature)
        for voters in known_witnesses, now["voters"]:
            check(3 * len(step["signatures"].keys() & voters) >= 2 * len(voters) > 0, "too few votes")
        if now["witnesses_changed"] <= source["height"]:
            known_witnesses = now["witnesses"]
        lowest_height = source["height"] + 1
    final = read_token(proof.get("final", proof["start"]["block"]), "block+jwt")
    check(final["id"] == proof["steps"][-1]["source"]["id"], "final block")
    return final


def find_proven_block(proof: Json, trusted: str) -> Json:
    """Returns the block that the facts are about, if the proof leads there from the trusted one."""
    start = read_token(proof["start"]["block"], "block+jwt")
    check(f"{start['height']}.{start['id']}" == (trusted if "." in trusted else f"0.{trusted}"),
          f"it begins with block {start['height']}, which is not the one that you know")
    check(start["height"] != 0 or start["id"] == proof["network"], "network")
    final = follow_votes(proof, start) if "steps" in proof else start
    if "history" not in proof:
        return final
    earlier = read_token(proof["history"]["block"], "block+jwt")
    check_item(read_hash(earlier["id"]), earlier["height"], final["height"], proof["history"]["path"],
               final["history_root"], "history")
    return earlier


def check_receipt(receipt: Json, block: Json) -> None:
    index, count = receipt["index"], block["entries"]["count"]
    check_item(canonical(receipt["line"]), index, count, receipt["path"], block["receipts_root"], "receipt")
    if "entry" in receipt:
        entry = receipt["entry"].encode()
        check_item(entry, index, count, receipt["entry_path"], block["entries"]["root"], "entry")
        check(receipt["line"]["id"] == sha256(entry).hex(), "entry")


def verify(text: str, trusted: str) -> tuple[Json, list[Json]]:
    """Returns the block, and the records or the receipt that the proof shows."""
    token = text.strip().split("~")[0]  # disclose.sh checks the private values that follow.
    proof = read_token(token, "proof+jwt")
    signed, _, signature = token.rpartition(".")
    check_signature(proof["jwk"], signed.encode(), signature)
    block = find_proven_block(proof, trusted)
    path: list[str] = []
    facts = []
    for record in proof.get("records", []):
        path = path[:record["shared"]] + record["path"]  # A path begins like that of the previous record.
        check_record(record, path, block)
        facts.append({name: record[name] for name in ("collection", "key", "value") if name in record})
    if "receipt" in proof:
        check_receipt(proof["receipt"], block)
        facts.append(proof["receipt"]["line"])
    return block, facts


def main() -> None:
    if len(sys.argv) != 3:
        sys.exit(__doc__)
    try:
        with open(sys.argv[1]) as file:
            block, facts = verify(file.read(), sys.argv[2])
    except Exception as error:
        sys.exit(f"refused: {type(error).__name__}: {error}")
    print(f"valid after block {block['height']}", *map(json.dumps, facts), sep="\n")


if __name__ == "__main__":
    main()
