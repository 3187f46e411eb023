"""SPEC section 10, Format of a base file."""
import struct

from encoding import canonical, sha256
from state import Leaf, leaves

PAGE_BYTES = 4_096
GROUP_LEAVES_MAX = 16
FORK = 128


def numbers(*values):
    return struct.pack(f"<{len(values)}Q", *values)


def name_of(leaf):
    return leaf.collection.encode() + b"\0" + leaf.key.encode()


def text_of(leaf):
    return canonical(leaf.value).encode()


def write_records(all_leaves):
    """Returns the records, the names, and the list of the entries of the index."""
    records, names, index = bytearray(), bytearray(), {}
    for leaf in sorted(all_leaves, key=name_of):
        name, text, page = name_of(leaf), text_of(leaf), len(records) // PAGE_BYTES
        if page not in index:
            index[page] = numbers(len(records), 256 * len(names) + len(name))
            names += name
        records += struct.pack("<I", 256 * len(text) + len(name)) + name + text
    return records, names, list(index.values())


def write_subtree(node, stored_leaves, forks):
    """Appends the leaves and forks of a subtree to the lists, and returns its reference."""
    if node is None:
        return bytes(40)
    first = len(stored_leaves)
    if type(node) is Leaf:
        stored_leaves.append(node.position + sha256(text_of(node)))
    else:
        sides = b"".join(write_subtree(side, stored_leaves, forks) for side in node.sides)
        if len(stored_leaves) - first > GROUP_LEAVES_MAX:
            forks.append(sides)
            return numbers(256 * (len(forks) - 1) + FORK) + node.hash
    return numbers(256 * first + len(stored_leaves) - first) + node.hash


def write_base(state, height, block_id):
    trees, stored_leaves, forks = (state.contracts, state.protocol), [], []
    records, names, index = write_records(leaf for tree in trees for leaf in leaves(tree))
    roots = [write_subtree(tree, stored_leaves, forks) for tree in trees]
    sizes = numbers(*map(len, (records, names, index, stored_leaves, forks)))
    return b"".join([records, names, *index, *stored_leaves, *forks,
                     numbers(height), block_id, *roots, sizes, b"jotchain base 1\0"])
