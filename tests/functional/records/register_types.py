"""Running numbers, formulas, times, parties and their readers in the commands and both libraries."""
import datetime
import json
import subprocess
import time

import openpyxl
from auditing.verifiers import expect_report
from browser.office import ANNA, WEN
from cases import run_tests
from deliveries import CONTRACT, find_readers, start_yard
from harness import CLIENTS, ENV, FOLDER, JOTCHAIN, cache_passphrase_keys, wait_for
from jotchain import NewReadersError, list_created_keys
from laboratories import register_contract
from libraries import fails, run
from sheets import Sheet

cache_passphrase_keys()
node, anna = start_yard()


def create(**members: object) -> str:
    done = anna.submit_and_follow({"action": "create_delivery", "record": {"day": "2027-03-01", **members}})
    [key] = list_created_keys(done)
    return key


def test_first_import_supplies_numbers_and_an_export_is_unchanged() -> None:
    book = openpyxl.Workbook()
    for row in [("No", "Day", "Payable by", "Arrived", "Buyer", "Driver", "Price"),
                (None, "2027-07-02", None, None, "trade", None, None),
                (7, "2027-07-01", "2027-07-31", datetime.datetime(2027, 7, 1, 14, 30), "Sawmill", WEN.name, 12.5),
                (3, "2027-01-01", "2027-02-01", datetime.datetime(2027, 1, 1, 14, 30), "sawmill ", None, None)]:
        book.active.append(row)
    sheet = Sheet(node.home, "first", "deliveries")
    sheet.command[2] = FOLDER / "first.xlsx"
    book.save(sheet.command[2])
    assert "--time-zone" in sheet.run("--yes", code=2).stderr
    sheet.expect("--time-zone", "Europe/Berlin", new=3)
    assert list(sheet.warnings) == [4] and "is read as Sawmill (mill)" in sheet.warnings[4]
    assert "The result is 2027-01-31" in sheet.warnings[4]
    records = node.records("deliveries")
    assert {key: (one.get("arrived"), one["buyer"]) for key, one in records.items()} == {
        "forest-7": ("2027-07-01T12:30:00Z", "mill"), "forest-3": ("2027-01-01T13:30:00Z", "mill"),
        "forest-8": (None, "trade")}
    assert records["forest-7"]["driver"] == WEN.id and find_readers(anna, "forest-7") == ["forest", "mill"]
    for options in [], ["--labels"]:
        node.cli("export", "deliveries", *options, "-o", sheet.command[2], "--force")
        sheet.expect(unchanged=3)
        assert not sheet.warnings
    late = anna.list("deliveries", where={"arrived": {"gt": "2027-01-01T13:30:00Z"}}, sort="-arrived")
    assert [one["key"] for one in late["records"]] == ["forest-7"]


def test_rows_without_numbers_count_by_occurrence_and_need_a_confirmation() -> None:
    sheet = Sheet(node.home, "weighings", "weighings")
    sheet.write("tons;note", "5;a", "5;a").expect(new=2)
    # This is what an interruption leaves: the journal has the first rows.
    sheet.write("tons;note", "5;a", "5;a", "5;a", "6;b").expect(new=2, unchanged=2)
    sheet.expect(unchanged=4)
    assert {key: one["tons"] for key, one in node.records("weighings").items()} == \
        {"W-0001": 5, "W-0002": 5, "W-0003": 5, "W-0004": 6}
    copy = Sheet(node.home, "copy", "weighings").write("no;tons", "W-0004;6", ";5", "W-0099;1")
    faults = copy.expect(unchanged=1, faulty=2)
    assert "--add-unnumbered" in faults[3] and "cannot have this number" in faults[4]
    copy.expect("--add-unnumbered", "--force=equal_record", unchanged=1, new=1, faulty=1)
    assert '{"key":"W-0006"}' in node.cli("submit", "create_weighing", "tons=9")


def test_submit_takes_names_and_keeps_or_replaces_readers() -> None:
    key = create(buyer="mill")
    update = "submit", "update_delivery", f"no={key}"
    assert "Did you mean Sawmill?" in node.cli(*update, "buyer=Sawmil", code=1)
    assert "exact name" in node.cli(*update, "buyer=SAWMILL", code=1)
    shared = subprocess.run([JOTCHAIN, *update, "price=1", "--readers", "trade", "--home", node.home], env=ENV,
                            capture_output=True, text=True, check=True)
    assert "mill (Sawmill), trade (Trader)" in shared.stderr
    node.cli(*update, "price=2", "arrived=2027-03-01 10:00 +01:00")
    assert find_readers(anna, key) == ["forest", "mill", "trade"]
    node.cli(*update, "buyer=Trader")
    assert find_readers(anna, key) == ["forest", "trade"]
    record = anna.record("deliveries", key, private=True)
    assert (record["price"], record["arrived"]) == ("2.00", "2027-03-01T09:00:00Z")
    node.cli("submit", "reprice", f"delivery={key}", "price=3")
    assert find_readers(anna, key) == ["forest", "trade"]


def test_history_shows_files_and_sign_offs_without_keys() -> None:
    key = create(buyer="mill")
    (FOLDER / "note.txt").write_text("Larch")
    node.cli("submit", "update_delivery", f"no={key}", f"papers=@{FOLDER / 'note.txt'}")
    node.cli("submit", "update_delivery", f"no={key}", "buyer=trade")
    assert find_readers(anna, key, "papers") == ["forest", "trade"]
    anna.submit_and_follow({"action": "sign_delivery_checked", "no": key, "revision": 3})
    secret = anna.record("deliveries", key, private=True)["papers"]["secret"]["key"]
    for shown in node.cli("history", "deliveries", key), node.cli("change-log", "deliveries"):
        assert 'papers: file "note.txt" with the SHA-256' in shown and secret not in shown
        assert f'checked: "Checked" by "{ANNA.name}" at 20' in shown


def test_libraries_add_the_readers() -> None:
    key = create(buyer="mill", price="1.00")
    assert find_readers(anna, key) == ["forest", "mill"]
    reprice = {"action": "reprice", "delivery": key, "price": "2.00"}
    assert anna.dry_run(reprice)["status"] == "applied"
    anna.submit_and_follow(reprice | {"@readers": ["trade"]})
    assert find_readers(anna, key) == ["forest", "mill", "trade"]
    made = run("node", CLIENTS / "js/test/readers.js", node.api, ANNA.wallet_file, ENV["JOTCHAIN_PASSPHRASE"])
    assert find_readers(anna, json.loads(made)) == ["forest", "trade"]


def test_verifiers_agree_on_a_statement() -> None:
    create(buyer="mill", price="1.00", arrived="2027-03-01T09:00:00Z", driver=WEN.id)
    # A statement ends with the last second that is over.
    second = anna.request("/v1/chain")["head"]["iat"]
    wait_for("a later second", lambda: time.time() >= second + 1)
    node.cli("statement", "deliveries", "-o", FOLDER / "deliveries.zip")
    report = expect_report(FOLDER / "deliveries.zip", node.network)["collections"]["deliveries"]
    assert report["rows"].keys() == node.records("deliveries").keys()


def test_version_with_a_further_reader_needs_consent() -> None:
    key = create()
    source = CONTRACT.replace("version 1", "version 2").replace("delivery.buyer)", "delivery.buyer, spy)")
    register_contract(node, source.replace("note?: string", "spy?: organisation"))
    fails(NewReadersError, anna.submit, {"action": "reprice", "delivery": key, "price": "2.00"})
    assert "--accept-new-readers" in node.cli("submit", "reprice", f"delivery={key}", "price=2", code=1)
    create(buyer="mill", price="1.00")


run_tests()
