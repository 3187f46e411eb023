"""In a closed network, `verify --node` signs in like other commands, and `block export` promises no download."""
import json

from cases import run_tests
from harness import ENV, FOLDER, Node, course, create_network

node, member = create_network("closed", 2, closed=True)
node.start("--alone").cli("submit", course(1), "--final")
PROOF = FOLDER / "course.proof"
node.cli("proof", "courses/C001", "--out", PROOF)
ASK_NODE = ("--network", node.network, "--node", node.api)


def test_the_operator_and_a_member_can_ask_the_node() -> None:
    for user in node, member:
        assert "has not changed since" in user.cli("verify", PROOF, *ASK_NODE)


def test_a_login_replaces_the_passphrase() -> None:
    user = Node("laptop").with_wallet_of(member)
    user.cli("login", "--node", node.api)
    user.env = ENV | {"JOTCHAIN_PASSPHRASE": "not the right passphrase"}
    assert "has not changed since" in user.cli("verify", PROOF, *ASK_NODE)


def test_a_statement_can_be_compared_with_the_node() -> None:
    node.cli("statement", "courses", "--out", FOLDER / "courses.zip")
    assert member.cli("verify", FOLDER / "courses.zip", *ASK_NODE).startswith("VERIFIED")


def test_an_outsider_learns_what_is_missing() -> None:
    assert "needs the wallet of a member" in Node("outsider").cli("verify", PROOF, *ASK_NODE, code=1)


def test_a_member_can_send_the_longest_list_within_the_rate_limits() -> None:
    transactions = json.dumps([{"actions": [json.loads(course(number))]} for number in range(100, 150)])
    assert member.cli("submit", transactions, "--no-wait", "--node", node.api).count("accepted ") == 50


def test_export_says_that_clients_get_only_an_encrypted_copy() -> None:
    output = node.cli("block", "export")
    assert "only an encrypted copy" in output and "aria2c" not in output, output
    assert node.cli("verify", node.home / "blocks.txt").startswith("VERIFIED")
    assert "written blocks 2 to " in node.cli("block", "export", 2)
    assert "has only blocks 0 to" in node.cli("block", "export", 9999, code=1)


run_tests()
