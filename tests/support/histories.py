"""Nodes for the tests of the history behind a snapshot.  history_writer.cpp describes their chain."""
import http.client
import pathlib
import signal
import subprocess
import time

from harness import JOTCHAIN, TESTS, Node, wait_for

HEIGHT = 62
HIDDEN = "segments/blocks-000001.txt"
WRITER = pathlib.Path(JOTCHAIN).parent / "jotchain_history_writer"


def make_source(name, *fault):
    """Starts a node that lacks a segment, so that it delivers the history only up to block 15."""
    node = Node(name)
    node.home.mkdir(0o700)
    subprocess.run([WRITER, node.home, *fault], check=True)
    (node.home / HIDDEN).rename(node.home / "hidden")
    return start_source(node)


def complete_source(node):
    node.kill(signal.SIGTERM)
    (node.home / "hidden").rename(node.home / HIDDEN)
    start_source(node)


def start_source(node):
    """Starts the node without a wallet, and waits until it seeds its snapshot."""
    node.start(port=node.port or -1, mine=False)
    wait_for("the snapshot to be offered",
             lambda: len(events_named(node, "snapshot_shared")) >= len(events_named(node, "ready")))
    return node


def make_founder(name):
    """Returns a node with the wallet of the only witness, which is also a miner."""
    node = Node(name)
    node.cli("wallet", "import", TESTS / "keys/founder.pem")
    return node


def wait_for_status(node, what, condition):
    """Returns the first status that meets the condition.  The node may reopen meanwhile."""
    def matching_status():
        time.sleep(0.2)  # comparing a status with its schema needs much processor time
        assert node.process.poll() is None, node.events()
        try:
            status = node.status()
        except (OSError, http.client.HTTPException):
            return None
        return status if condition(status) else None
    return wait_for(what, matching_status)


def wait_until_stuck(node):
    """Waits until the node has all that the source has without its segment.  Returns `history` of its status."""
    def is_stuck(status):
        history = status["history"]
        return (status["height"], history["validated"], history["state"]) == (HEIGHT, 15, "waits_for_peer")
    return wait_for_status(node, "the validation to reach the missing segment", is_stuck)["history"]


def events_named(node, name):
    return [event for event in node.events() if event["event"] == name]


def submit_note(node):
    node.cli("submit", "--no-wait", '{"action":"note","text":"new"}')
