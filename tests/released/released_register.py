"""The usual register, as a release has written it, still opens: one node of a closed network, made from a workbook,
with private columns, corrections, an erasure and a second version.  It gives the same answers and exports, also from
its backups.  Its statements and its contract verify, and the work goes on."""
import json
import pathlib
import signal
import sys

from archives import ROOT
from harness import jotchain, wait_for, wait_until_idle
from libraries import run
from releases.recorded import TEN_YEARS, ask, contains
from releases.register import (CORRECTED, SECOND_DAY, SIGNED, check_register, open_registers, restore,
                               restore_with_sheet, set_clock, wait_until_readable)


def verify(statement, facts, *options):
    return json.loads(jotchain("verify", statement, "--network", facts["network"], "--json", *options))


def check_work_goes_on(node, facts):
    wait_until_readable(node.start("--alone"))
    node.cli("contract", "verify", "club")

    # An export of the release is corrected and imported.  Its other rows change nothing.
    exported = pathlib.Path("members.csv").read_bytes()
    pathlib.Path("edited.csv").write_bytes(exported.replace("Århus".encode(), b"Bergen"))
    node.cli("import", "edited.csv", "--action", "members", "--reason", "Has moved again", "--yes")
    cities = [version["value"].get("city") or version["value"]["town"]
              for version in ask(node, ("history", "members", CORRECTED))]
    assert cities == ["Bergen", "Århus", "Porto", "Porto"], cities
    assert "locked" in node.cli("submit", "update_member", f"id={SIGNED}", "locker=1", "reason=A wish", code=1)

    assert "10 Harbour Road" in node.cli("history", "members", CORRECTED)
    node.cli("submit", "erase_member", f"id={CORRECTED}", 'erased=["street"]', "reason=Request 18",
             "--force=erases_reasons")

    source = pathlib.Path("club_2.jot").read_text().replace("version 2;", "version 3;")
    pathlib.Path("club_3.jot").write_text(source.replace("    amount:", "    note?: string(1..20);\n    amount:"))
    node.cli("contract", "register", "club_3.jot")
    node.cli("submit", "create_payment", "member=M001", "paid=2025-03-17T09:00:00Z", "amount=5", "note=Cash")
    assert ask(node, ("state", "payments", "13"))["note"] == "Cash"

    wait_until_idle([node])
    node.cli("statement", "members", "payments", "--from", SECOND_DAY, "--out", "next.zip")
    members = verify("next.zip", facts, "--earlier", "last.zip")["collections"]["members"]
    before = facts["reports"]["last.zip"]["collections"]["members"]
    assert members["rows"].keys() == before["rows"].keys()
    assert members["changes"] == before["changes"] + 3  # the correction, the erasure and the new version


def check_erasure(node):
    """The new erasure has reached the earlier values that the release has kept, and no others."""
    wait_until_readable(node.start("--member", "--alone", mine=False))
    wait_for("the deletion", lambda: "10 Harbour Road" not in node.cli("history", "members", CORRECTED))
    assert "20 Harbour Road" in node.cli("history", "members", "M020")
    node.kill()


def check_statements(facts):
    for name, report in facts["reports"].items():
        assert contains(verify(name, facts), report), name
    printed = run(sys.executable, ROOT / "verifiers/verify_statement.py", "last.zip", facts["network"], "first.zip")
    assert contains(json.loads(printed)["collections"], facts["reports"]["last.zip"]["collections"])


def check_restored(node, facts):
    for name in "jotchain.toml", "mail.txt", "sign_on.secret", "sign_on.txt":
        assert (node.home / name).read_bytes() == pathlib.Path("backup", name).read_bytes(), name
    check_register(node, facts)
    node.kill()


for node, facts in open_registers("register"):
    old_bytes, is_converted = (node.home / "private.log").stat().st_size, facts["release"] == "62f6275"
    check_register(node, facts)
    assert not is_converted or (node.home / "private.log").stat().st_size < old_bytes / 3
    assert (node.home / "format_version").read_text() == "2\n"
    node.kill(signal.SIGTERM)
    check_work_goes_on(node, facts)
    node.kill(signal.SIGTERM)
    set_clock(facts["time"] + TEN_YEARS)
    check_erasure(node)
    check_statements(facts)
    assert json.loads(pathlib.Path("backup/manifest.json").read_text())["format"] == (3 if is_converted else 4)
    check_restored(restore(node, "backup"), facts)

for node, facts in open_registers("small_register"):
    set_clock(facts["time"] + TEN_YEARS)
    check_restored(restore_with_sheet(node, "download"), facts)
