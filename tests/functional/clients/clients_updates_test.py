"""Both libraries change parts of records in the usual register, write back what they have read, and pad decimals."""
import itertools
import json
import pathlib
import re
import time
from datetime import date, datetime
from decimal import Decimal
from typing import Any

import pytest

from harness import CLIENTS, ENV, Node
from jotchain import ArgumentError, Client, InputError, RefusedError, Wallet
from jotchain.decimals import pad_decimals
from jotchain.native_values import write_native_values
from laboratories import register_contract
from libraries import run
from releases.register import ERASED, WITH_FILE
from usual_register import start_usual_register

TOOLS = """contract tools version 1;
collection tools {
    key shelf: int; key name: string(1..9);
    place?: string(1..9); maker?: string(1..9); prices: [decimal(2)]; count: int default 1; manual?: file;
    create, update by clerk;
}
"""
# The table is in the middle of three changes of type, and a check requires two of its columns.
ROOMS = """contract rooms version 2;
collection rooms keep history {
    key id: string(1..9);
    host?: private string(1..9); floor?: string(1..9) replaced by floor_2; floor_2?: int;
    rent?: private string(1..9) replaced by rent_2; rent_2?: private int;
    size?: private string(1..9) replaced by size_2; size_2?: private int;
    check exists(host); check exists(size_2) || exists(size);
    create, update, erase by clerk;
}
"""
EARLIER_ROOMS = re.sub(r" replaced by \w+; [^;]+|exists\(size_2\) \|\| ", "", ROOMS.replace("version 2", "version 1"))
PADDED = {"4.5": "4.50", "4": "4.00", "-4.5000": "-4.50", "-0.0": "0.00", "9" * 16 + ".9": "9" * 16 + ".90"}
REFUSED = ["4.567", "4.5001", "-0.001", "4,5", "1e2", "4.", "", "4.5\n", "04.5", "9" * 17]


@pytest.fixture(scope="module")
def register() -> Node:
    node = start_usual_register()
    register_contract(node, TOOLS)
    return node


@pytest.fixture(scope="module")
def client(register: Node) -> Client:
    signed_in = Client(register.api, timeout_seconds=300)
    signed_in.sign_in(Wallet.open(register.home / "wallet.jwe", ENV["JOTCHAIN_PASSPHRASE"]))
    return signed_in


@pytest.fixture(scope="module")
def rooms(register: Node, client: Client) -> None:
    """Each way of writing has its own record, with unconverted values."""
    register_contract(register, EARLIER_ROOMS)
    values = {"host": "Ada", "floor": "attic", "rent": "free", "size": "large"}
    client.submit_and_follow(*({"action": "create_room", "record": values | {"id": key}}
                               for key in ("python", "js", "submit")))
    register_contract(register, ROOMS)


def list_changed(client: Client, before: dict[str, Any]) -> set[str]:
    """Compares private values by their digests."""
    after = client.record("members", before["id"], current=True)
    return {name for name in before | after if before.get(name) != after.get(name)} - {"revision"}


def test_decimals_are_padded_and_never_rounded(client: Client) -> None:
    for given, padded in [*PADDED.items(), (Decimal("4.5"), "4.50"), (Decimal("1E+2"), "100.00"), (7, "7.00")]:
        assert pad_decimals({"format": "decimal:2"}, write_native_values(given)) == padded
    action = client.prepare_update("members", "M020", {"fee": "4.5"}, reason="New fee")
    assert client.dry_run(action)["status"] == "applied"
    for wrong in [*REFUSED, Decimal("4.567"), Decimal("NaN"), Decimal("1E+999999999"), 4.5, True]:
        with pytest.raises(ArgumentError, match="fee"):
            client.submit(action | {"record": action["record"] | {"fee": wrong}})


def test_too_many_decimals_are_named(client: Client) -> None:
    with pytest.raises(ArgumentError, match="at most 2 after the point"):
        client.update("members", "M020", {"fee": "4.567"}, reason="New fee")


def test_python_takes_its_own_dates_and_times(client: Client) -> None:
    client.update("members", "M027", {"born": date(1990, 1, 31), "joined": date(2020, 2, 29)}, reason="Checked")
    shown = client.record("members", "M027", private=True)
    assert (shown["born"], shown["joined"]) == ("1990-01-31", "2020-02-29")
    paid = datetime.fromisoformat("2025-03-01T00:30:15+02:00")
    key = client.list("payments")["records"][0]["key"]
    client.update("payments", key, {"paid": paid.replace(microsecond=999_999)}, reason="Checked")
    assert client.record("payments", key, private=True)["paid"] == "2025-02-28T22:30:15Z"
    with pytest.raises(InputError, match="time zone"):
        client.update("payments", key, {"paid": paid.replace(tzinfo=None)}, reason="Checked")
    with pytest.raises(ArgumentError, match="born must be a date"):
        client.update("members", "M027", {"born": paid}, reason="Checked")


def test_a_partial_update_keeps_the_other_values(client: Client) -> None:
    before = client.record("members", WITH_FILE, current=True)
    client.update("members", WITH_FILE, {"fee": Decimal("4.50"), "city": "Husum", "notes": "12"}, reason="Moved")
    assert list_changed(client, before) == {"fee", "city", "notes"}
    shown = client.record("members", WITH_FILE, private=True, current=True)
    assert (shown["fee"], shown["city"], shown["notes"]) == ("4.50", "Husum", "12")
    client.update("members", WITH_FILE, shown | {"notes": None}, reason="Done")
    assert list_changed(client, before | {"notes": None}) == {"fee", "city"}
    with pytest.raises(RefusedError, match="changed"):
        client.update("members", WITH_FILE, shown, reason="Too late")


def test_a_partial_update_follows_a_renamed_column(client: Client) -> None:
    client.update("members", "M026", {"town": "Eutin"}, reason="Moved")
    assert client.record("members", "M026", private=True)["city"] == "Eutin"
    for name in "town", "fax":
        with pytest.raises(ArgumentError, match=name):
            client.update("members", "M026", {name: "Kiel", "city": "Ulm"}, reason="Moved")


def test_public_members_stay_unless_they_are_emptied(client: Client, tmp_path: pathlib.Path,
                                                     monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setenv("XDG_STATE_HOME", str(tmp_path))
    (tmp_path / "manual.txt").write_text("Pull.")
    manual = client.upload(tmp_path / "manual.txt", private=False)
    tool = {"shelf": 1, "name": "Saw", "place": "Shed", "maker": "Kern", "prices": [Decimal("1.5")], "manual": manual}
    action = {"action": "create_tool", "record": tool}
    created = client.submit_and_follow(action, idempotency_key="saw")
    assert client.submit(action, idempotency_key="saw")["id"] == created["id"]
    client.update("tools", '[1,"Saw"]', {"place": None, "manual": None})
    assert client.record("tools", '[1,"Saw"]') == {"shelf": 1, "name": "Saw", "maker": "Kern", "prices": ["1.50"],
                                                   "count": 1, "revision": 2}


def test_submit_keeps_the_public_members_that_it_does_not_name(register: Node, client: Client) -> None:
    tool = {"shelf": 3, "name": "Axe"}
    client.submit_and_follow({"action": "create_tool",
                              "record": tool | {"place": "Shed", "maker": "Kern", "prices": []}})
    client.submit_and_follow({"action": "update_tool", "record": tool | {"count": 2}, "revision": 1},
                             {"action": "update_tool", "record": tool | {"place": None}, "revision": 2})
    register.cli("submit", json.dumps({"action": "update_tool", "record": tool | {"prices": ["1.00"]}, "revision": 3}))
    kept = {"maker": "Kern", "prices": ["1.00"], "count": 2, "revision": 4}
    assert client.record("tools", '[3,"Axe"]') == tool | kept


def test_an_erased_value_is_none(client: Client) -> None:
    rows = client.list("members", key=[ERASED])["records"]
    for record in client.record("members", ERASED), rows[0]["value"], next(client.history("members", ERASED))["value"]:
        assert record["name"] is None
    assert client.record("members", ERASED, raw=True)["name"] == []


def test_a_search_uses_private_values_and_a_filter_needs_a_value(client: Client) -> None:
    name = client.record("members", "M029", private=True)["name"]
    assert "M029" in [row["key"] for row in client.records("members", q=name)]
    for options in {"where": {"id": None}}, {"where": {"id": {"ge": None}}}, {"ne.id": None}:
        with pytest.raises(InputError, match="has no value"):
            client.list("members", **options)


def test_records_are_written_back_as_they_were_read(client: Client) -> None:
    ways = {"M021": {}, "M022": {"private": True}, "M023": {"private": True, "current": True},
            ERASED: {"private": True}}
    before = [client.record("members", key, current=True) for key in ways]
    records = [client.record("members", key, **options) | {"locker": 77} for key, options in ways.items()]
    client.submit_and_follow(*({"action": "update_member", "record": one, "reason": "Locker"} for one in records))
    assert [list_changed(client, one) for one in before] == [{"locker"}] * len(ways)


def test_a_change_that_cannot_be_saved_is_named(client: Client) -> None:
    record = client.record("members", "M024", private=True)
    wrong = {"nmae": "Ada", "review": "2030-01-01", "id": "M025", "name": None, "locker": None}
    for name, value in wrong.items():
        for changes in {name: value}, record | {name: value}:
            with pytest.raises(ArgumentError, match=f"record.{name}"):
                client.prepare_update("members", "M024", changes)
    with pytest.raises(ArgumentError, match="review"):
        client.submit({"action": "update_member", "record": record | {"review": "2030-01-01"}, "reason": "Later"})
    for collection, message in ("members", "has no record"), ("wallets", "generated update"):
        with pytest.raises(InputError, match=message):
            client.update(collection, "none", {})


def list_filled(client: Client, key: str) -> set[str]:
    return {name for name, value in client.record("rooms", key).items() if value is not None} - {"id", "revision"}


@pytest.mark.usefixtures("rooms")
def test_a_required_column_cannot_be_emptied(client: Client) -> None:
    for name, empty in itertools.product(("host", "size", "size_2"), (None, [])):
        with pytest.raises(ArgumentError, match=f"record.{name} cannot be empty"):
            client.prepare_update("rooms", "python", {name: empty})
    with pytest.raises(ArgumentError, match="record.name cannot be empty"):
        client.prepare_update("members", "M028", {"name": []})


@pytest.mark.usefixtures("rooms")
def test_an_emptied_column_loses_its_unconverted_value(client: Client) -> None:
    client.update("rooms", "python", {"floor_2": None, "size": None, "size_2": 30})
    client.update("rooms", "python", client.record("rooms", "python") | {"rent_2": None})
    assert list_filled(client, "python") == {"host", "size_2"}


@pytest.mark.usefixtures("rooms")
def test_submit_empties_columns_in_the_same_way(register: Node, client: Client) -> None:
    for name in "host", "size", "size_2":
        assert "cannot be removed" in register.cli("submit", "update_room", "id=submit", f"{name}=", code=1)
    register.cli("submit", "update_room", "id=submit", "floor_2=", "rent_2=")
    assert list_filled(client, "submit") == {"host", "size"}


@pytest.mark.usefixtures("rooms")
def test_javascript_does_the_same(register: Node) -> None:
    run("node", CLIENTS / "js/test/updates.js", json.dumps({
        "url": register.api, "passphrase": ENV["JOTCHAIN_PASSPHRASE"], "file": str(register.home / "wallet.jwe"),
        "padded": PADDED, "refused": REFUSED, "erased": ERASED, "withFile": WITH_FILE,
        "timeMs": int(time.time() * 1000)}))
