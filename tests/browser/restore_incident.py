"""The only node of the usual register loses a change in a restore.  Home leads the admin through the checks, and the
ledger records the period in doubt.  The verifiers report the conflict of two statements, and name the restore."""
import json
import pathlib
import shutil
import time

from auditing.verifiers import verify_with_all
from browser.devtools import Browser
from browser.office import Page
from harness import ENV, FOLDER, wait_for
from laboratories import register_contract
from usual_register import start_usual_register

node = start_usual_register()


def read_notice() -> object:
    return node.get("/v1/status", signed_in=True).get("restore")


def make_statement(name: str) -> pathlib.Path:
    node.cli("statement", "receipts", "-o", FOLDER / name)
    return FOLDER / name


def add_receipt() -> str:
    saved = json.loads(node.cli("submit", "create_receipt", "record.amount=5", "--final", "--json"))
    return str(saved["receipt"]["events"][0]["data"]["key"])


register_contract(node, "contract till version 1; collection receipts { key no: number; amount: int; create; }")
assert add_receipt() == "1"
node.cli("backup", FOLDER / "backup")
assert add_receipt() == "2"
earlier = make_statement("earlier.zip")
assert "knows of no restore" in node.cli("incident", "--restore", "Nothing", code=1)

node.kill()
shutil.rmtree(node.home)
node.cli("restore", FOLDER / "backup", "--old-node-is-gone")
node.start("--alone", "--only-member")
notice = wait_for("the notice", read_notice)
node.kill()
node.start("--alone", "--api-rate", 0)
assert read_notice() == notice
assert not any("restore" in text for text in node.get("/v1/status", signed_in=True)["advice"])

page = Page(Browser(), node)
page.run(f"{{ const now = Date.now, offset = {int(time.time() * 1000)} - now(); Date.now = () => now() + offset; }}")
page.open_wallet(node.home / "wallet.jwe", ENV["JOTCHAIN_PASSPHRASE"])
for text in ("may be lost", "Revoked wallets", "Certificates", "Withdrawals", "Erasures"):
    page.see(text)
page.check_accessibility("after_restore")
page.click("Skip numbers", "Receipts")
page.fill("Continue at", "3")
page.fill("Reason", "Lost in the restore")
page.click("Skip numbers of Receipts")
page.see_no("Continue at")
page.click("Record the restore")
page.fill("Description", "The disk has failed.")
page.click("Save")
wait_for("the entry", lambda: read_notice() is None)
page.see_no("may be lost")

assert "--from must be" in node.cli("incident", "No power", code=2)
node.cli("incident", "No power", "--from", "2025-03-01T08:00:00Z", "--until", "2025-03-01T09:00:00Z",
         "--remedy", "A battery")
assert add_receipt() == "3"
later = make_statement("later.zip")
report = node.cli("verify", later, "--network", node.network)
assert "Changes of this period may be lost" in report and "from 2025-03-01" in report, report
outcomes = verify_with_all(later, node.network, earlier)
assert all(isinstance(outcome, str) for outcome in outcomes.values()), outcomes
for verifier in ("program", "page"):
    assert "rewritten" in outcomes[verifier] and "records a restore" in outcomes[verifier], outcomes
