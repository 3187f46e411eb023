"""A node keeps at most 16 connections of strangers from one IP address, so that one machine cannot use up all of them.
A member with the same address gets in anyway, and strangers cannot replace it."""
# Threat: taken-slots
from harness import create_network, wait_for
from hostile import HostilePeer

LIMIT = 16
founder, member = create_network("limited", 2)
founder.start()


def connect(source="127.0.0.1"):
    peer = HostilePeer(founder, source=source)
    peer.receive("hello")
    return peer


def members():
    return [peer for peer in founder.status()["peers"] if peer.get("name") == "peer 2"]


other = connect("127.0.0.2")
peers = [connect() for _ in range(LIMIT)]
assert all(peer.is_open() for peer in peers)
peers.append(connect())
peers.pop(0).wait_closed()
assert all(peer.is_open() for peer in peers), "a new connection replaces only the oldest one"

member.start("--member", link=founder.magnet, mine=False)
before = wait_for("the member to prove its wallet", members)
assert "cannot" not in str(member.status()["advice"])
newer = [connect() for _ in range(LIMIT)]
for peer in peers:
    peer.wait_closed()
assert before[0] in members()
assert other.is_open(), "another address has its own limit"

member.kill()
founder.kill()
founder.start("--connections-per-address", LIMIT + 1)
peers = [connect() for _ in range(LIMIT + 1)]
assert all(peer.is_open() for peer in peers)
connect()
peers[0].wait_closed()
