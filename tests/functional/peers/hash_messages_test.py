"""A stranger's hash messages (BEP 52) do not reach the code of libtorrent that trusts them, and a program whose
libtorrent lacks that protection says so."""
# Threat: junk-packets
import hashlib
import json
import re
import socket
import struct
import subprocess

import pytest

from bare_bittorrent import (BLOCK_BYTES, HASH_REJECT, HASH_REQUEST, HASHES, HAVE_ALL, PIECE, REQUEST, UNCHOKE, connect,
                             connect_as_seed, describe_file, fetch_root, hash_message, is_answered, metadata_message,
                             packet, receive_until)
from harness import JOTCHAIN, Node, jotchain, use_private_network
from hostile import HostilePeer, bencode

use_private_network()
LIBRARY, VERSION, *_ = jotchain("--version").splitlines()[-1].split()
IS_BUNDLED = jotchain("--version").endswith("(built in)")


def send_metadata(node: Node, info: bytes) -> socket.socket:
    seed = connect_as_seed(node, info)
    seed.sendall(packet(HAVE_ALL) + metadata_message(info, msg_type=1, total_size=len(info)))
    return seed


@pytest.mark.parametrize("info", [
    bencode({"length": 2 * BLOCK_BYTES, "name": "blocks.txt", "piece length": BLOCK_BYTES, "pieces": b"p" * 40}),
    bencode({"file tree": {"a": {"": {"length": 0}}, "blocks.txt": {"": {"length": 5, "pieces root": b"r" * 32}}},
             "meta version": 2, "name": "blocks.txt", "piece length": BLOCK_BYTES})], ids=["v1", "an empty file"])
def test_metadata_of_a_file_without_hashes_is_refused(node: Node, info: bytes) -> None:
    assert not is_answered(send_metadata(node, info), hash_message(HASH_REQUEST, bytes(32), 0, 0, 1))
    HostilePeer(node).receive("hello")


@pytest.mark.skipif(not IS_BUNDLED, reason="only the libtorrent of a release has the patch")
def test_hashes_that_the_node_has_not_requested_end_the_connection(node: Node) -> None:
    leaves = b"a" * 32 + b"b" * 32
    genesis = HostilePeer(node).torrent
    assert is_answered(connect(node, genesis, "127.0.0.5"), b"")
    assert not is_answered(connect(node, genesis, "127.0.0.6"),
                           hash_message(HASHES, fetch_root(node, genesis), 0, 0, 2, leaves))
    root = hashlib.sha256(leaves).digest()
    seed = send_metadata(node, describe_file(2 * BLOCK_BYTES, root, 2 * BLOCK_BYTES))
    assert not is_answered(seed, hash_message(HASHES, root, 0, 0, 2, leaves))  # although they are right


@pytest.mark.skipif(not IS_BUNDLED, reason="only the libtorrent of a release has the patch")
def test_a_peer_can_reject_the_request_for_the_hashes_of_a_bad_piece(node: Node) -> None:
    """A file of one piece has no table in which libtorrent could count that."""
    info = describe_file(2 * BLOCK_BYTES, b"r" * 32, 2 * BLOCK_BYTES)
    seed = send_metadata(node, info)
    seed.sendall(packet(UNCHOKE))
    assert receive_until(seed, re.escape(packet(REQUEST, struct.pack(">3i", 0, BLOCK_BYTES, BLOCK_BYTES))))
    seed.sendall(b"".join(packet(PIECE, struct.pack(">2i", 0, start) + bytes(BLOCK_BYTES))
                          for start in (0, BLOCK_BYTES)))
    assert not receive_until(seed, rb"the end of the connection")
    other = connect(node, hashlib.sha256(info).digest(), "127.0.0.5")
    other.sendall(packet(HAVE_ALL))
    request = receive_until(other, rb"\x00{3}\x31\x15(.{48})")
    assert request and is_answered(other, packet(HASH_REJECT, request[1]))


def test_status_warns_if_other_machines_can_reach_a_faulty_libtorrent() -> None:
    is_faulty = not IS_BUNDLED and [*map(int, VERSION.split("."))] < [2, 0, 14]
    node = Node("office").create_network(key="founder")
    for address, is_warned in ("127.0.0.1", False), ("0.0.0.0", is_faulty):
        node.start("--alone", "--listen", address, "--lsd=false")
        shown = subprocess.run([JOTCHAIN, "status", "--json", "--home", node.home], env=node.env, check=True,
                               capture_output=True, text=True)
        assert LIBRARY == "libtorrent" and ("warnings" in json.loads(shown.stdout)) == is_warned
        assert ("warning: This program uses the libtorrent of the system" in shown.stderr) == is_warned
        assert any("libtorrent of the system" in event.get("text", "") for event in node.events()) == is_warned
        node.kill()


def test_a_name_in_place_of_an_address_is_not_called_a_port_in_use() -> None:
    node = Node("office").create_network(key="founder")
    assert "no IP address of this machine" in node.cli("node", "--listen", "banana", "--port", -1, code=3)
