"""The entries that wait in the inbox of a release are still shown, and each gives one record.  That also holds after a
restore from its backup of format 5 or 6 or from its increments, which bring back the other small files too."""
import json
import pathlib
import signal
from collections.abc import Iterator

import pytest

from harness import Node, fetch, read_files, wait_for, wait_until_idle
from inbox import FORM, SWITCH, accept, ask, download_file, list_numbers, send
from receivers import Receiver
from releases.fixtures import Facts, Recorded, find_beside, make_fixture
from releases.outside import add_once
from releases.recorded import contains
from releases.register import restore, restore_with_sheet, start_unchanged, wait_until_readable
from signin import call

recorded = make_fixture("inbox")
BACKUP_FORMATS = {"300bb13": 5, "80572ac": 6, "347afac": 6}


@pytest.fixture
def receiver(recorded: Recorded) -> Iterator[Receiver]:
    started = Receiver(tuple(recorded[1]["webhook"]))
    yield started
    started.stop()


def check_unchanged(node: Node, facts: Facts) -> None:
    start_unchanged(node, facts, "hints")
    assert list_numbers(node) == facts["entries"].keys()
    for number, old in facts["entries"].items():
        assert contains(new := ask(node, f"/v1/inbox/entries/{number}"), old), (new, old)
    if facts["release"] != "300bb13":
        assert facts["files"] and facts["closed"]
        for number, content in facts["files"].items():
            assert download_file(node, number) == (200, content.encode())
        for number, old in facts["closed"].items():
            assert contains(new := ask(node, "/v1/inbox/search", {"search": number})["closed"], old), (new, old)
    assert (node.home / "jotchain.toml").read_text() == "api_rate = 0\n"


def read_attempts(node: Node) -> dict[str, bytes]:
    return {path.name: content for path, content in read_files(node.home / "idempotency").items()}


def start_mining(node: Node, *options: str) -> None:
    node.kill(signal.SIGTERM)
    wait_until_readable(node.start("--alone", *options), "hints")


def check_work_goes_on(node: Node, facts: Facts, receiver: Receiver) -> None:
    before = node.records("hints")
    number, entry = next(iter(facts["entries"].items()))
    assert accept(node, entry) == "pending"
    wait_until_idle([node])
    wait_for("the deletion", lambda: number not in list_numbers(node))
    for accepted in entry, facts["accepted"]:
        assert "no longer in the inbox" in accept(node, accepted)
    assert list_numbers(node) == facts["entries"].keys() - {number}
    assert send(node, "The window") in list_numbers(node)

    # Only the second order is new.  The node signs it with the key that the release has derived for the account.
    key = facts["keys"]["valid"]
    status, answer = add_once(node, key, "order-1", "hints", facts["order"])
    assert status == 201 and contains(answer, facts["ordered"]), answer
    status, answer = add_once(node, key, "order-2", "hints", facts["order"])
    assert status == 201, answer
    assert call(node, "/v1/tables/hints", facts["keys"]["revoked"])[0] == 401
    added = {no: hint["text"] for no, hint in node.records("hints").items() if no not in before}
    assert [*added.values()] == [entry["values"]["text"], facts["order"]["text"]]

    receiver.wait_for(str(answer["no"]))
    assert [no for no in receiver.keys() if no != max(before)] == [*added]  # the last delivery may be repeated


def test_the_data_directory(recorded: Recorded, receiver: Receiver) -> None:
    node, facts = recorded
    node.cli("backups", "set", "--off")
    check_unchanged(node, facts)
    start_mining(node)
    check_work_goes_on(node, facts, receiver)


def test_the_backup(recorded: Recorded) -> None:
    old, facts = recorded
    assert json.loads(pathlib.Path("backup/manifest.json").read_text())["format"] == BACKUP_FORMATS[facts["release"]]
    node = restore(old, "backup")
    attempts = read_attempts(old)
    assert attempts and read_attempts(node) == attempts
    check_unchanged(node, facts)


@pytest.mark.parametrize("origin", ["increments", "restored"])
def test_a_restored_node(recorded: Recorded, receiver: Receiver, origin: str) -> None:
    """The release itself has made `restored`, and its confirmations are still due."""
    old, facts = recorded
    node = restore_with_sheet(old, "place") if origin == "increments" else find_beside(old, "restored")
    check_unchanged(node, facts)
    assert fetch(node.api + FORM)[0] == 404 and call(node, "/v1/tables/hints", facts["keys"]["valid"])[0] == 403
    assert [one["paused"] for one in node.status()["webhooks"]] == [True]

    start_mining(node, "--only-member")
    wait_for("the node to mine", lambda: not (node.home / "restored.json").exists())
    node.cli("service-account", "confirm", "Shop")
    node.cli("webhook", "confirm", "erp")
    ask(node, "/v1/published", SWITCH)
    check_work_goes_on(node, facts, receiver)
