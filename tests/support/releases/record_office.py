"""record_office.py PROGRAM SOURCES RELEASE: adds a register in parts to the folder of record.py.

An office has twelve tables on one node of a closed network, more than protocol version 3 has room for.  Later versions
have changed only some of them, so the parts differ in age.  Its invoices have numbers of the office that were once a
text, and its permits have had such numbers from the start.  office.jot is the present source.

The admin has the key `founder`.  She has pressed the button Renew for all permits, and closed the tab when only the
first of them were saved.  The facts have what her browser has stored."""
import json
import pathlib
import signal
import subprocess
import sys
import time

from harness import ENV, TESTS, Node, cache_passphrase_keys, wait_for, wait_until_idle
from previews import request_design
from releases.recorded import begin_recording
from releases.register import ERASED_NAME, pack_register, record_answers, set_clock, wait_until_readable

PERMITS = 80
OWN_COLUMNS = {
    "clients": ["email?: private email"], "cases": ["hearing?: time"], "visits": [], "payments": [], "letters": [],
    "permits": ['serial?: number "P-{year}-{000}" unique', "renewals?: int", "valid_until?: date"],
    "invoices": ["permit?: ref permits", "invoice?: string(1..20)"],
    "complaints": [], "appeals": [], "reports": [], "reminders": [], "meetings": []}
PRIVATE_COLUMNS = {"name": "string(1..200)", "note": "string(1..500)", "phone": "string(1..40)", "due": "date",
                   "amount": "decimal(2)", "contact": "string(1..200)", "rating": "int(1..5)",
                   "street": "string(1..200)", "paid": "bool", "town": "string(1..80)", "postcode": "string(1..12)"}
COMMANDS = [*(("state", table) for table in (*OWN_COLUMNS, "record_buttons")), ("history", "invoices", "1"),
            *(("history", "clients", key) for key in ("1", "2")), ("totals", "cases", "--group", "month:hearing"),
            ("contract", "list"), ("wallet", "list"), ("chain",)]
SOURCE = pathlib.Path("office.jot")


def write_first_source() -> str:
    lines = ["contract office version 1;", 'labels "x-zone" { clients: "Europe/Berlin"; }',
             'labels "x-group" { invoices: "Money"; payments: "Money"; }']
    for table, own in OWN_COLUMNS.items():
        columns = ["key no: number", *(["client?: ref clients"] if table != "clients" else []), *own,
                   *(f"{name}?: private {kind}" for name, kind in PRIVATE_COLUMNS.items())]
        rights = ["create, update by clerk", "erase by clerk"]
        lines += ["", f'collection {table} title "{{name}}", keep history {{',
                  *(f"    {line};" for line in columns + rights), "}"]
    return "\n".join(lines) + "\n"


def create(node: Node, table: str, *records: dict[str, object]) -> None:
    node.cli("submit", "--final", json.dumps([{"action": f"create_{table[:-1]}", "record": one} for one in records]))


def add_records(node: Node) -> None:
    create(node, "clients", {"name": "Zoë O'Neill", "note": "First note", "email": "zoe@example.org"},
           {"name": ERASED_NAME})
    create(node, "cases", {"client": "1", "name": "Noise", "hearing": "2030-06-30T22:30:00Z"})
    create(node, "invoices", {"client": "1", "invoice": "INV-1160"}, {"client": "2", "invoice": "INV-1001"})
    for first in range(1, PERMITS, 20):
        create(node, "permits", *({"client": "1", "name": f"Stall {n}", "amount": f"{n}.50",
                                   "valid_until": "2030-01-31"} for n in range(first, first + 20)))


def edit(node: Node, table: str, **change: str) -> None:
    """Sends the request of the page Change the register."""
    answer = request_design(node, node.api_key(), {"source": SOURCE.read_text(),
                                                   "edits": [change | {"collection": table}]})
    assert "compiled" in answer, answer
    SOURCE.write_text(answer["compiled"]["source"])
    node.cli("contract", "register", SOURCE)


def change_register(node: Node) -> None:
    edit(node, "clients", verb="rename", member="note", label="Remark")
    node.cli("submit", "update_client", "no=1", "remark=Second note")
    edit(node, "invoices", verb="convert", member="invoice", label="Old", type="number", pattern="INV-{0}")
    for key, number in (1, "INV-1160"), (2, "INV-1001"):
        node.cli("submit", "--final", "update_invoice", f"no={key}", f"invoice_2={number}")
    edit(node, "invoices", verb="remove", member="invoice")
    node.cli("submit", "--final", "erase_client", "no=2", 'erased=["name"]', "reason=Request 17")


def wait_for_deletion(node: Node) -> None:
    """A node keeps an erased value for seven days, and does not believe a clock that advances by more at once."""
    for _ in range(2):
        node.kill(signal.SIGTERM)
        set_clock(time.time() + 4 * 86_400)
        create(wait_until_readable(node.start("--alone"), "clients"), "visits", {"client": "1"})
    wait_for("the deletion", lambda: ERASED_NAME not in node.cli("history", "clients", "2"))


def interrupt_button(node: Node) -> dict[str, str]:
    """Returns the browser's storage."""
    login = {"url": node.api, "walletFile": str(node.home / "wallet.jwe"), "passphrase": ENV["JOTCHAIN_PASSPHRASE"]}
    subprocess.run([TESTS.parent / "web/install", TESTS / "playwright"], check=True)
    storage = subprocess.check_output(["node", TESTS / "playwright/record_button.js", json.dumps(login)])
    wait_until_idle([node])
    assert 2 < node.get("/v1/records/invoices")["total"] < PERMITS
    return json.loads(storage)


cache_passphrase_keys()
set_clock(time.time() - 8 * 86_400)
office = begin_recording()
SOURCE.write_text(write_first_source())
office.create_network("District Office", "--interval", 1, key="founder", template=SOURCE, closed=True)
wait_until_readable(office.start("--alone", "--api-rate", 0), "clients")
add_records(office)
change_register(office)
wait_for_deletion(office)
storage = interrupt_button(office)
office.cli("proof", "clients/1", "--disclose", "name", "--out", "client.proof")
office.cli("statement", "clients", "invoices", "--disclose-all", "--out", "statement.zip")
report = json.loads(office.cli("verify", "statement.zip", "--json"))

facts = record_answers(office, COMMANDS, "clients") | {"storage": storage, "report": report}
office.cli("backup", "backup")
office.kill(signal.SIGTERM)
pack_register(sys.argv[3], "office", facts)
