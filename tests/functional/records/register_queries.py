"""Filters, views and the current form of a declared register: in the API, the commands, both libraries, a workbook and
PostgreSQL, before and after an upgrade."""
import datetime
import decimal
import json

import openpyxl
from harness import CLIENTS, FOLDER, create_network, fetch, wait_for
from libraries import run
from postgres import Server, start_replicate
from wallets import client_of

SOURCE = """contract club version %d;
collection members { key id: string(1..9); %s create, update, delete; }
collection fees {
    key number: string(1..9);
    member: ref members;
    amount: decimal(2);
    due: date;
    payer?: string(1..60);
    create, delete;
}
view "Due" = fees where due <= today + 30 days sort amount;
view "Mine" = fees where payer == caller;
"""
FIRST = "name: string(1..40); fax: string(1..9); born: private date;"
SECOND = """called: string(1..40) was name; removed fax; birthday: private date was born;
    joined: date default 2001-02-03;"""

node, copy = create_network("queries", 2, "--interval", 1)
node.start("--alone", "--api-rate", 0)
client = client_of(node)


def register(version: int, members: str) -> None:
    (FOLDER / "club.jot").write_text(SOURCE % (version, members))
    node.cli("contract", "register", FOLDER / "club.jot")


def create(singular: str, *records: dict[str, str]) -> None:
    node.cli("submit", json.dumps([{"action": f"create_{singular}", "record": record} for record in records]))


def keys(*arguments: str) -> str:
    return " ".join(json.loads(node.cli("state", *arguments)))


register(1, FIRST)
for name in "founder", "peer 2":
    node.cli("roles", name, "--give", "reads_members")
wallet = node.get("/v1/status", signed_in=True)["wallet"]
create("member", {"id": "M1", "name": "Zoe", "fax": "555", "born": "1990-05-06"},
       {"id": "M2", "name": "Ada", "fax": "556", "born": "2004-02-29"})
create("fee", {"number": "F1", "member": "M1", "amount": "10.00", "due": "2020-01-25", "payer": wallet},
       {"number": "F2", "member": "M2", "amount": "-9.50", "due": "1899-12-31"},
       {"number": "F3", "member": "M1", "amount": "1234567890123456.78", "due": "9999-01-01"})
server = Server(fsync="off")
start_replicate(copy, server.url, node.magnet, "--member", "--private")

for condition, expected in {"due<=2020-01-25": "F1 F2", "amount > 9.5": "F1 F3", "amount=-9.5": "F2",
                            "member!=M1": "F2", "number in F3, F1": "F1 F3", 'amount in [10]': "F1",
                            "payer is empty": "F2 F3", "payer is not empty": "F1",
                            "member refers to M2": "F2"}.items():
    assert keys("fees", "--where", condition) == expected, condition
assert keys("fees", "--view", "Due") == "F2 F1" and keys("fees", "--view", "Due", "--sort=-amount") == "F1 F2"
assert keys("fees", "--view", "Mine") == "F1"
assert keys("members", "--where", "born<2000-01-01") == "M1"
assert "YYYY-MM-DD" in node.cli("state", "fees", "--where", "due<25.1.2020", code=1)
assert "is empty" in node.cli("state", "fees", "--where", "due", code=2)
assert "Did you mean `Due`?" in node.cli("export", "fees", "--view", "Dues", code=2)
for query, message in {"fees?view=Mine": b"Sign in", "members?lt.born=2000-01-01": b"is private"}.items():
    status, body = fetch(f"{node.api}/v1/records/{query}")
    assert status == 400 and message in body, body

# The counts behind `ref` are on the ledger, but in no list.
assert node.get("/v1/contracts/club")["collections"]["club_index"]["hidden"]
assert '"club_index"' not in node.cli("state") + json.dumps(node.get("/v1/transactions"))
assert fetch(f"{node.api}/v1/records/club_index")[0] == 404

due = client.records("fees", where={"due": {"le": datetime.date(2020, 1, 25)},
                                    "amount": {"in": [decimal.Decimal("-9.5"), 10]}, "payer": {"empty": True}})
assert [row["key"] for row in due] == ["F2"]
assert [row["key"] for row in client.records("fees", view="Due", limit=1)] == ["F2", "F1"]

assert node.cli("export", "fees", "--view", "Due").splitlines()[:2] == [
    "number,member,amount,due,payer,revision", "F2,M2,-9.50,1899-12-31,,1"]
node.cli("export", "fees", "--columns", "amount,due", "-o", FOLDER / "fees.xlsx")
sheet = openpyxl.load_workbook(FOLDER / "fees.xlsx").active
assert list(sheet.values)[1:] == [(10, datetime.datetime(2020, 1, 25)), (-9.5, "1899-12-31"),
                                  ("1234567890123456.78", datetime.datetime(9999, 1, 1))], list(sheet.values)
assert sheet["A2"].number_format == "0.00"

register(2, SECOND)
create("member", {"id": "M3", "called": "Max", "birthday": "1980-01-01", "joined": "2020-01-01"})
CURRENT = {"id": "M1", "called": "Zoe", "birthday": "1990-05-06", "joined": "2001-02-03", "revision": 1}
assert json.loads(node.cli("state", "members", "M1")) == json.loads(node.cli("state", "members"))["M1"] == CURRENT
assert json.loads(node.cli("state", "members", "M1", "--digests")) == client.record("members", "M1")
assert client.record("members", "M1")["fax"] == "555"
assert client.record("members", "M1", current=True)["called"] == "Zoe"
assert keys("members", "--sort", "called") == "M2 M3 M1" and keys("members", "--sort", "birthday") == "M3 M1 M2"
assert keys("members", "--where", "joined<2010-01-01", "--where", "birthday>=1991-01-01") == "M2"
assert keys("members", "--search", "555") == ""
assert node.cli("export", "members", "--where", "called=Ada") == \
    "id,called,birthday,joined,revision\nM2,Ada,2004-02-29,2001-02-03,1"
assert run("node", "--input-type=module", "--eval", f"""
    import {{Client}} from {json.dumps(str(CLIENTS / "js/src/index.js"))};
    const client = new Client({json.dumps(node.api)}, {{timeoutSeconds: 300, retrySeconds: 300}});
    const where = {{member: {{refers: "M1", in: ["M1", "M2"]}}, amount: {{ge: 10}}}};
    for await (const {{key}} of client.records("fees", {{where, view: "Due"}})) console.log(key);
    console.log((await client.record("members", "M1", {{current: true}})).called);""") == "F1\nZoe\n"
assert node.cli("contract", "types", "club", "--python") == \
    node.cli("contract", "types", FOLDER / "club.jot", "--python")

wait_for("the view of the upgrade", lambda: server.sql(
    "SELECT to_regclass('jotchain.cursor')") and server.sql(
    "SELECT 1 FROM pg_attribute WHERE attrelid = to_regclass('jotchain_private_views.members') AND attname = 'joined'"))
wait_for("the private dates", lambda: server.sql(
    "SELECT count(birthday) FROM jotchain_private_views.members") == "3")
assert server.rows("SELECT * FROM jotchain_private_views.members WHERE birthday + 1 = '1990-05-07'") == [
    CURRENT | {"key": "M1"}]
plan = server.sql("EXPLAIN SELECT * FROM jotchain_private_views.members")
assert plan.count("Aggregate") == 1 and "SubPlan" not in plan, plan
assert server.sql("SELECT sum(amount), max(due) - 1 FROM jotchain_views.fees") == "1234567890123457.28|9998-12-31"
assert not server.sql("SELECT to_regclass('jotchain_views.club_index')")
# A record from before the types can have any text, which must not make the view fail.
assert server.sql("""BEGIN; INSERT INTO jotchain.records VALUES ('fees', 'x', '{"amount":"1e9","due":"2100-02-29"}');
                     SELECT count(*), count(amount), count(due) FROM jotchain_views.fees; ROLLBACK""") == "4|3|3"
