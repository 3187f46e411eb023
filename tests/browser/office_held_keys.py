"""The API, the commands, the page and the verifiers say for whom a node has signed, also after that person has taken
the wallet over.  A sign-off can demand an own key."""
import csv
import sys
import zipfile

import openpyxl

from auditing.verifiers import expect_report
from browser.devtools import Browser
from browser.office import ANNA, INES, IVO, OFFICES, WEN, Page
from cases import run_tests
from harness import CLIENTS, FOLDER, TESTS, jotchain
from held_keys import ask_with_held_key, start_held_keys
from jotchain import RefusedError
from laboratories import sign_in
from libraries import fails, run

MARK = "signed by the organisation's node"
NOTE, NOTE_PROOF = FOLDER / "note.txt", FOLDER / "note.proof"


def create(key: str) -> dict:
    return {"action": "create_lot", "record": {"id": key}}


def sign(name: str, key: str, revision: int) -> dict:
    return {"action": f"sign_lot_{name}", "id": key, "revision": revision}


def find_line(text: str, part: str) -> str:
    return next(line for line in text.splitlines() if part in line)


node = start_held_keys()
ivo, ines = sign_in(node, IVO), sign_in(node, INES)
ivo.submit_and_follow(create("held"), sign("seen", "held", 1))
ines.submit_and_follow(create("own"))
refusal = fails(RefusedError, ivo.submit, sign("released", "held", 2)).failure
NOTE.write_text("Note")
jotchain("notarise", NOTE, "-o", NOTE_PROOF, "--home", IVO.home, "--node", node.api)
request = ask_with_held_key(node, WEN)

# What is shown while the key is held.
wallet, staff = node.get(f"/v1/wallets/{IVO.id}"), node.get("/v1/organisations/alpha")["staff"]
listings = [node.cli("wallet", "list"), node.cli("organisation", "show", "alpha")]
page = Page(Browser(), node)
page.sign_in(IVO)
page.go("#records/lots/held")
page.click("Actions that are not possible now")
page.see("This needs a key of your own")
page.go("#members")
page.see("key held by the node")
members = page.text("table.members")
page.check_accessibility("held_members")

NEW_KEY = OFFICES[0]
token = NEW_KEY.registration_request(IVO.name, node.network, replaces=IVO.id)
ivo.submit_and_follow({"action": "set_key", "wallet": IVO.id, "token": token}, create("last"))
sign_in(node, NEW_KEY).submit_and_follow(create("later"), sign("released", "later", 1))
WAS_HELD = {"held": True, "last": True, "later": False, "own": False}


def test_only_a_held_key_is_marked_as_long_as_it_is_held() -> None:
    assert request["held"] is True and request["post"] == "staff" and wallet["held"] is True
    assert [one["id"] for one in staff if "held" in one] == [IVO.id]
    for listing in listings:
        assert listing.count("a node holds the key") == 1 and "a node holds the key" in find_line(listing, IVO.id)
    assert members.count("key held by the node") == 1
    assert "held" not in node.get(f"/v1/wallets/{IVO.id}") and "holds" not in node.cli("wallet", "list")


def test_a_sign_off_demands_an_own_key() -> None:
    assert refusal["code"] == "own_key"
    actions = node.cli("actions")
    assert "sign_lot_released, for clerk with an own key\n" in actions and "sign_lot_seen, for clerk\n" in actions


def test_the_api_marks_transactions_up_to_the_block_of_the_take_over() -> None:
    changes = {one["key"]: one for one in node.get("/v1/change-log?collection=lots")["changes"]}
    listed = {one["id"]: one for one in node.get("/v1/transactions")["transactions"]}
    for key, was_held in WAS_HELD.items():
        (version,) = node.get(f"/v1/history/lots/{key}")["versions"]
        mined = node.get(f"/v1/transactions/{version['transaction']}")
        entry = node.get(f"/v1/blocks/{mined['height']}")["entries"][mined["index"]]
        assert [one.get("held", False) for one in (version, changes[key], listed[mined["id"]], mined, entry)] == [
            was_held] * 5, key


def test_the_commands_mark_them() -> None:
    assert {key: MARK in node.cli("history", "lots", key) for key in WAS_HELD} == WAS_HELD
    node.cli("change-log", "lots", "-o", FOLDER / "log.csv")
    rows = csv.DictReader((FOLDER / "log.csv").read_text("utf-8-sig").splitlines())
    assert {row["key"]: MARK in row["person"] for row in rows} == WAS_HELD


def test_a_statement_and_its_workbook_mark_them() -> None:
    node.cli("statement", "lots", "-o", FOLDER / "lots.zip")
    assert expect_report(FOLDER / "lots.zip", node.network)["collections"]["lots"]["held"]["changes"] == 2
    with zipfile.ZipFile(FOLDER / "lots.zip") as statement:
        book = openpyxl.load_workbook(statement.extract("statement.xlsx", FOLDER))
    _, *rows = book["lots changes"].values
    assert {row[2]: "node has signed" in row[4] for row in rows} == WAS_HELD


def test_the_proof_of_a_notarised_file_marks_its_wallet() -> None:
    assert MARK in jotchain("verify", NOTE, "--proof", NOTE_PROOF, "--network", node.network)
    assert MARK in run(sys.executable, TESTS.parent / "verifiers/verify_notarised.py", NOTE, NOTE_PROOF, node.network)
    script = """const [library, proof, network] = process.argv.slice(1);
      const text = (await import("node:fs")).readFileSync(proof, "utf8");
      console.log((await (await import(library)).verifyNotaryProof(text, {network})).held);"""
    output = run("node", "--input-type=module", "-e", script, CLIENTS / "js/src/node.js", NOTE_PROOF, node.network)
    assert output.strip() == "true"


def test_the_page_marks_them() -> None:
    page.sign_in(ANNA)
    for key, was_held in WAS_HELD.items():
        page.go(f"#records/lots/{key}")
        page.see(key, "h1")
        page.see("Ines" if key == "own" else "Ivo", ".history")
        assert ("signed by the node" in page.text(".history")) == was_held, key
    page.go("#change-log/lots")
    page.see("4 changes")
    assert page.text("table.log").count("signed by the node") == 2
    page.check_accessibility("held_change_log")
    page.go("#functions/sign_lot_released")
    page.see("Clerk, with an own key")


def test_a_held_key_is_admitted_in_the_page_and_does_not_count_as_a_manager() -> None:
    page.sign_in(ANNA)
    page.go("#members")
    page.see(request["code"])
    page.click("It is the same")
    page.see("key held by the node", "dialog")
    page.click("Let in")
    page.see("key held by the node", "table.members")

    for person, is_manager in (WEN, True), (ANNA, False):
        assert "own key" not in str(node.status()["advice"])
        sign_in(node, ANNA).submit_and_follow(
            {"action": "staff.set_manager", "wallet": person.id, "manager": is_manager})
    assert "No manager of alpha has an own key" in str(node.status()["advice"])


run_tests()
