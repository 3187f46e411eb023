"""A published view of the usual register, as a stranger gets it from a real node of a closed network."""
import base64
import csv
import hashlib
import io
import json
import pathlib
import re
import signal
import urllib.request

from harness import Node, clock_ahead, fetch, wait_for
from outgrown_view import BOARD_PATH, BOARD_SWITCH, outgrow_view
from releases.register import CORRECTED, DELETED, ERASED, wait_until_readable
from signin import call
from usual_register import restart

VIEW = 'view "Members / 2025" = members where fee >= 0 sort name publish id, name, section, city, joined, newsletter;\n'
PATH = "/published/members/Members%20%2F%202025"
SWITCH = {"collection": "members", "view": "Members / 2025", "version": 3, "on": True}
FROM_A_LINK = {"Sec-Fetch-Site": "cross-site", "Sec-Fetch-Mode": "navigate"}


def read(node: Node, path: str, headers: dict[str, str]) -> tuple[str, dict[str, str]]:
    with urllib.request.urlopen(urllib.request.Request(node.api + path, headers=headers)) as response:
        return response.read().decode("utf-8-sig"), dict(response.headers)


def read_rows(node: Node) -> dict[str, dict[str, str]]:
    return {row["ID"]: row for row in csv.DictReader(io.StringIO(read(node, PATH + "?format=csv", {})[0]))}


def test_a_stranger_gets_what_the_preview_has_shown(usual_register: Node, tmp_path: pathlib.Path) -> None:
    node = usual_register
    source = pathlib.Path("club_2.jot").read_text().replace("version 2;", "version 3;")
    (tmp_path / "club.jot").write_text(source + VIEW)
    assert "This publishes the private columns name, city" in node.cli("contract", "diff", tmp_path / "club.jot")
    node.cli("contract", "register", tmp_path / "club.jot")
    assert [(view["path"], view["state"]) for view in node.get("/v1/published")["views"]] == [(PATH, "off")]
    assert fetch(node.api + PATH)[0] == 404
    assert call(node, "/v1" + PATH)[0] == call(node, "/v1/published", None, SWITCH)[0] == 401

    queries = ["?format=html", "?format=csv", "?format=json&sort=-city&page=2"]
    bearer = {"Authorization": f"Bearer {node.api_key()}"}
    previews = [read(node, "/v1" + PATH + query, bearer)[0] for query in queries]
    assert len(call(node, "/v1" + PATH, node.api_key())[1]["cells"]) == 50
    assert ["city", "name", "newsletter"] in [one["columns"] for one in node.get("/v1/reads")["reads"]]
    for mistake, status in ({"version": 2}, 409), ({"view": "Rowers"}, 404), ({"on": 1}, 400), ({}, 200):
        assert call(node, "/v1/published", node.api_key(), SWITCH | mistake)[0] == status
    restart(node, "members")
    assert [read(node, PATH + query, FROM_A_LINK)[0] for query in queries] == previews

    page, headers = read(node, PATH, FROM_A_LINK)
    digest = base64.b64encode(hashlib.sha256(re.findall("<style>(.*)</style>", page, re.S)[0].encode()).digest())
    assert headers["Content-Security-Policy"].startswith(f"default-src 'none'; style-src 'sha256-{digest.decode()}';")
    assert headers["Cache-Control"] == "no-store"

    rows = read_rows(node)
    assert len(rows) == node.get("/v1/records/members")["total"] and DELETED not in rows
    assert (rows[CORRECTED]["City"], rows[ERASED]["Name"]) == ("Århus", "")
    node.cli("submit", "erase_member", f"id={CORRECTED}", 'erased=["city"]', "reason=Request 18",
             "--force=erases_reasons")
    assert read_rows(node)[CORRECTED]["City"] == ""

    # The view may have been switched off since the backup.
    node.cli("backup", tmp_path / "backup")
    node.kill(signal.SIGTERM)
    restored = Node("restored")
    restored.cli("restore", tmp_path / "backup", "--old-node-is-gone")
    wait_until_readable(restored.start("--alone"))
    assert fetch(restored.api + PATH)[0] == 404
    assert restored.get("/v1/published")["views"][0]["state"] == "outdated"
    assert call(restored, "/v1/published", restored.api_key(), SWITCH)[0] == 200
    assert read_rows(restored).keys() == rows.keys()


def test_a_view_outlasts_an_unrelated_version_but_an_upgrade_switches_none_on(
        usual_register: Node, tmp_path: pathlib.Path) -> None:
    node = usual_register

    def write_version(version: int, more: str) -> pathlib.Path:
        source = pathlib.Path("club_2.jot").read_text().replace("version 2;", f"version {version};")
        (tmp_path / "club.jot").write_text(source + VIEW + more)
        return tmp_path / "club.jot"

    def upgrade_with(decisions: dict[str, dict[str, object]]) -> None:
        """Release 0.5.0 has written the same file without `renewable`."""
        for decision in decisions.values():
            decision.pop("renewable", None)
        file.write_text(json.dumps(decisions))
        restart(node, "members")

    file = pathlib.Path(node.home) / "acceptances.json"
    node.cli("contract", "register", write_version(3, ""))
    assert call(node, "/v1/published", node.api_key(), SWITCH)[0] == 200
    for_version_3 = json.loads(file.read_text())
    upgrade_with(for_version_3)
    rows = read_rows(node)

    related = write_version(4, 'labels "fr" { members.city: "Ville"; }')
    assert "switches the published" in node.cli("contract", "diff", related)
    unrelated = write_version(4, "collection dues { key no: number; member: ref members; create by cashier; }")
    assert "switches the published" not in node.cli("contract", "diff", unrelated)
    node.cli("contract", "register", unrelated)
    assert read_rows(node) == rows

    upgrade_with(for_version_3)
    assert fetch(node.api + PATH)[0] == 404


def test_the_list_and_the_status_name_a_view_beyond_its_limit(usual_register: Node) -> None:
    node = usual_register

    def expect_obstacle(is_expected: bool) -> None:
        assert ("16 MiB" in node.get("/v1/published")["views"][0].get("obstacle", "")) == is_expected
        wait_for("the advice to follow", lambda: (BOARD_PATH in str(node.status()["advice"])) == is_expected)

    outgrow_view(node)
    assert f"{BOARD_PATH} is switched on, but" in " ".join(node.cli("status", code=1).split())
    for is_on in False, True:
        assert call(node, "/v1/published", node.api_key(), BOARD_SWITCH | {"on": is_on})[0] == 200
        expect_obstacle(is_on)
    for change, status in (["delete_notice"], 200), (["create_notice", "body=" + "y" * 11_000], 503):
        node.cli("submit", *change, "id=0")
        assert fetch(node.api + BOARD_PATH + "?limit=1", retries=0)[0] == status
        expect_obstacle(status == 503)


def test_a_node_that_lacks_the_protocol_publishes_nothing(usual_register: Node) -> None:
    node = usual_register
    outgrow_view(node)
    node.cli("submit", "delete_notice", "id=0")
    pathlib.Path("hints.jot").write_text('contract hints version 1; form "Tell" = hints ask text;\n'
                                         'collection hints { key id: number; text: text; create by clerk; }')
    node.cli("contract", "register", "hints.jot")
    assert call(node, "/v1/published", node.api_key(), BOARD_SWITCH | {"collection": "hints", "view": "Tell"})[0] == 200
    assert fetch(node.api + "/published/hints/Tell")[0] == 200
    changes = {"protocol_version": node.status()["protocol_version"] + 1}
    switch = {"action": "set_params", "after": 64, "changes": changes}
    node.cli("submit", json.dumps({"action": "propose_change", "actions": [switch]}))
    assert fetch(node.api + BOARD_PATH + "?limit=1")[0] == 200
    node.env = clock_ahead(int(node.env["CLOCK_AHEAD"]) + 600)
    restart(node, "members")
    wait_for("the node to stop", lambda: "has stopped at block" in str(node.status()["advice"]))
    assert fetch(node.api + BOARD_PATH + "?limit=1", retries=0)[0] == 503
    assert fetch(node.api + "/published/hints/Tell", retries=0)[0] == 503
    assert "until it is upgraded" in node.get("/v1/published")["views"][0]["obstacle"]
