"""Peers with one address name the same port, as nodes behind one router do.  Their connections stay open together,
and can end in any order."""
import itertools
import socket
import struct

from harness import Node, wait_for
from homes import build_final_chain, write_blocks
from hostile import HostilePeer, bdecode, bencode

INTERESTED, REQUEST, PIECE = 2, 6, 7  # BEP 3
node = write_blocks(Node("node"), build_final_chain(3)).start("--api-rate=0", mine=False)
closed_port = socket.socket()  # the node dials it, so no other program may have it
closed_port.bind(("0.0.0.0", 0))


class PeerWithPort(HostilePeer):
    def _begin_tls(self):
        """Downloads a part of the genesis file first.  libtorrent notes the amount when the connection ends."""
        self.socket.sendall(struct.pack(">IB", 1, INTERESTED) + struct.pack(">IBIII", 13, REQUEST, 0, 0, 16_384))
        while self._receive_exactly(struct.unpack(">I", self._receive_exactly(4))[0])[:1] != bytes([PIECE]):
            pass
        super()._begin_tls()

    def _send_extended(self, number, body):
        if number == 0:
            body = bencode(bdecode(body)[0] | {"p": closed_port.getsockname()[1]})
        super()._send_extended(number, body)


def wait_for_peers(count):
    wait_for(f"{count} peers", lambda: node.status()["ready_peers"] == count)


for number, order in enumerate(itertools.permutations(range(3))):
    peers = [PeerWithPort(node, source=f"127.0.0.{number + 2}") for _ in order]
    wait_for_peers(len(peers))
    for closed, index in enumerate(order, 1):
        peers[index].close()
        wait_for_peers(len(peers) - closed)
assert node.process.poll() is None
