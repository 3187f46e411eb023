"""An office gets from the archive to an imported workbook over HTTPS with one command and at most ten steps.  A second
organisation then joins from a server of its own.  The servers have a real systemd, and Pebble certifies them."""
import json

import openpyxl
from machines import CHROMIUM_FLAG, Machine  # isort: split

from browser.designer import create_register, design_register
from browser.devtools import Browser
from browser.organisations import Tally, ask_to_join, found_network, let_in, show_next_step
from browser.transfer import close_dialog
from harness import FOLDER, wait_for
from releases.packages import find_new_archive

ARCHIVE = find_new_archive()
browser, tally = Browser(CHROMIUM_FLAG), Tally()


def run_setup(domain, *options):
    server = Machine(domain)
    tally.commands += 1
    return server, server.set_up("--backup-to", f"/mnt/{domain}", *options, program=server.unpack(ARCHIVE))


workbook = openpyxl.Workbook()
workbook.active.title = "Tools"
for row in ("ID", "Name", "Borrower"), ("T1", "Drill", "Zoë Ünal"), ("T2", "Wrench", "Tom Berg"):
    workbook.active.append(row)
workbook.save(FOLDER / "Tools.xlsx")

forest, link = run_setup("forest.example.org")
ada = found_network(browser, tally, link, "Timber", "Berg Forest", "Ada Berg")
design_register(ada, FOLDER / "Tools.xlsx", ["Name"])
create_register(ada)
ada.go("#records/tools")
ada.see("Zoë Ünal", "[role=grid]")
assert ada.run("[location.origin, isSecureContext]") == ["https://forest.example.org", True]
print(tally)
# The tally has the buttons.  The others are the link, New register, the file, Adjust twice, and two tick boxes.
assert tally.commands == 1 and len(tally.steps) + 7 <= 10, tally

forest.run("systemctl", "start", "jotchain-backup.service")
show_next_step(ada)
ada.see("The backups would bring this node back.", ".survival")
assert "Invite" not in ada.text(".survival")
ada.go("#organisations")
ada.click("Invite an organisation")
ada.see("/#welcome/organisation/", "dialog")
invitation = ada.text("dialog .copy code")
close_dialog(ada)

sawmill, link = run_setup("sawmill.example.org", "--join", invitation)
ben, code = ask_to_join(browser, tally, link, "Holm Sawmill", "Ben Holm")
let_in(ada, code, "clerk", "Tools")
ben.see("Ben Holm", ".me")
wait_for("the node to be staff", lambda: "of holm_sawmill" in "".join(
    line for line in forest.cli("wallet", "list").splitlines() if "Holm Sawmill node" in line))
ben.go("#records/tools/T1")
ben.see("Zoë Ünal")

for server in forest, sawmill:
    server.run("systemctl", "start", "jotchain-backup.service")
    assert len(json.loads(server.cli("backups", "list", "--json"))["backups"]) >= 1
