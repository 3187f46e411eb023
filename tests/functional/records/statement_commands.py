"""`jotchain statement` and `POST /v1/statements` give only what the user has chosen, and `jotchain verify` says what
their files show.  openpyxl is the independent reader of the workbook."""
# Threat: formula-in-record, exported-file
import base64
import io
import json
import pathlib
import time
import zipfile
from typing import Any

import openpyxl
from auditing.verifiers import expect_report
from cases import run_tests
from harness import FOLDER, Node, fetch, jotchain, wait_for
from sheets import is_private
from vouchers import Authority
from wallets import Key

CONTRACT = """contract shop version 1;
collection tools owned, keep history {
    key id: string(1..20);
    price: decimal(2);
    holder: private(owner) string(1..40) label "Kept by";
    note?: private(owner) string(1..40);
    scan?: private(owner) file;
    create by admin;
    update, delete by admin with reason;
    erase by admin;
}
collection sales owned, keep history {
    key no: number;
    buyer?: organisation;
    price?: private(owner, buyer) decimal(2);
    phone?: private(owner, buyer) string(1..40);
    mobile?: private(owner, buyer) string(1..40);
    create, delete, erase by admin;
    sign checked "Checked" by admin;
}
action move_phone(sale: ref sales) by admin {
    sales[sale] = sales[sale] with { mobile: sales[sale].phone, phone: none };
}
action hand_over(sale: ref sales, to: organisation) by admin { sales[sale].owner = to; }
"""
SCAN = bytes(range(256)) * 1_200  # so large that the node streams it
authority = Authority(FOLDER / "authority")
node = Node("alpha").create_network("Shop", "--interval", 1, closed=True, organisation="alpha=Alpha", founder="Ann")
node.start("--alone", "--stamp-authority", authority.url, "--vouch-interval", 1)
(FOLDER / "shop.jot").write_text(CONTRACT)
(FOLDER / "scan.pdf").write_bytes(SCAN)
node.cli("contract", "register", FOLDER / "shop.jot")
node.cli("roles", "Ann", "--give", "reads_tools", "--new-role")


def submit(*arguments: str) -> None:
    node.cli("submit", *arguments, "--final")


def end_second(later: int = 0) -> str:
    """Waits until the second of the last block is over.  Returns it, or a later one, as an instant."""
    second = node.get("/v1/chain")["head"]["iat"]
    wait_for("a later second", lambda: time.time() >= second + 1)
    return time.strftime("%Y-%m-%dT%H:%M:%SZ", time.gmtime(second + later))


def make(name: str, *options: object) -> pathlib.Path:
    node.cli("statement", "tools", *options, "-o", FOLDER / name)
    return FOLDER / name


def verify(file: pathlib.Path, *options: object, code: int = 0) -> str:
    return str(jotchain("verify", file, "--network", node.network, *options, code=code))


def read_sheet(file: pathlib.Path, name: str) -> list[list[Any]]:
    book = openpyxl.load_workbook(io.BytesIO(zipfile.ZipFile(file).read("statement.xlsx")))
    assert book.sheetnames[0] == "About this statement"
    assert not any(cell.data_type == "f" for row in book[name].rows for cell in row)
    return [[cell.value for cell in row] for row in book[name].rows]


def list_disclosed(file: pathlib.Path) -> list[object]:
    lines = zipfile.ZipFile(file).read("trails/tools.txt").splitlines()
    values = [json.loads(base64.urlsafe_b64decode(text + b"=="))[1] for line in lines for text in line.split(b"\t")[2:]]
    return sorted(value["name"] if isinstance(value, dict) else value for value in values if value is not None)


submit("create_tool", "id=T1", "price=1.50", "holder=Old holder", f"scan=@{FOLDER}/scan.pdf")
submit("update_tool", "id=T1", "holder==1+1", "reason=early reason")
submit("create_tool", "id=T2", "price=2.25", "holder=Bob", "note=lent")
FROM = end_second(1)
EARLY = make("early.zip")
submit("update_tool", "id=T2", "holder=Carl", "reason=Bob has left")
AT = end_second()
submit("update_tool", "id=T1", "price=9.99", "reason=late reason")
submit("erase_tool", "id=T2", 'erased=["note"]', "--force=erases_reasons")
PERIOD = ("--from", FROM, "--at", AT)


def test_nothing_private_is_given_by_default() -> None:
    file = make("default.zip", *PERIOD)
    assert is_private(file) and list_disclosed(file) == []
    assert not [name for name in zipfile.ZipFile(file).namelist() if name.startswith("files/")]
    assert b"9.99" not in zipfile.ZipFile(file).read("trails/tools.txt").split(b"\n")[4]
    output = verify(file)
    for words in "Rows: 2. Changes: 1. Erasures: 1.", "price: 3.75", "0 shown, 4 withheld, 2 erased", "than alpha":
        assert words in output, output


def test_only_values_that_the_workbook_shows_are_given() -> None:
    assert list_disclosed(make("member.zip", *PERIOD, "--disclose", "holder")) == ["=1+1", "Bob", "Carl"]
    file = make("all.zip", *PERIOD, "--disclose-all", "--files")
    assert list_disclosed(file) == ["=1+1", "Bob", "Carl", "scan.pdf"]  # the reason and the note of T2 are erased
    name, = (name for name in zipfile.ZipFile(file).namelist() if name.startswith("files/"))
    assert zipfile.ZipFile(file).read(name) == SCAN
    header, first, second, total = read_sheet(file, "tools")
    row = dict(zip(header, first, strict=True))
    assert (row["Price"], row["Kept by"], row["Scan"]) == (1.5, "=1+1", f"scan.pdf [{name}]")
    assert (second[0], total[0], total[header.index("Price")]) == ("T2", "[Total]", 3.75)
    change = dict(zip(*read_sheet(file, "tools changes")[:2], strict=True))
    assert change["Person"] == "Ann (alpha)" and "Kept by: Bob" in change["Before"] and "by: Carl" in change["After"]
    assert json.loads(verify(file, "--json"))["collections"]["tools"]["totals"] == {"price": {"sum": "3.75"}}


def test_another_owner_gets_no_body() -> None:
    file = make("beta.zip", "--owner", "beta", "--disclose-all")
    assert b'"key"' not in zipfile.ZipFile(file).read("trails/tools.txt")
    assert "No entry names this owner" in verify(file)


def test_outsiders_and_earlier_statements_count() -> None:
    file, trust = make("vouched.zip", *PERIOD), ("--authority-cert", authority.root, "--require-stamp")
    output = verify(file, *trust, "--earlier", EARLY)
    assert "entries of tools existed no later than" in output and "tools continues the statement" in output, output
    token = zipfile.ZipFile(file).read("heads/1.jwt").split(b".")[1]
    assert "entry" not in json.loads(base64.urlsafe_b64decode(token + b"=="))["receipt"]
    assert "No outsider that you trust" in verify(file)
    stranger = Authority(FOLDER / "stranger", "Stranger").root
    assert "have not vouched" in verify(file, "--authority-cert", stranger, "--require-stamp", code=1)
    assert "That is the newer one" in verify(EARLY, "--earlier", file, code=1)
    assert "for the network" in jotchain("verify", file, "--network", "0" * 64, code=1)


def test_a_partner_gets_its_purchases_and_sign_offs_but_no_erased_value() -> None:
    def make_sales(*options: str) -> dict[str, Any]:
        node.cli("statement", "sales", "tools", "--disclose-all", *options, "-o", FOLDER / "sales.zip", "--force")
        tables = expect_report(FOLDER / "sales.zip", node.network, EARLY)["collections"]
        assert tables["tools"]["continues"] and not tables["sales"]["continues"]
        return dict(tables["sales"])

    manager, now = Key("bob"), int(time.time())
    (FOLDER / "beta.jwt").write_text(manager.sign_token("wallet+jwt", {
        "aud": node.network, "exp": now + 3_600, "iat": now - 60, "jwk": manager.jwk, "name": "Bob",
        "sub": "first_manager.beta"}))
    node.cli("organisation", "create", "beta", FOLDER / "beta.jwt", "--name", "Beta")
    node.cli("roles", "Ann", "--give", "reads_sales", "--new-role")
    actions = [{"action": "create_sale", "record": record}
               for record in ({"buyer": "beta", "price": "10.00"}, {}, {}, {"phone": "555 0100"})]
    (FOLDER / "sales.json").write_text(json.dumps([*actions, {"action": "delete_sale", "no": "alpha-2"},
                                                   {"action": "sign_sale_checked", "no": "alpha-3", "revision": 1}]))
    submit(str(FOLDER / "sales.json"))
    before_move = end_second()
    submit("hand_over", "sale=alpha-3", "to=beta")
    submit("move_phone", "sale=alpha-4")
    submit("erase_sale", "no=alpha-4", 'erased=["mobile"]')
    table = make_sales("--owner", "beta")
    assert table["signed"] == {"alpha-3": ["checked"]}
    assert list(table["named"]["rows"]) == ["alpha-1"] and table["named"]["totals"] == {"price": {"sum": "10.00"}}
    assert read_sheet(FOLDER / "sales.zip", "sales of others")[1][0] == "alpha-1"
    assert any("signed by Ann (alpha)" in str(cell) for cell in read_sheet(FOLDER / "sales.zip", "sales")[1])
    assert b"alpha-4" not in zipfile.ZipFile(FOLDER / "sales.zip").read("trails/sales.txt")
    table = make_sales()
    assert "erased" in table["fates"]["alpha-4"].values()
    assert table["gaps"] == [{"range": "alpha", "first": 2, "last": 2}]
    assert "..." in make_sales("--at", before_move)["rows"]["alpha-4"]["phone"][0]


def test_mistakes_are_named_and_leave_no_file() -> None:
    before = set(FOLDER.iterdir())
    for arguments, code, words in (
            (["tool"], 1, "no collection called tool"), (["wallets"], 2, "belongs to the protocol"),
            (["tools", "--at", "2001-01-01"], 1, "began only on"), (["tools", "--at", "31.3.2027"], 2, "--at must be"),
            (["tools", "--from", "2999-01-01"], 2, "begins after"), (["tools", "--disclose", "x"], 2, "no member x"),
            (["tools", "--from", "2999-01-01", "--at", "2999-01-31"], 2, "after the last final block")):
        assert words in node.cli("statement", *arguments, "-o", FOLDER / "none.zip", code=code)
    assert "--force" in node.cli("statement", "tools", "-o", EARLY, code=2)
    assert set(FOLDER.iterdir()) == before
    (FOLDER / "cut.zip").write_bytes(EARLY.read_bytes()[:-1])
    assert "it is cut off" in verify(FOLDER / "cut.zip", code=1)


def test_node_makes_the_same_statement() -> None:
    def request(**order: object) -> list[dict[str, Any]]:
        answer = fetch(node.api + "/v1/statements", json.dumps(order).encode(),
                       {"Authorization": f"Bearer {node.api_key()}", "Content-Type": "application/json"})[1]
        return [json.loads(line) for line in answer.splitlines()]

    *lines, last = request(collections=["tools"], at=AT, owner="alpha", private=True, files=True, **{"from": FROM})
    assert (last["done"]["rows"], last["done"]["files"]) == (2, 1), last
    file = FOLDER / "served.zip"
    file.write_bytes(b"".join(base64.urlsafe_b64decode(line.get("bytes", "") + "==") for line in lines))
    own = make("own.zip", *PERIOD, "--disclose-all", "--files")
    served_report, own_report = (json.loads(verify(one, "--json"))["collections"] for one in (file, own))
    assert served_report == own_report
    assert own_report["tools"]["private_values"].items() <= last["done"].items()
    assert request(collections=["tool"])[-1]["status"] == 409
    assert request(collections=["tools"], at="yesterday")[-1]["status"] == 400


run_tests()
