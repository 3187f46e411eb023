"""A node closes BitTorrent connections that would make libtorrent itself use much memory or time."""
# Threat: junk-packets, false-offers
import contextlib
import hashlib
import os
import pathlib
import re
import socket
import struct

from harness import create_network, wait_for
from hostile import HostilePeer, bencode

PIECE, HAVE_ALL, EXTENDED, HASH_REQUEST, HASHES = 7, 14, 20, 21, 22
METADATA = 2  # the number of the extension ut_metadata
node = create_network()[0].start(mine=False)


def packet(kind, body=b""):
    return struct.pack(">IB", len(body) + 1, kind) + body


def metadata_message(data=b"", **members):
    return packet(EXTENDED, bytes([METADATA]) + bencode({"piece": 0, **members}) + data)


def connect(torrent, source, **members):
    connection = socket.create_connection(("127.0.0.1", node.port), 100, (source, 0))
    connection.sendall(b"\x13BitTorrent protocol\0\0\0\0\0\x10\0\x14" + torrent[:20] + os.urandom(20) +
                       packet(EXTENDED, b"\0" + bencode({"m": {"ut_metadata": METADATA}, **members})))
    return connection


def receive_until(connection, pattern):
    """Returns the match, or None if the node has closed the connection before."""
    received = b""
    with contextlib.suppress(ConnectionError):
        while part := connection.recv(65536):
            received += part
            if match := re.search(pattern, received, re.S):
                return match
    return None


def peak_mib():
    return int(re.search(r"VmHWM:\s*(\d+)", pathlib.Path(f"/proc/{node.process.pid}/status").read_text())[1]) >> 10


genesis = HostilePeer(node).torrent
reader = connect(genesis, "127.0.0.2")
reader.sendall(metadata_message(msg_type=0))
root = receive_until(reader, rb"root32:(.{32})")[1]
before = peak_mib()

# Requests for hashes whose answers nobody reads, and pieces that nobody has requested.
for number, flood in enumerate((packet(HASH_REQUEST, root + struct.pack(">4i", 0, 0, 8, 0)),
                                packet(PIECE, bytes(8 + 16384)))):
    with contextlib.suppress(ConnectionError):
        connect(genesis, f"127.0.1.{number + 1}").sendall(flood * (100_000_000 // len(flood)))
        raise AssertionError(f"the node has accepted 100 MB of flood {number}")

# Metadata of a huge file, directly followed by hashes, for which libtorrent would build the whole tree.
info = bencode({"file tree": {"blocks.txt": {"": {"length": 2**38, "pieces root": root}}}, "meta version": 2,
                "name": "blocks.txt", "piece length": 2**28})
offered = hashlib.sha256(info).digest()


def connect_as_seed():
    if not node.status()["fetching"]:
        HostilePeer(node, source="127.0.0.3", hello={"height": 500, "head": offered, "work": b"\1" * 16, "files": [
            {"first": 0, "last": 500, "id": offered, "name": "blocks.txt"}]})
    connection = connect(offered, "127.0.0.4", metadata_size=len(info))
    return connection if receive_until(connection, rb"msg_typei0e") else None


seed = wait_for("the node to ask for the metadata", connect_as_seed)
with contextlib.suppress(ConnectionError):
    seed.sendall(packet(HAVE_ALL) + metadata_message(info, msg_type=1, total_size=len(info)) +
                 packet(HASHES, root + struct.pack(">4i", 14, 0, 512, 9) + bytes(32 * 513)) +
                 packet(HASHES, root + struct.pack(">4i", 0, 0, 2, 0) + bytes(64)))
assert not receive_until(seed, rb"the end of the connection")
HostilePeer(node).receive("hello")
assert peak_mib() - before < 32, (before, peak_mib())
