"""The commands and the library show the records of an earlier day, and the changes of a period with their reasons."""
import csv
import hashlib
import json
import zipfile

from browser.office import ANNA, IVO
from cases import run_tests
from earlier_days import FORMULA, start_register
from harness import FOLDER, fetch, jotchain, wait_for
from laboratories import sign_in

node, day = start_register()


def test_earlier_day_has_the_values_that_were_replaced() -> None:
    records = json.loads(node.cli("state", "instruments", "--at", day))
    assert {key: (one["maker"], one["customer"]) for key, one in records.items() if key != "A3"} == {
        "A1": ("Acme", "Zoë"), "A2": ("Borealis", "Yan")}, records
    assert json.loads(node.cli("state", "instruments", "A2", "--at", day))["customer"] == "Yan"
    assert "There was no record" in node.cli("state", "instruments", "A2", "--at", node.status()["height"], code=1)
    assert node.cli("export", "instruments", "--at", day, "--columns", "maker", "--sort=-maker").split() == [
        "maker", "Kern", "Borealis", "Acme"]
    rows = sign_in(node, ANNA).records("instruments", at=day, private=True, limit=1)
    assert [row["value"]["maker"] for row in rows] == ["Acme", "Borealis", "Kern"]


def test_days_name_their_time_zone() -> None:
    assert f"as of {day} 23:59:59 UTC+05:30 (block " in node.cli("state", "instruments", "A9", "--at", day, code=1)
    assert "UTC-08:00" in node.cli("state", "instruments", "--at", "2999-01-01", "--utc-offset", "-08:00", code=1)
    assert "did not exist then" in node.cli("export", "instruments", "--at", "2001-01-01", code=1)
    assert "such as 2027-03-31" in node.cli("export", "instruments", "--at", "31.3.2027", code=2)
    assert "such as 2027-03-31" in node.cli("change-log", "--from", "March", code=2)


def test_reader_sees_old_values_and_reasons() -> None:
    log = node.cli("change-log", "instruments")
    for text in ('UTC+05:30, block', 'instruments "A1" changed by Anna Lindqvist', f'Reason: "{FORMULA}"',
                 'customer: "Zoë" → "Zoë Ng"', 'Reason: "Sold to Yan"', 'customer: "Yan" → (removed)',
                 'instruments "A3" erased by Ivo Petrov', 'Reason: "Request 17"'):
        assert text in log, (text, log)
    assert f'with update_instrument\n  Reason: "{FORMULA}"' in node.cli("history", "instruments", "A1")
    assert "has read /v1/change-log/private" in (FOLDER / f"{node.name}.log").read_text()


def test_others_see_only_what_is_public() -> None:
    log = jotchain("change-log", "instruments", "--node", node.api, "--home", IVO.home)
    assert 'maker: "Acme" → "Apex"' in log and "Reason: (private)" in log and "Request 17" in log, log
    page = sign_in(node, IVO).request("/v1/change-log/private")
    assert page["private"] == {} and "reads_instruments" in page["unreadable"]["instruments"], page
    assert fetch(node.api + "/v1/change-log/private")[0] == 401


def test_filters() -> None:
    def keys(*options: str) -> list[str]:
        return [json.loads(line)["key"] for line in node.cli("change-log", "--json", *options).splitlines()]
    assert keys("instruments", "--until", day) == ["A3", "A2", "A1"]
    assert keys("--person", IVO.name) == keys("--organisation", "alpha") == ["A3", "A3", IVO.id]
    assert keys("--person", ANNA.name, "--organisation", "alpha") == []
    assert keys("--action", "delete_instrument") == ["A2"]
    assert keys("epochs", "functions") == ["contract.shop"]
    assert keys("wallets", "--limit", "1") == [IVO.id]
    changes = sign_in(node, ANNA).change_log(private=True, since=day, collection=["instruments"], limit=2)
    assert [change["actions"][0].get("reason") for change in changes] == [
        "Request 17", "Request 17", "Sold to Yan", FORMULA, None, None, None]


def test_export_has_a_row_for_each_member() -> None:
    for name in "log.csv", "log.xlsx":
        node.cli("change-log", "--action", "update_instrument", "-o", FOLDER / name)
    rows = list(csv.DictReader((FOLDER / "log.csv").read_text("utf-8-sig").splitlines()))
    assert [(row["member"], row["old"], row["new"]) for row in rows] == [
        ("customer", "Zoë", "Zoë Ng"), ("maker", "Acme", "Apex"), ("revision", "1", "2")], rows
    assert rows[0]["reason"] == f"'{FORMULA}" and "time (UTC+05:30)" in rows[0]
    assert "Zoë Ng" in zipfile.ZipFile(FOLDER / "log.xlsx").read("xl/worksheets/sheet1.xml").decode()


def test_trail_leads_to_its_head() -> None:
    head = node.get("/v1/state/finality/trail.instruments")
    url = f"{node.api}/v1/trails/instruments?until={head['count']}"
    wait_for("the final block", lambda: fetch(url)[0] == 200)
    link = hashlib.sha256(b"instruments").digest()
    for line in fetch(url)[1].splitlines():
        link = hashlib.sha256(link + b"".join(hashlib.sha256(text).digest() for text in line.split(b"\t"))).digest()
    assert link.hex() == head["link"]
    assert "hidden index" in fetch(node.api + "/v1/trails/shop_index")[1].decode()


def test_visitor_exports_only_csv_and_only_with_a_small_request() -> None:
    def export(file_format: str, keys: list[str]) -> int:
        body = json.dumps({"format": file_format, "list": {"collection": "instruments", "key": keys}})
        return fetch(node.api + "/v1/spreadsheets", body.encode(), {"Content-Type": "application/json"})[0]

    assert [export("csv", ["A1"]), export("xlsx", ["A1"]), export("csv", ["A1"] * 22_000)] == [200, 401, 413]


run_tests()
