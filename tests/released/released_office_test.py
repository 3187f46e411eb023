"""A register in parts that a release has written gives the same answers, also from its backup.  Its numbers of the
office continue, and it can be changed.  released_buttons.spec.js continues the run of its button."""
import json
import pathlib
import time

from harness import jotchain, wait_until_idle
from releases.fixtures import Recorded, make_fixture
from releases.recorded import TEN_YEARS, ask, contains
from releases.register import ERASED_NAME, restore, set_clock, start_unchanged, wait_until_readable

recorded = make_fixture("office")


def test_the_register_gives_the_same_answers(recorded: Recorded) -> None:
    node, facts = recorded
    start_unchanged(node, facts, "clients")
    assert "parts" in node.get("/v1/state/epochs/contract.office")
    assert "First note" in node.cli("history", "clients", "1")
    assert ERASED_NAME not in node.cli("history", "clients", "2")
    assert "2030-07-01 00:30:00+02:00" in node.cli("export", "cases", "--labels")
    for contract in "office", "record_buttons":
        node.cli("contract", "verify", contract)


def test_the_backup_the_proof_and_the_statement_open_after_ten_years(recorded: Recorded) -> None:
    node, facts = recorded
    set_clock(facts["time"] + TEN_YEARS)
    start_unchanged(restore(node, "backup"), facts, "clients")
    network = "--network", facts["network"]
    assert "Zoë O'Neill" in jotchain("verify", "client.proof", *network)
    assert contains(json.loads(jotchain("verify", "statement.zip", *network, "--json")), facts["report"])


def test_the_numbers_continue_in_a_changed_register(recorded: Recorded) -> None:
    node, facts = recorded
    wait_until_readable(node.start("--alone"), "clients")
    count, source = node.get("/v1/records/invoices")["total"], pathlib.Path("office.jot")
    source.write_text(source.read_text().replace("version 4;", "version 5;")
                      .replace("removed invoice;", "removed invoice;\n    reminded?: date;"))
    node.cli("contract", "register", source)
    node.cli("submit", "--final", "create_invoice", "client=1", "reminded=2027-01-05")
    assert ask(node, ("state", "invoices", count + 1))["invoice_2"] == f"INV-{1160 + count - 1}"
    assert "already used" in node.cli("submit", "create_invoice", "invoice_2=INV-1001", code=1)
    node.cli("submit", "--final", "create_permit", "client=1")
    began, year = (time.gmtime(facts["time"] - days * 86_400).tm_year for days in (8, 0))  # of the recording
    assert [ask(node, ("state", "permits", key))["serial"] for key in (80, 81)] == [
        f"P-{began}-080", f"P-{year}-{81 if year == began else 1:03}"]

    wait_until_idle([node])
    node.cli("statement", "clients", "invoices", "--out", "next.zip")
    report = json.loads(jotchain("verify", "next.zip", "--network", facts["network"], "--earlier", "statement.zip",
                                 "--json"))
    assert len(report["collections"]["invoices"]["rows"]) == count + 1
