"""A node says what it executes, and that it lacks the role to mine.  Values of records appear only in a terminal."""
import subprocess

import pytest

from harness import ENV, JOTCHAIN, Node, student, wait_for
from terminals import NodeTerminal

MINE = ("--mine", "--port", "-1", "--home")
NO_ROLE = "warning: This node cannot mine: its wallet does not have the role miner. An admin can run `jotchain roles "


@pytest.fixture
def bob() -> Node:
    return Node("bob")


@pytest.fixture
def alice(bob) -> Node:
    """The running node of a network in which Bob may not mine."""
    return Node("alice").create_network("campus", *bob.new_wallet("registrar"), key="founder").start("--alone")


@pytest.fixture
def terminal(alice, bob, open_terminal) -> NodeTerminal:
    return open_terminal("bob", [JOTCHAIN, "join", alice.magnet, *MINE, bob.home])


def test_a_terminal_shows_texts_escaped_and_a_file_shows_none(alice, terminal) -> None:
    alice.cli("submit", "--verbatim", student(1, department="Art\x1b[2J\x9b\u202e\nHistory"))
    terminal.wait_for_text(r'Registered student: {"department":"Art\u001b[2J\u009b\u202e\nHistory","id":"S001"}')
    assert any(event["text"].endswith(": executed register_student")
               for event in alice.events() if event["event"] == "executed")
    assert '"department' not in str(alice.events())


def test_a_node_says_once_that_it_lacks_the_role_and_when_it_gets_it(alice, terminal) -> None:
    terminal.wait_for_text(NO_ROLE)
    terminal.wait_for_text(" --give miner`.")
    alice.cli(*terminal.text().partition("An admin can run `jotchain ")[2].partition("`")[0].split())
    terminal.wait_for_text("The wallet of this node has the role miner now.")
    assert terminal.text().count(NO_ROLE) == 1
    assert not alice.event("role_missing") and not alice.event("role_given")


def test_a_detached_node_warns_too_and_logs_no_values(alice, bob) -> None:
    alice.cli("submit", student(2, department="Marine Biology"))
    log = bob.home / "node.log"
    for command in ["join", alice.magnet], ["node"]:
        result = subprocess.run([JOTCHAIN, *command, "--detach", *MINE, bob.home], env=ENV, capture_output=True,
                                text=True, timeout=120, check=True)
        try:
            assert NO_ROLE in result.stderr, result
            wait_for("the line of the action", lambda: "executed register_student" in log.read_text())
        finally:
            bob.cli("stop")
    assert "Marine Biology" not in log.read_text()


def test_the_terminal_of_a_closed_network_shows_no_values(open_terminal) -> None:
    member = Node("member").create_network(closed=True)
    closed = open_terminal("member", [JOTCHAIN, "node", "--alone", *MINE, member.home])
    member.cli("submit", student(3, department="Marine Biology"))
    closed.wait_for_text("executed register_student")
    assert "Marine Biology" not in closed.text()
