"""A network begins with a built-in template, a file or nothing, and its founder can use that at once."""
import json
import subprocess
import urllib.error
import urllib.request

from harness import ENV, FOLDER, JOTCHAIN, TESTS, UNIVERSITY, Node, claims_of, jotchain, wait_for
from previews import request_design, request_preview
from signin import Wallet

CONTRACTS = TESTS.parent / "contracts"
first = Node("first")
first.cli("wallet", "import", TESTS / "keys/founder.pem")


def create(name: str, *options: object, code: int = 0) -> tuple[Node, str]:
    node = Node(name).with_wallet_of(first)
    return node, node.cli("network", "create", "--name", name, "--single-admin", "--difficulty", 256, *options,
                          code=code)


def list_first_actions(node: Node) -> list[dict]:
    lines = (node.home / "registration_blocks.txt").read_text().splitlines()
    return [action for line in lines for action in claims_of(line).get("actions", [])]


# The migration from format 0 gets the functions of contracts/*.jot, and its founder reads their private values.
default = create("university", *UNIVERSITY)[0]
*functions, roles = list_first_actions(default)
assert [claims_of(action["token"]) | {"iat": 0} for action in functions] == [
    payload | {"iat": 0} for source in sorted(CONTRACTS.glob("*.jot"))
    for payload in json.loads(jotchain("contract", "build", source, "--json"))]
assert roles["give"] == ["reads_certificates", "reads_grades", "reads_students"]
empty = create("empty", "--template", "none", "--open")[0]
assert [action["action"] for action in list_first_actions(empty)] == ["set_roles"]
EARLIER = TESTS / "contracts/calibration_protocol_2.jot"
old, output = create("old", "--template", EARLIER, "--earlier", "--protocol-version", 1, code=2)
assert "needs protocol version 2" in output and not (old.home / "registration_blocks.txt").exists()

# A network of version 2 takes every source file without the newer declarations, and keeps its generation.
second = create("second", "--template", EARLIER, "--earlier", "--protocol-version", 2)[0].start("--alone")
PLAIN = "contract plain version 1; collection notes { key id: int; body: private int; create, delete by admin; }"
(FOLDER / "plain.jot").write_text(PLAIN)
(FOLDER / "kept.jot").write_text(PLAIN.replace("notes {", "notes keep history { erase by admin;"))
assert "network params --protocol-version 3" in second.cli("contract", "register", FOLDER / "kept.jot", code=1)
for source in FOLDER / "plain.jot", TESTS / "contracts/membership_protocol_2.jot":
    second.cli("contract", "register", source)
for name in "calibration", "membership", "plain":
    assert second.get(f"/v1/contracts/{name}")["description"]["compiler"] == 2
    second.cli("contract", "verify", name)

# The designer and the templates all give it the same refusal.
key = second.api_key()
refusal = request_design(second, key, {}, b"Id,Name\n1,A\n")["refusal"]
assert refusal["code"] == "needs_switch" and "network params --protocol-version 3`, and then" in refusal["message"]
for request in {"source": PLAIN}, {"template": "documents"}:
    assert request_design(second, key, request)["refusal"] == refusal
(FOLDER / "rooms.csv").write_text("Id,Name\n1,A\n")
for words in (("contract", "register", "notary"), ("contract", "new", "--from", FOLDER / "rooms.csv", "--yes"),
              ("contract", "keep-history", "plain"), ("incident", "No power", "--from", "2025-03-01T08:00:00Z")):
    assert refusal["message"] in second.cli(*words, code=1), words
second.kill()

# The output says how the founder gets an organisation.
lab, output = create("lab", "--template", CONTRACTS / "calibration/calibration.jot")
lab.start("--alone")
command = output.partition("with: jotchain organisation create ")[2].partition(" --home")[0]
lab.cli("organisation", "create", *command.replace("ID", "alpha").split())
lab.cli("submit", "create_instrument", "id=A1", "manufacturer=Acme", "serial=7", "customer=Example Ltd")
assert "Example Ltd" in lab.cli("state", "instruments", "A1")
rows = request_preview(lab, Wallet("founder").log_in(lab), "create_instrument", check=True,
                       content="id,manufacturer,serial,customer\nA1,Acme,8,Example Ltd\nA2,Acme,8,X\n").rows
assert rows[0]["action"] == {"action": "update_instrument", "revision": 1, "record": {
    "id": "A1", "manufacturer": "Acme", "serial": "8", "location": "unknown"}}, rows
assert [change["member"] for change in rows[0]["changes"]] == ["serial"] and rows[1]["fault"]["column"] == 2, rows

# A function of its own is not taken for that of the university.
(FOLDER / "own.jot").write_text("action enrol_student() {}")
lab.cli("contract", "register", FOLDER / "own.jot")
assert lab.get("/v1/network")["contract_notices"] == []
assert "not created with the template university" in lab.cli("contract", "upgrade", code=1)
lab.kill()

club, output = create("club", "--template", "membership", "--closed")
assert "secretary, treasurer" in output and "organisation" not in output
club.start("--alone")
assert club.get("/v1/state/functions/create_member")["contract"] == "membership"
for outcome in "new", "unchanged":
    for table in json.loads((CONTRACTS / "membership/template.json").read_text())["sample"][:4]:
        report = json.loads(club.cli("import", CONTRACTS / "membership/sample" / table["file"], "--yes", "--json",
                                     "--action", table["action"], "--result", FOLDER / f"{outcome}{table['file']}"))
        assert [name for name, value in report.items() if value] == [outcome], (table, report)
club.cli("import", CONTRACTS / "membership/sample/closed.csv", "--action", "close_decision", "--yes",
         "--result", FOLDER / "closed.csv")
assert [decision["state"] for decision in club.records("decisions").values()] == ["accepted", "rejected", "open"]
club.cli("submit", "update_fee", "member=M103", "year=2026", "amount=50,5", "paid_on=24.12.2026")
assert club.records("fees")['["M103",2026]'] == {
    "member": "M103", "year": 2026, "amount": "50.50", "due": "2026-12-15", "paid_on": "2026-12-24", "revision": 2}
club.kill()

# With `setup`, the person manages an organisation to which the node belongs.
office = Node("office").with_wallet_of(first)
office.log = (FOLDER / "office.log").open("a")
office.process = subprocess.Popen([JOTCHAIN, "setup", "--no-open", "--json", "--home", office.home, "--port", "-1",
                                   "--alone", "--difficulty", "256"], env=ENV, stdout=office.log, stderr=office.log)
origin, secret = wait_for("the link", lambda: office.event("setup"), 300)["link"].split("/#welcome/setup/")


def ask_setup(body: dict | None = None) -> dict:
    headers = {"Authorization": f"Bearer {secret}", "Content-Type": "application/json"}
    request = urllib.request.Request(origin + "/setup", body and json.dumps(body).encode(), headers)
    try:
        return json.load(urllib.request.urlopen(request, timeout=300))
    except urllib.error.HTTPError as error:
        return json.load(error)


assert [(one["name"], one["needs_organisation"]) for one in ask_setup()["templates"]] == [
    ("faculty", False), ("buttons", False), ("calibration", True), ("custody", True), ("documents", False),
    ("incidents", False), ("membership", False), ("notary", False), ("none", False)]
choices = {"name": "labs", "token": Wallet("alice").wallet_token(sub="organisation.alpha"), "template": "calibration",
           "organisation": {"id": "alpha", "name": "Alpha Labs"}}
for change, text in (({"template": str(CONTRACTS / "nfts.jot")}, "GET /setup lists"),
                     ({"organisation": 1}, "id and name"),
                     ({"organisation": {"id": "beta", "name": "Beta"}}, "rule"), ({"token": "x"}, "rule")):
    assert text in ask_setup(choices | change)["detail"], change
assert "link" in ask_setup(choices)
office.cli("wallet", "import", TESTS / "keys/alice.pem", "--wallet", "alice")
office.cli("submit", "--wallet", "alice", "create_instrument", "id=A1", "manufacturer=Acme", "serial=7", "customer=X")
organisation = json.loads(office.cli("organisation", "show", "alpha", "--json"))
assert organisation["managers"] == [Wallet("alice").id], organisation
assert json.loads(office.cli("state", "roles", "admin"))["wallets"] == [Wallet("alice").id]
