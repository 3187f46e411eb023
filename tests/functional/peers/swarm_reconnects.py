"""Three nodes stay connected for a minute.  One is killed and restarted 40 s later with the same port.  All nodes
are then connected again, no matter which of them opened the connections."""
import time

from harness import create_network, student, wait_for, wait_for_same_head

CONNECTED_SECONDS, OFFLINE_SECONDS = 60, 40
nodes = create_network("reconnects", 3)
nodes[0].start()
for node in nodes[1:]:
    node.start(link=nodes[0].magnet)


def connected_nodes(node):
    """Ids of the connected nodes.  A set, because there can be two connections with the same node."""
    return {peer["node"] for peer in node.status()["peers"]}


def all_connected():
    return all(len(connected_nodes(node)) == 2 and node.status()["ready_peers"] >= 2 for node in nodes)


wait_for("all nodes to be connected", all_connected, 60)
before = [connected_nodes(node) for node in nodes]
until = time.monotonic() + CONNECTED_SECONDS
while time.monotonic() < until:
    assert [connected_nodes(node) for node in nodes] == before, "a connection was lost"
    time.sleep(0.5)

nodes[1].kill()
wait_for("the others to notice it",
         lambda: all(len(connected_nodes(n)) == 1 for n in (nodes[0], nodes[2])), 30)
time.sleep(OFFLINE_SECONDS)
nodes[1].start(port=nodes[1].port)
wait_for("all nodes to be connected again", all_connected)
nodes[2].cli("submit", student(1))
wait_for_same_head(nodes)
assert nodes[1].get("/v1/state/students/S001")["department"] == "CS"
