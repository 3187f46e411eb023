"""Three laboratories keep a register for a year.  One button makes the statement of one of them for 31 March, and the
offline page shows the rows and totals of a plain model, and nothing of a competitor."""
import datetime
import os
import subprocess
import time
from unittest import mock

from browser.devtools import Browser
from browser.office import Page
from cases import run_tests
from harness import ENV, FOLDER, JOTCHAIN, Node, cache_passphrase_keys, preloading, wait_for, wait_until_idle
from jotchain.encoding import from_base64url
from auditing.page import OfflinePage
from auditing.verifiers import expect_report, read_trail, unpack
from auditing.year import ERASED_CUSTOMER, REPORT, RIVALS, Register, add_up

# The year is the last one, so that it ends before the time of the browser.
YEAR = datetime.date.today().year - 1
SKIPPED = FOLDER / "skipped"
read_real_clock = time.time


def seconds_ago(day: str) -> int:
    return int(read_real_clock() - datetime.datetime.fromisoformat(f"{YEAR}-{day}T12:00:00+00:00").timestamp())


BEHIND = seconds_ago("01-10")


def confirm_clock(node: Node, now: int) -> bool:
    """Returns True once the node has a block of this time.  Such a block can confirm the clock before the command."""
    status = node.status()
    if "clock_jump" in status:
        result = subprocess.run([JOTCHAIN, "resume", "--home", node.home], env=ENV, capture_output=True, text=True)
        assert result.returncode == 0 or "nothing to resume" in result.stderr, result
        return False
    return bool(node.get(f"/v1/blocks/{status['height']}")["iat"] >= now)


def set_clocks(behind: int) -> None:
    wait_until_idle(register.nodes)
    os.truncate(SKIPPED, BEHIND - behind)
    now = int(time.time())
    wait_for("a block of the new day", lambda: all([confirm_clock(node, now) for node in register.nodes]))
    register.wait_for_readers()


cache_passphrase_keys()
SKIPPED.touch()
ENV |= preloading("skip_time") | {"CLOCK_AHEAD": str(-BEHIND), "SKIPPED_SECONDS": str(SKIPPED)}
with mock.patch("time.time", lambda: read_real_clock() - BEHIND + SKIPPED.stat().st_size):
    register = Register(lambda day: set_clocks(seconds_ago(day)))
    rows, changes = register.play_first_quarter(), register.changes_of_alpha
    register.play_rest_of_year()
    set_clocks(0)

browser = Browser()
office = Page(browser, register.alpha)
office.open_wallet(register.alpha.home / "wallet.jwe")
office.click("Weights")
office.click("Audit statement")
office.fill("Rows at the end of", f"{YEAR}-03-31")
office.click("Include private values")
office.click("Include attached files")
statement = office.download("Make audit statement")
network = register.alpha.network
for one in register.nodes:
    one.kill()
page = OfflinePage(browser)
shown = page.verify(statement, network)


def test_rows_and_totals_are_those_of_the_model() -> None:
    assert shown.startswith(f"Verified as of {YEAR}-03-31 23:59:59 UTC"), shown
    assert f"This statement shows all rows of weights at {YEAR}-03-31 23:59:59 UTC" in shown, shown
    head, *lines, totals = page.read_table("weights")
    members = {"ID": "id", "Location": "location", "Mass in g": "mass", "Price": "price", "Customer": "customer",
               "Owner": "owner"}
    rows["A2"]["customer"] = "erased"
    assert [{member: line[head.index(label)] for label, member in members.items()} for line in lines] == \
        [{member: row.get(member, "") for member in members.values()} for row in rows.values()]
    for label in "Mass in g", "Price":
        assert totals[head.index(label)] == add_up(rows, members[label])
    signed = {line[0]: line[-1] for line in lines if line[-1]}
    assert list(signed) == ["A1"] and signed["A1"].startswith("Checked: alpha (alpha, "), signed
    assert expect_report(statement, network)["collections"]["weights"]["changes"] == changes
    page.check_accessibility("statement")


def test_changes_have_reasons_and_explanations() -> None:
    listed = page.text("#weights-changes")
    for text in (f"{changes} in all", "Typing error Mass in g 100.002 100.020", "Scrapped", "Gone & Co",
                 "Handed over from alpha to gamma", "Handed over from beta to alpha", f"erased on {YEAR}-03-31",
                 "Request 17"):
        assert text in listed, (text, listed)
    assert '{"location":["place"]}' in page.text("#changes-of-contracts")
    assert "has not compared the cells" in shown
    assert page.download("Save report.txt").read_bytes() == REPORT


def test_nothing_of_competitors_or_of_later_days_is_in_the_file() -> None:
    parts = unpack(statement)
    (FOLDER / "statement.xlsx").write_bytes(parts.pop("statement.xlsx"))
    disclosed = [from_base64url(one.decode()) for line in read_trail(parts, "weights") for one in line[2:]]
    everything = b"\n".join([shown.encode(), *parts.values(), *disclosed, *unpack(FOLDER / "statement.xlsx").values()])
    assert b"Example Ltd" in everything
    for text in *RIVALS, "777.77", "Later", "LATER", ERASED_CUSTOMER:
        assert text.encode() not in everything, text
    # The clerk of beta has handed a record over, and so is an author.  That of gamma is none.
    assert register.gamma.clerk.key_id not in page.text("#list-of-authors")


def test_the_page_takes_an_earlier_statement() -> None:
    page.click("An earlier statement")
    assert "It continues the earlier statement" in page.verify(statement, network, "#earlier")
    assert not page.complaints(), page.complaints()


run_tests()
