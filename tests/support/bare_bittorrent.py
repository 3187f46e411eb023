"""Sends any packets of BitTorrent to a node, on a connection without the gossip extension."""
import contextlib
import hashlib
import os
import re
import socket
import struct

from harness import Node, wait_for
from hostile import EXTENDED, HostilePeer, bencode

UNCHOKE, REQUEST, PIECE, HAVE_ALL, HASH_REQUEST, HASHES, HASH_REJECT = 1, 6, 7, 14, 21, 22, 23
METADATA = 2  # the number of the extension ut_metadata
BLOCK_BYTES = 16_384


def packet(kind: int, body: bytes = b"") -> bytes:
    return struct.pack(">IB", len(body) + 1, kind) + body


def metadata_message(data: bytes = b"", **members: int) -> bytes:
    return packet(EXTENDED, bytes([METADATA]) + bencode({"piece": 0, **members}) + data)


def connect(node: Node, torrent: bytes, source: str, **members: int) -> socket.socket:
    connection = socket.create_connection(("127.0.0.1", node.port), 100, (source, 0))
    connection.sendall(b"\x13BitTorrent protocol\0\0\0\0\0\x10\0\x14" + torrent[:20] + os.urandom(20) +
                       packet(EXTENDED, b"\0" + bencode({"m": {"ut_metadata": METADATA}, **members})))
    return connection


def receive_until(connection: socket.socket, pattern: bytes) -> re.Match[bytes] | None:
    """Returns the match, or None if the node has closed the connection before."""
    received = b""
    with contextlib.suppress(ConnectionError):
        while part := connection.recv(65536):
            received += part
            if match := re.search(pattern, received, re.S):
                return match
    return None


def describe_file(length: int, root: bytes, piece_length: int = BLOCK_BYTES) -> bytes:
    return bencode({"file tree": {"blocks.txt": {"": {"length": length, "pieces root": root}}}, "meta version": 2,
                    "name": "blocks.txt", "piece length": piece_length})


def hash_message(kind: int, root: bytes, base: int, index: int, count: int, hashes: bytes = b"") -> bytes:
    return packet(kind, root + struct.pack(">4i", base, index, count, 0) + hashes)


def is_answered(connection: socket.socket, packets: bytes) -> bool:
    """Sends the packets, and then a request for the hashes of an unknown file, which a node rejects."""
    with contextlib.suppress(ConnectionError):
        connection.sendall(packets + hash_message(HASH_REQUEST, b"?" * 32, 0, 0, 2))
    return bool(receive_until(connection, rb"\x17.{32}\x00{11}\x02"))


def fetch_root(node: Node, torrent: bytes) -> bytes:
    """Returns the `pieces root` of a torrent that the node seeds."""
    with connect(node, torrent, "127.0.0.2") as reader:
        reader.sendall(metadata_message(msg_type=0))
        found = receive_until(reader, rb"root32:(.{32})")
    assert found
    return found[1]


def connect_as_seed(node: Node, info: bytes) -> socket.socket:
    """Offers a file of blocks with this metadata.  Returns a connection on which the node has asked for it."""
    offered = hashlib.sha256(info).digest()

    def attempt() -> socket.socket | None:
        if not node.status()["fetching"]:
            HostilePeer(node, source="127.0.0.3", hello={"height": 500, "head": offered, "work": b"\1" * 16, "files": [
                {"first": 0, "last": 500, "id": offered, "name": "blocks.txt"}]})
        connection = connect(node, offered, "127.0.0.4", metadata_size=len(info))
        return connection if receive_until(connection, rb"msg_typei0e") else None

    return wait_for("the node to ask for the metadata", attempt)
