"""In a closed network, `verify --node` signs in like other commands, and `block export` promises no download."""
import json

import pytest

from harness import ENV, Node, course, create_network

PROOF = "course.proof"


@pytest.fixture
def nodes() -> list[Node]:
    return create_network("closed", 2, closed=True)


@pytest.fixture
def node(nodes) -> Node:
    """The running node.  It has written the proof of a course."""
    nodes[0].start("--alone").cli("submit", course(1), "--final")
    nodes[0].cli("proof", "courses/C001", "--out", PROOF)
    return nodes[0]


@pytest.fixture
def member(nodes) -> Node:
    return nodes[1]


def ask(node: Node) -> list[str]:
    return ["--network", node.network, "--node", node.api]


def test_the_operator_and_a_member_can_ask_the_node(node, member) -> None:
    for user in node, member:
        assert "has not changed since" in user.cli("verify", PROOF, *ask(node))


def test_a_login_replaces_the_passphrase(node, member) -> None:
    user = Node("laptop").with_wallet_of(member)
    user.cli("login", "--node", node.api)
    user.env = ENV | {"JOTCHAIN_PASSPHRASE": "not the right passphrase"}
    assert "has not changed since" in user.cli("verify", PROOF, *ask(node))


def test_a_statement_can_be_compared_with_the_node(node, member) -> None:
    node.cli("statement", "courses", "--out", "courses.zip")
    assert member.cli("verify", "courses.zip", *ask(node)).startswith("VERIFIED")


def test_an_outsider_learns_what_is_missing(node) -> None:
    refusal = Node("outsider").cli("verify", PROOF, *ask(node), code=1)
    assert "needs the wallet of a member" in refusal and "leave out --node" in refusal


def test_a_member_can_send_the_longest_list_within_the_rate_limits(node, member) -> None:
    transactions = json.dumps([{"actions": [json.loads(course(number))]} for number in range(100, 150)])
    assert member.cli("submit", transactions, "--no-wait", "--node", node.api).count("accepted ") == 50


def test_export_says_that_clients_get_only_an_encrypted_copy(node) -> None:
    output = node.cli("block", "export")
    assert "only an encrypted copy" in output and "aria2c" not in output, output
    assert node.cli("verify", node.home / "blocks.txt").startswith("VERIFIED")
    assert "written blocks 2 to " in node.cli("block", "export", 2)
    assert "has only blocks 0 to" in node.cli("block", "export", 9999, code=1)
