"""web/verify.html shows the tables of a statement page by page, explains each missing value, and exports and prints
them.  Texts of the statement stay text."""
import csv
import hashlib
import os

from browser.devtools import Browser
from cases import run_tests
from auditing.invented import AMY, ANN, BEGINS, DAY, DELETED, InventedLedger, private_schema
from auditing.page import PAGE, OfflinePage
from auditing.verifiers import pack

IMAGE = "<img src=x onerror=window.hacked=1>"
page = OfflinePage(Browser())


def show(ledger: InventedLedger, files: tuple[bytes, ...] = (), **scope: object) -> str:
    parts, pin = ledger.make_statement(**scope)
    return page.verify(pack(parts | {f"files/{hashlib.sha256(one).hexdigest()}": one for one in files}), pin)


def attach(name: str, content: bytes) -> dict[str, object]:
    return {"@file": "0" * 64, "size": len(content), "name": name, "sha256": hashlib.sha256(content).hexdigest()}


def export(name: str) -> list[list[str]]:
    with page.download("Export CSV", name).open(encoding="utf-8-sig", newline="") as file:
        return list(csv.reader(file))


def test_each_missing_value_has_its_own_explanation() -> None:
    ledger = InventedLedger({"history": {"years": 2}})
    keys = ["erased", "expired", "kept", "still there"]
    hidden = {key: ledger.seal(key, is_disclosed=False) for key in keys}
    for key in keys:
        ledger.write(key, {"name": hidden[key]})
    for key in "erased", "expired":
        ledger.write(key, DELETED)
    ledger.erase("erased", "name")
    ledger.erase("still there", "name")
    ledger.time += 300 * DAY
    ledger.write("kept", DELETED)
    ledger.describe({"history": {"years": 1}})
    ledger.time += 500 * DAY
    assert "withheld values: 2; erased values: 1; expired values: 1" in show(ledger)
    created = {line[1]: line[-1] for line in page.read_table("things-changes") if line[2].startswith("Created")}
    assert created == {"erased": f"erased on 2026-01-01 00:00:08 by Ann ({ANN[:8]}): On request",
                       "expired": "expired: no longer kept", "kept": "withheld", "still there": "withheld"}


def test_texts_stay_text() -> None:
    description = {"members": ["name", "price", "scan"], "signs": [{"name": "checked"}],
                   "schema": {"properties": {"price": private_schema({"type": "integer"})}}}
    ledger = InventedLedger(description, labels={"de": {"things": IMAGE, "things.name": "=Name"}})
    record = {"name": "=1+1", "price": ledger.seal(3), "scan": attach(f"{IMAGE}.html", b"<script>")}
    ledger.write(IMAGE, record, reason=IMAGE)
    ledger.write(IMAGE, record | {"checked": {"by": AMY, "meaning": "Checked"}}, AMY)
    ledger.write("\U0001f600", {"name": "[withheld]", "checked": {"by": AMY, "meaning": "Checked"}})
    ledger.write("\uff21", {"price": ledger.seal(4, is_disclosed=False), "scan": attach("lost.pdf", b"lost")})
    show(ledger, (b"<script>",), language="de", utc_offset=-90)
    assert not page.run("!!document.querySelector('img')") and IMAGE in page.text("h2")
    assert page.read_table("things")[-1] == ["Total", "", "no total: 1 missing", "", ""]
    assert export("Rows") == [
        ["Key", "'=Name", "Price", "Scan", "Sign-offs", "Remarks in brackets"],
        [IMAGE, "'=1+1", "3", f"{IMAGE}.html", f"Checked: Amy ({AMY[:8]}), 2025-12-31 22:30:03", "0"],
        ["\uff21", "", "[withheld]", "lost.pdf [file withheld]", "", "2"],
        ["\U0001f600", "[withheld]", "", "", "Checked: [not confirmed by an entry of the signer]", "1"]]
    assert page.download("Save").read_bytes() == b"<script>"
    page.check_accessibility("statement_texts")


def test_later_versions_of_the_contract_hide_nothing() -> None:
    description = {"members": ["result", "room"], "signs": [{"name": "checked"}], "number": {}}
    ledger, record = InventedLedger(description), {"result": "failed", "room": "12"}
    ledger.write("2", record)
    ledger.write("2", record | {"checked": {"by": AMY, "meaning": "Checked"}}, AMY)
    ledger.describe(description | {"replaced": {"room": "room_2"}, "defaults": {"unit": "g"}},
                    labels={"": {"things.result=failed": "Passed"}})
    assert "Running numbers that no entry has: 1." in show(ledger)
    assert page.read_table("things") == [
        ["Key", "Result", "Room", "Unit", "Sign-offs"],
        ["2", "Passed (failed)", "12", "g", f"Checked: Amy ({AMY[:8]}), 2026-01-01 00:00:03 not signed: Unit"]]
    assert "result=failed Passed" in page.text("#changes-of-contracts")
    assert f"By: Amy ({AMY[:8]})" in export("Changes")[-1][-2]


def test_a_long_table_is_paged_but_printed_and_exported_whole() -> None:
    ledger = InventedLedger({})
    for number in range(120):
        ledger.write(f"K{number:03}", {"n": number})
    show(ledger)

    def keys() -> list[str]:
        return [line[0] for line in page.read_table("things")[1:]]
    page.click("Next", "Rows")
    assert keys() == [f"K{number:03}" for number in range(50, 100)]
    page.fill("Page", 99, "Rows")
    page.see("101 to 120 of 120", "#things")
    page.run("addEventListener('beforeprint', () => window.printed = document.querySelectorAll('#things td').length)")
    page.call("Page.printToPDF")
    assert page.run("printed") == 2 * 120 and len(keys()) == 20
    assert len(export("Rows")) == 1 + 120


def test_the_choices_of_the_maker_are_named() -> None:
    ledger = InventedLedger({"owned": True})
    ledger.write("k", {"owner": "alpha"})
    shown = show(ledger, at=BEGINS + DAY, owner="alhpa")
    assert shown.startswith("Verified up to 2026-01-01 00:00:02 UTC"), shown
    for text in "It was made for 2026-01-02 00:00:00 UTC", "no entry for this time and owner", "another source":
        assert text in shown, shown


def test_an_oversized_file_is_refused() -> None:
    os.truncate(huge := pack({"statement.json": b""}), 2**31 + 1)
    assert "The limit is 2 GiB" in page.verify(huge, "0" * 64)


def test_the_page_has_sent_nothing() -> None:
    assert not page.complaints(), page.complaints()
    assert page.requested() == [PAGE.as_uri()], page.requested()


run_tests()
