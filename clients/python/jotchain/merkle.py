# SPDX-License-Identifier: Apache-2.0
"""Paths in Merkle trees, as section 3 of docs/SPEC.md defines them."""
from .encoding import canonical_json, sha256
from .errors import verify

PROTOCOL_COLLECTIONS = "changes epochs finality functions keys open_changes params roles seqs wallets".split()


def _hash_path(node, siblings, sides):
    """`sides` says for each level, from the leaf on, whether the computed hash is the right child."""
    for sibling, is_right in zip(map(bytes.fromhex, siblings), sides):
        node = sha256(b"\1", sibling + node if is_right else node + sibling)
    return node.hex()


def _first_bits(digest, count):
    return [digest[index // 8] >> 7 - index % 8 & 1 for index in range(count)]


def _hash_leaf(record, key_hash, depth):
    if "leaf" not in record:
        return sha256(b"\0", key_hash, sha256(canonical_json(record["value"]))) if "value" in record else bytes(32)
    other = bytes.fromhex(record["leaf"]["key_hash"])
    verify("value" not in record and other != key_hash and _first_bits(other, depth) == _first_bits(key_hash, depth),
           "The proof does not show that the record is absent.")
    return sha256(b"\0", other, bytes.fromhex(record["leaf"]["value_hash"]))


def verify_record(record, path, block):
    """`path` begins at the root."""
    collection, depth = record["collection"], len(path)
    key_hash = sha256(collection, b"\0", record["key"])
    verify(depth <= 8 * len(key_hash), "The path of a record is too long.")
    root = _hash_path(_hash_leaf(record, key_hash, depth), reversed(path), reversed(_first_bits(key_hash, depth)))
    verify(root == block["ledger_root" if collection in PROTOCOL_COLLECTIONS else "state_root"],
           f"The block does not contain this record of {collection}.")


def list_root(item, index, size, path):
    """Returns the root of a list (RFC 6962), or None if the path does not fit the index."""
    last = size - 1
    levels = [(index >> level, last >> level) for level in range(last.bit_length())]
    sides = [position % 2 for position, end in levels if position % 2 or position < end]
    return _hash_path(sha256(b"\0", item), path, sides) if index < size and len(sides) == len(path) else None
