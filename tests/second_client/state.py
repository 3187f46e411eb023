"""SPEC section 3, State roots. The trees are immutable: a change creates new nodes on one path, so
each block can keep its state."""
from encoding import canonical, node_hash, sha256

PROTOCOL_COLLECTIONS = frozenset(
    "changes epochs finality functions keys open_changes params roles seqs wallets".split())
EMPTY = bytes(32)


def key_hash(collection, key):
    return sha256(collection.encode() + b"\0" + key.encode())


def bit(position, depth):
    return position[depth >> 3] >> (7 - (depth & 7)) & 1


def record_leaf_hash(position, value_hash):
    return sha256(b"\0" + position + value_hash)


class Leaf:
    __slots__ = ("position", "hash", "collection", "key", "value")

    def __init__(self, collection, key, value):
        self.position = key_hash(collection, key)
        self.hash = record_leaf_hash(self.position, sha256(canonical(value).encode()))
        self.collection, self.key, self.value = collection, key, value


class Branch:
    __slots__ = ("sides", "known")

    def __init__(self, left, right):
        self.sides, self.known = (left, right), None

    @property
    def hash(self):
        if self.known is None:
            self.known = node_hash(*(side.hash if side else EMPTY for side in self.sides))
        return self.known


def join(left, right):
    """Returns the parent of two subtrees, or the only leaf in them."""
    if left is None and (right is None or type(right) is Leaf):
        return right
    if right is None and type(left) is Leaf:
        return left
    return Branch(left, right)


def put(node, leaf, depth=0):
    if node is None:
        return leaf
    if type(node) is Leaf:
        if node.position == leaf.position:
            return leaf
        return separate(node, leaf, depth)
    left, right = node.sides
    if bit(leaf.position, depth):
        return Branch(left, put(right, leaf, depth + 1))
    return Branch(put(left, leaf, depth + 1), right)


def separate(one, other, depth):
    """Returns the smallest subtree that contains both leaves."""
    side = bit(one.position, depth)
    if side == bit(other.position, depth):
        inner = separate(one, other, depth + 1)
        return Branch(None, inner) if side else Branch(inner, None)
    return Branch(other, one) if side else Branch(one, other)


def remove(node, position, depth=0):
    if node is None or type(node) is Leaf:
        return None if node is not None and node.position == position else node
    left, right = node.sides
    if bit(position, depth):
        return join(left, remove(right, position, depth + 1))
    return join(remove(left, position, depth + 1), right)


def find_leaf(node, position):
    depth = 0
    while type(node) is Branch:
        node = node.sides[bit(position, depth)]
        depth += 1
    return node if node is not None and node.position == position else None


def leaves(node):
    if type(node) is Leaf:
        yield node
    elif node is not None:
        for side in node.sides:
            yield from leaves(side)


def changed_leaves(one, other):
    """Yields the leaves of both trees that the other one lacks."""
    if one is other:
        return
    if type(one) is Branch and type(other) is Branch:
        for sides in zip(one.sides, other.sides, strict=True):
            yield from changed_leaves(*sides)
        return
    left, right = ({leaf.hash: leaf for leaf in leaves(tree)} for tree in (one, other))
    yield from (left.get(known) or right[known] for known in left.keys() ^ right.keys())


def changed_records(before, after):
    """Returns the collection and the key of each record whose text differs."""
    return {(leaf.collection, leaf.key)
            for trees in ((before.protocol, after.protocol), (before.contracts, after.contracts))
            for leaf in changed_leaves(*trees)}


class State:
    """The records of a network. Copies share everything that does not change."""

    def __init__(self, protocol=None, contracts=None):
        self.protocol, self.contracts = protocol, contracts

    def copy(self):
        return State(self.protocol, self.contracts)

    def restore(self, other):
        self.protocol, self.contracts = other.protocol, other.contracts

    def leaf(self, collection, key):
        tree = self.protocol if collection in PROTOCOL_COLLECTIONS else self.contracts
        return find_leaf(tree, key_hash(collection, key))

    def has(self, collection, key):
        return self.leaf(collection, key) is not None

    def get(self, collection, key):
        """Returns None if there is no record, and also if the record is null."""
        leaf = self.leaf(collection, key)
        return leaf.value if leaf else None

    def set(self, collection, key, value):
        leaf = Leaf(collection, key, value)
        if collection in PROTOCOL_COLLECTIONS:
            self.protocol = put(self.protocol, leaf)
        else:
            self.contracts = put(self.contracts, leaf)

    def delete(self, collection, key):
        position = key_hash(collection, key)
        if collection in PROTOCOL_COLLECTIONS:
            self.protocol = remove(self.protocol, position)
        else:
            self.contracts = remove(self.contracts, position)

    def as_object(self):
        """{"collection/key": value}"""
        return {f"{leaf.collection}/{leaf.key}": leaf.value
                for tree in (self.protocol, self.contracts) for leaf in leaves(tree)}

    def roots(self):
        """Returns state_root and ledger_root in hex."""
        return tuple((tree.hash if tree else EMPTY).hex()
                     for tree in (self.contracts, self.protocol))
