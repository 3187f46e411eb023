"""Home warns of an old backup.  An admin downloads one, which counts only if it is complete.  The sheet opens it."""
# Threat: backup-download
import json
import tempfile

from browser.devtools import Browser
from browser.office import ANNA, IVO, PASSPHRASE, Page, create_office
from harness import FOLDER, Node, clock_ahead, fetch, jotchain, wait_for
from keyfiles import find_recovery_code, write_line
from signin import Wallet, call

node = create_office("backed up", *IVO.registration(IVO.roles)).start("--alone", "--api-rate", 0)
admin = Wallet("founder").log_in(node)
assert call(node, "/v1/backup", admin, {})[0] == 409  # this wallet has no sheet yet
node.cli("wallet", "passwd", "--new-passphrase-file", write_line("same", PASSPHRASE),
         "--recovery-sheet", FOLDER / "sheet")
jotchain("backup", FOLDER / "copied", "--home", node.home, env=clock_ahead(-8 * 86_400))
node.cli("backups", "confirm", FOLDER / "copied")
wait_for("the old backup", lambda: node.status()["backups"].get("problem") == "old")
assert not any("backup" in advice for advice in node.status()["advice"])

assert call(node, "/v1/backup", Wallet("alice").log_in(node), {})[0] == 403
status, file = fetch(node.api + "/v1/backup", b"{}",
                     {"Authorization": f"Bearer {admin}", "Content-Type": "application/json"})
assert status == 200 and call(node, "/v1/backup/receipt", admin, {"bytes": len(file), "end": "AAAA"})[0] == 409
assert json.loads((node.home / "backup.last").read_text())["time"] == node.status()["backups"]["last"]

page = Page(Browser(), node)
page.sign_in(ANNA)
page.see("The last backup is old.")
page.check_accessibility("old_backup")
saved = page.download("Download a backup")
page.see("The backup is complete.")
page.see_no("The last backup is old.")
wait_for("the new backup", lambda: "problem" not in node.status()["backups"])
assert any(ANNA.name in json.dumps(event) and "has received a backup" in json.dumps(event) for event in node.events())

restored = Node("restored")
restored.cli("restore", saved, "--old-node-is-gone", "--save-passphrase", FOLDER / "passphrase",
             "--code-file", write_line("code", find_recovery_code((FOLDER / "sheet").read_text())))
assert (FOLDER / "passphrase").read_text() == PASSPHRASE
assert (restored.home / "wallet.jwe").read_text() == (node.home / "wallet.jwe").read_text()

# As after a restore, the place has no daily backup that the node could continue.
with tempfile.TemporaryDirectory(prefix="jotchain_test_", dir="/dev/shm") as place:
    node.cli("backups", "set", place, "--code-file", FOLDER / "code")
    page.see("Nothing is being sent to the backups.")
    page.check_accessibility("nothing_sent")
