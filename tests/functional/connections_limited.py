"""A node accepts at most 16 connections from one IP address, so that one machine cannot use up all of them.
Peers that have sent a valid transaction do not count, and neither do connections that the node has opened."""
from harness import create_network, jotchain, student, wait_for, wait_for_peers
from hostile_peer import HostilePeer

LIMIT = 16
founder, member = create_network("limited", 2)
founder.start()
jotchain("join", founder.magnet, "--only", "--home", member.home, "--port", -1)
(member.home / "peers.json").unlink()  # this test makes all connections itself
member.start(mine=False)


def connect(source="127.0.0.1", node=founder):
    """Returns a connected peer, or None if the node has closed the connection."""
    try:
        peer = HostilePeer(node, source=source)
        peer.receive("hello")
    except (OSError, AssertionError):
        return None
    return peer


peers = [connect() for _ in range(LIMIT)]
assert all(peers)
assert connect() is None, "one more than the limit"
assert connect("127.0.0.2"), "another address has its own limit"
assert all(peer.is_open() for peer in peers)

peers.pop().close()
wait_for("a new connection instead of the closed one", connect)
assert connect() is None

# The member has no connection to the founder.  A peer takes a transaction from the member to the founder.
member.cli("submit", student(1), "--no-wait")
carrier = HostilePeer(member)
ids = carrier.receive("inv")["ids"]
carrier.send("get", ids=ids)
tokens = carrier.receive("entries")["tokens"]
carrier.close()
peers[0].send("entries", tokens=tokens)
wait_for("the founder to have the transaction",
         lambda: founder.status()["pending"] or founder.status()["height"] > 2)
assert wait_for("one more connection, because that peer no longer counts", connect)
assert connect() is None

founder.kill()
founder.start("--connections-per-address", LIMIT + 1, "--peer", f"127.0.0.1:{member.port}")
wait_for_peers(member)
member.kill()
peers = [connect() for _ in range(LIMIT + 1)]
assert all(peers)
assert connect() is None
member.start(port=member.port, mine=False)
wait_for_peers(member)  # the founder connects to it again, although the limit is reached
assert all(peer.is_open() for peer in peers)
