"""A malicious peer claims the id of an honest node.  The connection of the honest node remains, and the node
is not blamed for what the malicious peer sends."""
# Threat: copied-identity
from harness import create_network, student, wait_for, wait_for_same_head
from hostile import HostilePeer

founder, second = nodes = create_network("copied", 2)
founder.start()
second.start(link=founder.magnet)
copied_id = wait_for("the nodes to be connected", lambda: founder.status()["peers"])[0]["node"]


def count_connections():
    """The number of the founder's connections with peers that claim the id."""
    return [peer["node"] for peer in founder.status()["peers"]].count(copied_id)


before = count_connections()
attacker = HostilePeer(founder, node_id=bytes.fromhex(copied_id))
attacker.receive("hello")
wait_for("another connection with this id", lambda: count_connections() == before + 1)

attacker.send_body(b"garbage")
attacker.wait_closed()
wait_for("only the attacker to be disconnected", lambda: count_connections() == before)
another = HostilePeer(founder, node_id=bytes.fromhex(copied_id))
another.receive("hello")
wait_for("a new peer with this id to be accepted", lambda: count_connections() == before + 1)

second.cli("submit", student(1))
wait_for_same_head(nodes)
assert founder.get("/v1/state/students/S001")["department"] == "CS"
