"""Totals, groups, their workbook and new formulas on a real node: the API, the commands and both libraries."""
import datetime
import io
import json
import pathlib
import subprocess

import openpyxl
from cases import run_tests
from harness import CLIENTS, FOLDER, JOTCHAIN, Node, fetch
from jotchain import IncompleteError
from libraries import fails, run
from wallets import Key, client_of

SOURCE = """contract club version %d;
collection members title "{name}" { key id: string(1..9); name: string(1..40); create; }
collection fees {
    key no: string(1..9);
    member: ref members;
    state: string("open", "paid");
    amount: decimal(2);
    due: date;
    remark: string(1..40);
    gift?: private decimal(2);
    band?: private string("low", "high");
    create, update;
}
collection trips owned { key id: string(1..9); hours: int; %s create, update; }
action give(id: ref trips, to: organisation) { trips[id].owner = to; }
view "Open" = fees where state == "open" sort -amount group month(due) show due, amount;
labels "de" { fees.member: "Mitglied"; fees.amount: "Betrag"; }
"""
FEES = [("F1", "M1", "open", "10.00", "2027-03-01", {"gift": "1.50", "band": "low"}),
        ("F2", "M2", "open", "20.55", "2027-03-31", {"gift": "2.00", "band": "high"}),
        ("F3", "M1", "paid", "-0.10", "2027-04-01", {"band": "low"}),
        ("F4", "M2", "open", "5.00", "2026-12-31", {})]


def read_notes(*arguments: object) -> str:
    result = subprocess.run([JOTCHAIN, *arguments, "--home", node.home], env=node.env,
                            capture_output=True, text=True, check=False)
    assert result.returncode == 0, result.stderr
    return result.stderr


def register(version: int, formula: str = "") -> str:
    (FOLDER / "club.jot").write_text(SOURCE % (version, formula))
    return read_notes("contract", "register", FOLDER / "club.jot")


def create(singular: str, records: list[dict[str, object]]) -> None:
    node.cli("submit", json.dumps([{"action": f"create_{singular}", "record": record} for record in records]))


def read_sheets(file: pathlib.Path | io.BytesIO) -> dict[str, list[tuple[object, ...]]]:
    return {sheet.title: list(sheet.values) for sheet in openpyxl.load_workbook(file)}


def request_workbook(**request: object) -> tuple[int, bytes]:
    return fetch(node.api + "/v1/workbook", json.dumps({"collection": "fees", **request}).encode(),
                 {"Authorization": f"Bearer {node.api_key()}", "Content-Type": "application/json"})


def check_import_changes_nothing(file: pathlib.Path, rows: int) -> None:
    report = json.loads(node.cli("import", file, "--action", "fees", "--dry-run", "--json"))
    assert {name: value for name, value in report.items() if value} == {"unchanged": rows}, report


node = Node("totals").create_network("Totals", key="founder").start("--alone", "--api-rate", 0)
register(1)
node.cli("roles", Key("founder").id, "--give", "reads_fees")
client = client_of(node)
client.sign_in(Key("founder"))
create("member", [{"id": "M1", "name": "Zoe"}, {"id": "M2", "name": "Ada"}])
create("fee", [{"no": no, "member": member, "state": state, "amount": amount, "due": due, "remark": "cash", **rest}
               for no, member, state, amount, due, rest in FEES])


def test_private_amounts_count_only_for_readers() -> None:
    assert client.totals("fees", of="gift")["members"]["gift"]["sum"] == "3.50"
    fails(IncompleteError, client.totals, "fees", of="gift", private=False)
    public = client.totals("fees", of=["amount", "gift"], private=False, partial=True,
                           where={"due": {"ge": datetime.date(2027, 1, 1)}})
    assert public["count"] == 3 and public["members"] == {
        "amount": {"count": 3, "lacking": 0, "sum": "30.45", "mean": "10.15", "min": "-0.10", "max": "20.55"},
        "gift": {"count": 0, "lacking": 2, "sum": "0.00"}}, public
    groups = client.totals("fees", private=True, group="band", of="gift")["groups"]
    assert [(one["value"], one["count"], one["members"]["gift"]["sum"]) for one in groups] == [
        ("high", 1, "2.00"), ("low", 2, "1.50"), (None, 1, "0.00")], groups
    assert "has read /v1/totals/fees/private" in pathlib.Path(node.log.name).read_text()


def test_mistakes_are_named() -> None:
    for query, message in {"of=amout": b"Did you mean `amount`", "of=state": b"has no totals", "of=a,,b": b"commas",
                           "group=band": b"is private", "group=month:amount": b"no months",
                           "at=1": b"no parameter `at`"}.items():
        status, body = fetch(f"{node.api}/v1/totals/fees?{query}")
        assert status == 400 and message in body, (query, body)
    for request in {"columns": "due"}, {"limit": 1}, {"of": ["state"]}, {"columns": ["none"]}, {"today": "soon"}:
        assert request_workbook(**request)[0] == 400, request


def test_javascript_reads_totals_and_keys() -> None:
    assert run("node", "--input-type=module", "--eval", f"""
        import {{Client}} from {json.dumps(str(CLIENTS / "js/src/index.js"))};
        const client = new Client({json.dumps(node.api)}, {{timeoutSeconds: 300, retrySeconds: 300}});
        const list = {{where: {{amount: {{gt: 0}}}}, sort: "-due", limit: 1}};
        const {{groups}} = await client.totals("fees", {{...list, group: "member", of: ["due"]}});
        for (const {{value, members}} of groups) console.log(value, members.due.min);
        console.log(...await client.keys("fees", list));""") == "M1 2027-03-01\nM2 2026-12-31\nF1 F2 F4\n"


def test_command_takes_the_groups_and_columns_of_a_view() -> None:
    assert [line.split() for line in node.cli("totals", "fees", "--view", "Open").splitlines()] == [
        ["month:due", "records", "member", "values", "sum", "mean", "least", "greatest"],
        ["2026-12", "1", "amount", "1", "5.00", "5.00", "5.00", "5.00"],
        ["2027-03", "2", "amount", "2", "30.55", "15.28", "10.00", "20.55"],
        ["all", "3", "amount", "3", "35.55", "11.85", "5.00", "20.55"]]
    assert json.loads(node.cli("totals", "fees", "--json"))["members"]["gift"]["sum"] == "3.50"


def test_export_of_a_view_can_be_imported_again() -> None:
    assert node.cli("export", "fees", "--view", "Open", "--search", "f2") == "due,amount\n2027-03-31,20.55"
    node.cli("export", "fees", "--view", "Open", "-o", file := FOLDER / "open.xlsx")
    sheets = read_sheets(file)
    assert [row[1:] for row in sheets["fees"]] == [("amount", "no", "revision"), (5, "F4", 1), (20.55, "F2", 1),
                                                   (10, "F1", 1)], sheets
    assert [row[:4] for row in sheets["Totals (fees)"]] == [
        ("due (month)", "Records", "amount (values)", "amount (sum)"), ("2026-12", 1, 1, 5), ("2027-03", 2, 2, 30.55),
        ("Total", 3, 3, 35.55)], sheets
    check_import_changes_nothing(file, 3)


def test_workbook_of_the_page_can_be_corrected_and_imported() -> None:
    status, body = request_workbook(columns=["gift", "amount"], labels="de", group="member", of=["gift"],
                                    sort="-amount", where={"amount": {"ne": 5}, "remark": "cash"})
    assert status == 200, body
    sheets = read_sheets(io.BytesIO(body))
    assert sheets["fees"] == [("Mitglied (Name)", "Mitglied", "Gift", "Betrag", "No", "revision"),
                              ("Zoe", "M1", 1.5, 10, "F1", 1), ("Zoe", "M1", None, -0.1, "F3", 1),
                              ("Ada", "M2", 2, 20.55, "F2", 1)], sheets
    assert [row[:5] for row in sheets["Summen (fees)"]] == [
        ("Mitglied (Name)", "Mitglied", "Einträge", "Gift (Werte)", "Gift (Summe)"), ("Zoe", "M1", 2, 1, 1.5),
        ("Ada", "M2", 1, 1, 2), ("Gesamt", None, 3, 2, 3.5)], sheets
    (file := FOLDER / "page.xlsx").write_bytes(body)
    check_import_changes_nothing(file, 3)
    workbook = openpyxl.load_workbook(file)
    workbook["fees"]["A3"], workbook["fees"]["B3"] = "Ada", "M2"
    workbook.save(file)
    before = client.record("fees", "F3")
    node.cli("import", file, "--action", "fees", "--yes")
    assert client.record("fees", "F3") == before | {"member": "M2", "revision": 2}
    node.cli("submit", "update_fee", "no=F3", "member=M1")


def test_new_formula_is_applied_by_recompute() -> None:
    node.cli("organisation", "create", "alpha", "--name", "Alpha", "--role", "reads_fees")
    create("trip", [{"id": f"T{hours}", "hours": hours} for hours in range(5)])
    node.cli("wallet", "new", "--wallet", "beta", "--name", "Bea")
    (FOLDER / "consent").write_text(node.cli("wallet", "token", "--wallet", "beta", "--network", node.network,
                                             "--organisation", "beta", "--as", "first_manager"))
    node.cli("organisation", "create", "beta", FOLDER / "consent", "--name", "Beta")
    node.cli("submit", "give", "id=T4", "to=beta")
    assert "outdated" not in client.list("trips")
    assert "jotchain recompute trips" in register(2, "share: int = 6 / hours;")
    node.cli("submit", "update_trip", "id=T1", "hours=6")
    page = client.list("trips", outdated=True, where={"hours": {"gt": 0}})
    assert (page["outdated"], [row["key"] for row in page["records"]]) == (4, ["T2", "T3", "T4"]), page
    for command in "totals", "export":
        assert "newer formula: 4. Run `jotchain recompute trips`" in read_notes(command, "trips")
    planned = json.loads(node.cli("recompute", "trips", "--dry-run", "--json", code=1))
    assert (planned["recomputed"], planned["of_others"]) == (2, 1), planned
    assert [one["key"] for one in planned["refused"]] == ["T0"], planned
    assert client.list("trips")["outdated"] == 4
    assert "--outdated" in node.cli("recompute", "trips", code=1)
    assert client.totals("trips", of="share")["members"]["share"]["sum"] == 1 + 3 + 2
    assert "recompute" not in register(3, "share: int = 6 / hours;")
    assert list(json.loads(node.cli("state", "trips", "--outdated"))) == ["T0", "T4"]


run_tests()
