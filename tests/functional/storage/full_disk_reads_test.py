"""Another program fills the disk of the usual register.  Lists still work, but never from an older block."""
# Threat: full-disk
import contextlib
import os
import pathlib
import sqlite3

import pytest

import inbox
from full_disks import keep_full, move_to_small_disk
from harness import cache_passphrase_keys, fetch, wait_for
from netns.namespaces import isolate_mounts
from releases.outside import PUBLISHED, SWITCH, open_outside
from releases.register import wait_until_readable
from signin import Wallet, call

isolate_mounts()
cache_passphrase_keys()


@pytest.fixture
def office(tmp_path):
    """The node is not started yet."""
    node, _ = open_outside(tmp_path.name)
    with move_to_small_disk(node.home, 60):
        yield node


def start(node, *options, **settings):
    wait_until_readable(node.start("--alone", "--disk-reserve", 16, *options, **settings))


def ask_once(node, path, bearer):
    return fetch(node.api + path, headers={"Authorization": f"Bearer {bearer}"}, retries=0)


def take_reserve(node):
    log = node.home / "read_model.db-wal"
    os.truncate(log, log.stat().st_size)


def test_new_orders_and_the_last_change_are_served(office):
    start(office)
    trainee = Wallet("grace").log_in(office)
    office.cli("submit", "--final", "update_member", "id=M010", "city=Oulu", "reason=Has moved")
    with keep_full(office.home):
        for column in "joined", "section", "review", "locker", "city":
            for bearer in office.api_key(), trainee:
                assert call(office, f"/v1/private/members?sort={column}", bearer)[0] == 200, column
        assert b"Oulu" in fetch(office.api + PUBLISHED)[1]
        assert "disk" in office.cli("submit", "update_member", "id=M010", "city=Pori", "reason=Again", code=1)


def test_the_inbox_names_the_full_disk_and_loses_nothing(office):
    start(office, "--api-rate", 0)
    pathlib.Path("desk.jot").write_text(inbox.SOURCE)
    office.cli("contract", "register", "desk.jot")
    inbox.ask(office, "/v1/published", inbox.SWITCH)
    by_file = {}
    while by_file.setdefault((number := inbox.send(office, "A hint"))[0], number) == number:
        pass  # A file with only one entry is deleted, which needs no space.
    bearer, numbers = inbox.FOUNDER.log_in(office), inbox.list_numbers(office)
    entry = inbox.ask(office, f"/v1/inbox/entries/{number}")
    with keep_full(office.home):
        status, answer = call(office, "/v1/inbox/reject", bearer, {"numbers": [number]})
        assert (status, answer["name"]) == (503, "low_disk_space")
        wait_for("the node to notice", lambda: fetch(office.api + "/readyz", retries=0)[0] == 503)
        assert "disk" in inbox.accept(office, entry)
    assert inbox.list_numbers(office) == numbers
    assert inbox.ask(office, "/v1/inbox/reject", {"numbers": [number]}) == {"rejected": 1}


def test_without_a_reserve_only_new_orders_fail(office):
    start(office, "--member", mine=False)
    office.get("/v1/records/members")
    take_reserve(office)
    with keep_full(office.home):
        assert ask_once(office, "/v1/records/members?sort=review", office.api_key())[0] == 503
        assert office.get("/v1/records/members")["records"]


def test_a_read_model_that_is_behind_shows_nothing_and_prevents_no_ending(office):
    start(office)
    trainee = Wallet("grace").log_in(office)
    assert fetch(office.api + PUBLISHED)[0] == 200
    writer = sqlite3.connect(office.home / "read_model.db")
    writer.execute("BEGIN IMMEDIATE")  # the node cannot write, as if its reserve were used up
    office.cli("roles", "grace", "--give", "reviewer")
    with contextlib.closing(writer), keep_full(office.home):
        assert [ask_once(office, path, trainee)[0] for path in ("/v1/private/members", PUBLISHED)] == [503, 503]
        assert call(office, "/v1/published", office.api_key(), SWITCH | {"on": False})[0] == 200
        withdrawal = {"contract": "club", "version": 3, "accepted": False}
        assert call(office, "/v1/rights/acceptances", office.api_key(), withdrawal)[0] == 200
