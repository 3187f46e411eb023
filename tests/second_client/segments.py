"""SPEC section 3, Segments."""
from encoding import bencode, sha256

BLOCK = 16_384
BIG_FILE, BIG_PIECE = 4 << 20, 262_144


def pieces_root(octets):
    """The root of the hash tree over blocks of 16 KiB (BEP 52)."""
    row = [sha256(octets[at:at + BLOCK]) for at in range(0, len(octets), BLOCK)]
    while len(row) & (len(row) - 1):
        row.append(bytes(32))
    while len(row) > 1:
        row = [sha256(row[i] + row[i + 1]) for i in range(0, len(row), 2)]
    return row[0]


def segment_name(number):
    return f"blocks-{number:06}.txt"


def info_hash(name, octets):
    name = name.encode()
    file = {b"": {b"length": len(octets), b"pieces root": pieces_root(octets)}}
    info = {b"file tree": {name: file}, b"meta version": 2, b"name": name,
            b"piece length": BLOCK if len(octets) < BIG_FILE else BIG_PIECE}
    return sha256(bencode(info)).hex()


class SegmentPosition:
    """The segments of a chain after one of its blocks. `unnamed` are the complete ones that the
    chain has not named yet, as (number, first height, last height). The others describe the
    incomplete one. `began` is the time of its first block, if it has one."""

    def __init__(self, unnamed=(), number=0, first=0, size=0, began=None):
        self.unnamed, self.number, self.first, self.size = unnamed, number, first, size
        self.began = began

    def due(self, final):
        """The segment that the next block must name, or None. `final` is that of the parent's
        state."""
        return self.unnamed[0] if self.unnamed and self.unnamed[0][2] <= final else None

    def after(self, block, params):
        """The position after this block."""
        unnamed = self.unnamed[1:] if block.named_segment else self.unnamed
        height, size = block.height, self.size + block.size
        began = block.iat if height == self.first else self.began
        is_long = min(height - self.first, block.iat - began) >= params["segment_blocks_max"] - 1
        if size < params["segment_bytes_max"] and not is_long:
            return SegmentPosition(unnamed, self.number, self.first, size, began)
        complete = (self.number, self.first, height)
        return SegmentPosition((*unnamed, complete), self.number + 1, height + 1)
