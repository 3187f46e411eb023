"""`contract new --from` keeps earlier values, and `status` names a table without them until an admin has decided."""
import pathlib
import subprocess

import pytest

from harness import ENV, JOTCHAIN, TESTS, Node, jotchain


@pytest.fixture
def office() -> Node:
    pathlib.Path("Fees.csv").write_text("Fee no,Payer,Amount\nF1,Ann,1250.50\n")
    return Node("office").create_network(template="none", founder="Anna").start("--alone")


def read_notes(node: Node) -> str:
    return subprocess.run([JOTCHAIN, "status", "--home", node.home], env=ENV, capture_output=True, text=True,
                          check=False).stderr


def find_history(node: Node, contract: str, table: str) -> int | None:
    """Returns the years for which the node keeps earlier values.  0 is until they are erased."""
    tables = node.get(f"/v1/registers/{contract}")["tables"]
    return next(one.get("history_years") for one in tables if one["name"] == table)


@pytest.mark.parametrize(("options", "years"), [((), 0), (("--history",), 0), (("--no-history",), None)])
def test_a_new_register_needs_no_decision(office: Node, options: tuple[str, ...], years: int | None) -> None:
    jotchain("contract", "new", "club", "--from", "Fees.csv", "--yes", *options)
    office.cli("contract", "register", "club.jot")
    assert find_history(office, "club", "fees") == years
    assert "history" not in read_notes(office)


def test_status_names_each_table_until_an_admin_has_decided(office: Node) -> None:
    office.cli("contract", "register", TESTS / "contracts/office_without_history.jot")
    office.cli("roles", "Anna", "--give", "clerk,reads_invoices")
    office.cli("submit", "--final", "create_invoice", "invoice_no=R1", "amount=1250.50")
    assert "after a week: invoices, guests. " in read_notes(office)
    assert "`jotchain contract keep-history office`" in read_notes(office)

    office.cli("contract", "keep-history", "office", "--table", "guests", "--decline")
    assert "after a week: invoices. " in read_notes(office)
    assert "keeps earlier private values" in office.cli("contract", "keep-history", "office")
    assert "history" not in read_notes(office)
    assert [find_history(office, "office", table) for table in ("invoices", "guests")] == [0, None]
    office.cli("submit", "--final", "update_invoice", "invoice_no=R1", "amount=12.50")
    assert "1250.50" in office.cli("history", "invoices", "R1")

    assert "No table of office waits" in office.cli("contract", "keep-history", "office", code=1)
    assert "history already" in office.cli("contract", "keep-history", "office", "--table", "invoices", code=2)
    assert "no contract other" in office.cli("contract", "keep-history", "other", code=1)


def test_a_further_workbook_does_not_inherit_the_missing_history(office: Node) -> None:
    office.cli("contract", "register", TESTS / "contracts/office_without_history.jot")
    office.cli("contract", "new", "--from", "Fees.csv", "--add-to", "office", "--yes")
    office.cli("contract", "register", "office_v2.jot")
    assert find_history(office, "office", "fees") == 0
    assert "after a week: invoices, guests. " in read_notes(office)
