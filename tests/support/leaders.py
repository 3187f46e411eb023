"""A network of protocol version 2 that survives the failure of any one node."""
import json
import os

from harness import Node, claims_of, course, wait_for, wait_until_idle


def start_three_members():
    """Returns three connected nodes, which all mine and vote.  `key` is the id of a node's wallet."""
    founder, *others = nodes = [Node(name) for name in ("ada", "bob", "cid")]
    founder.create_network("three", *(word for node in others for word in node.new_wallet("miner,registrar,witness")))
    for node in nodes:
        node.key = json.loads(node.cli("wallet", "show", "--json"))["id"]
        start_beside(node, nodes, link=None if node is founder else founder.magnet)
    wait_for("all connections", lambda: all(node.status()["connected_nodes"] == 2 for node in nodes))
    write_course(founder, 0)
    wait_until_idle(nodes)
    return nodes


def start_beside(node, nodes, *arguments, **options):
    peers = [f"--peer=127.0.0.1:{peer.port}" for peer in nodes if peer.port and peer is not node]
    node.start(*peers, *arguments, port=node.port or -1, **options)


def write_course(node, number):
    """Returns the block that has the transaction, when it is final."""
    answer = json.loads(node.cli("submit", "--final", "--json", course(number)))
    assert answer["final"], answer
    return node.get(f"/v1/blocks/{answer['height']}")


def find_leader(nodes):
    miner = nodes[0].get(f"/v1/blocks/{wait_until_idle(nodes)['height']}")["miner"]
    return next(node for node in nodes if node.key == miner)


def is_follow_up(node, height):
    parent, block = (claims_of(node.get(f"/v1/blocks/{number}")["token"]) for number in (height - 1, height))
    return int(block["work"], 16) == int(parent["work"], 16) + 1


def log_size(node):
    return os.path.getsize(node.log.name)


def list_votes(node, offset):
    """Returns the heights for which the node has voted since its log had this size."""
    return [int(event["text"].split()[-1]) for event in node.events(offset) if event["event"] == "voted"]


def check_agreement(nodes, courses):
    """All nodes have the same chain with this number of courses, and no witness has contradicted itself."""
    wait_until_idle(nodes)
    for node in nodes:
        finality = node.status()["finality"]
        assert not finality["evidence"] and not finality["conflict"], finality
        assert set(node.records("courses")) == {f"C{number:03}" for number in range(courses)}
