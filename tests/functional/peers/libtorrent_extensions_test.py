"""A peer reaches neither the holepunch extension (BEP 55) of libtorrent nor its plugin smart_ban."""
# Threat: junk-packets
import hashlib
import pathlib
import socket
import struct

import pytest

from bare_bittorrent import METADATA, connect, connect_as_seed, describe_file, is_answered, packet, receive_until
from harness import JOTCHAIN, Node, use_private_network
from hostile import EXTENDED, HostilePeer, bencode

use_private_network()
HOLEPUNCH = 4  # the number under which libtorrent receives this extension
CONNECT = 1  # the type of a holepunch message


def write_address(listener: socket.socket) -> bytes:
    host, port = listener.getsockname()
    return socket.inet_aton(host) + struct.pack(">H", port)


@pytest.mark.parametrize("torrent", ["genesis", "blocks"])
def test_a_holepunch_message_makes_the_node_dial_nobody(node: Node, torrent: str) -> None:
    info = describe_file(16_384, hashlib.sha256(b"blocks").digest())
    peer = connect_as_seed(node, info) if torrent == "blocks" else connect(node, HostilePeer(node).torrent, "127.0.0.5")
    with socket.create_server(("127.0.0.8", 0)) as listener:
        # BEP 10 allows further handshakes, and libtorrent reads each of them.
        peer.sendall(packet(EXTENDED, b"\0" + bencode({"m": {"ut_holepunch": 9, "ut_metadata": METADATA}})))
        assert is_answered(peer, packet(EXTENDED, bytes([HOLEPUNCH, CONNECT, 0]) + write_address(listener) + bytes(4)))
        listener.setblocking(False)  # libtorrent would have dialled before it read the next message
        with pytest.raises(BlockingIOError):
            listener.accept()


def test_the_node_does_not_offer_holepunch(node: Node) -> None:
    offered = receive_until(connect(node, HostilePeer(node).torrent, "127.0.0.5"), rb"1:md(.*?)ee")
    assert offered and b"ut_metadata" in offered[1] and b"ut_holepunch" not in offered[1]


def test_the_program_neither_contains_nor_imports_smart_ban() -> None:
    """The plugin keeps a pointer to a peer that libtorrent can free.  A program has the name of each class with virtual
    functions, and of each function that it imports."""
    program = pathlib.Path(JOTCHAIN).read_bytes()
    assert [name for name in (b"ut_metadata_plugin", b"smart_ban_plugin") if name in program] == [b"ut_metadata_plugin"]
