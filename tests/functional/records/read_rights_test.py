"""Reading rights with real nodes: who gets values from peers, and what a restore keeps."""
# Threat: partial-reader-node
import pathlib
import signal

from harness import TESTS, Node, wait_for
from releases.register import CORRECTED
from signin import Wallet, call

OWNED_SOURCE = """contract office version 1;
collection people owned { key id: key; name: private(owner) string(1..9); create by clerk; read by trainee; }"""


def test_a_partial_reader_gets_nothing_with_its_own_node(usual_register, tmp_path) -> None:
    node, trainee = usual_register, Wallet("grace")
    source = pathlib.Path("club_2.jot").read_text().replace("version 2;", "version 3;")
    end = source.index("\n}", source.index("collection members"))
    (tmp_path / "club.jot").write_text(f'{source[:end]}\nread city by trainee if city == "Århus";{source[end:]}')
    node.cli("contract", "register", tmp_path / "club.jot")
    (tmp_path / "token").write_text(trainee.wallet_token(aud=node.network))
    node.cli("admit", tmp_path / "token", "--role", "trainee")
    bearer = trainee.log_in(node)
    _, page = call(node, "/v1/private/members", bearer)
    assert CORRECTED in [row["key"] for row in page["records"]]
    assert {item.get("value") or item["missing"] for item in page["private"].values()} == {"Århus", "not_for_you"}
    assert call(node, "/v1/rights", bearer)[1]["collections"]["members"]["read"]["rules"][0]["columns"] == ["city"]

    own = Node("own")
    own.cli("wallet", "import", TESTS / "keys/grace.pem")
    own.start("--member", link=node.magnet, mine=False)
    wait_for("the second node", lambda: own.status()["private"]["is_current"])
    node.cli("submit", "--final", "update_member", f"id={CORRECTED}", "locker=8", "reason=New")
    wait_for("the new block", lambda: own.head() == node.head())
    assert own.status()["private"]["values"] == 0
    assert call(own, f"/v1/private/members/{CORRECTED}", own.api_key())[0] == 403
    assert own.get("/v1/rights")["collections"]["members"]["read"]["why"] == "node_lacks_role"


def test_a_backup_has_the_decision_of_the_manager(tmp_path) -> None:
    node = Node("office").create_network(key="founder", closed=True, organisation="alpha=Alpha").start("--alone")
    (tmp_path / "office.jot").write_text(OWNED_SOURCE)
    node.cli("contract", "register", tmp_path / "office.jot")
    assert node.get("/v1/rights")["acceptances"][0]["accepted"]
    refusal = {"contract": "office", "version": 1, "accepted": False}
    for mistake, status in ({"version": 2}, 409), ({"contract": "No such"}, 404), ({"accepted": 1}, 400), ({}, 200):
        assert call(node, "/v1/rights/acceptances", node.api_key(), refusal | mistake)[0] == status
    node.cli("backup", tmp_path / "backup")
    node.kill(signal.SIGTERM)
    restored = Node("restored")
    restored.cli("restore", tmp_path / "backup", "--old-node-is-gone")
    assert restored.start("--alone").get("/v1/rights")["acceptances"] == [refusal]
