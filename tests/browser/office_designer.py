"""An admin makes a register of a workbook, and a clerk of another organisation corrects it, without a source or a
shell.  Then the register changes, and a second one waits for another admin."""
from browser.designer import choose_in_heading
from browser.devtools import Browser
from browser.office import ANNA, INES, IVO, OFFICES, Page
from harness import FOLDER, Node, wait_for, wait_for_peers
from laboratories import sign_in
from workbook_files import write_xlsx

STEPS_MAX = 10
MARKUP = "<img src=x onerror=window.hacked=1>"
WORKBOOK = write_xlsx(FOLDER / "Calibration.xlsx", {
    "Calibrations": ["Calibration no.;Instrument;Valid until;Deviation;Result", "C1;A1;25.01.2027;0,012;passed",
                     "C2;A1;14.06.2027;0,250;failed", "C3;A2;30.09.2027;-0,004;passed", "C4;A3;02.02.2028;0,000;passed",
                     "C5;A3;17.03.2028;0,310;failed", "C6;A2;01.12.2028;0,020;passed",
                     "Total;;;0,588;"],
    "Instruments": ["Instruments of our customers", "ID;Maker;Customer;Notes", "A1;Kern;Brauerei Voss;",
                    f"A2;Sauter;Mill Ltd;{MARKUP}", "A3;Kern;Dairy Ltd;"]})

# Anna is the only admin, and manages Alpha.  Ines is a clerk of Beta, whose manager is the wallet of its node.
alpha_node, archive_node, beta_node = nodes = [Node(owner.home.name) for owner in (ANNA, *reversed(OFFICES))]
wallets = [option for person in (IVO, *OFFICES) for option in person.registration("miner")]
alpha_node.create_network("Laboratories", "--interval", 1, *wallets, founder=ANNA.name, template="none", closed=True)
alpha_node.start("--alone", "--api-rate", 0)
for node in archive_node, beta_node:
    node.start("--member", "--api-rate", 0, link=alpha_node.magnet, mine=False)
wait_for_peers(*nodes)
anna, beta_manager = sign_in(alpha_node, ANNA), sign_in(alpha_node, OFFICES[0])
anna.submit_and_follow(*[
    {"action": "organisation.create", "id": name.lower(), "name": name, "roles": roles,
     "token": manager.registration_request(manager.name, alpha_node.network, organisation=name.lower(),
                                           post="first_manager")}
    for name, manager, roles in [("Alpha", ANNA, []), ("Beta", OFFICES[0], ["clerk"])]])
beta_manager.submit_and_follow({"action": "staff.add", "roles": ["clerk"], "token": INES.registration_request(
    INES.name, alpha_node.network, organisation="beta")})
wait_for("the clerk", lambda: INES.id in beta_node.get("/v1/state/wallets", signed_in=True))

browser = Browser()
admin, clerk = Page(browser, alpha_node), Page(browser, beta_node)
admin.sign_in(ANNA)
clerk.sign_in(INES)


def make_register() -> None:
    admin.clicks = 0
    admin.click("New register")
    admin.choose_file(WORKBOOK)
    admin.see("Instruments: ID Calibrations: Calibration no., Instrument", ".sentences")
    admin.see(MARKUP, ".sheet-picture")
    admin.see("8 left out Total 0,588", ".sheet-picture")
    admin.click("Adjust: Calibrations")
    admin.click("Adjust: Instruments")
    admin.see(MARKUP, ".examples")
    for column in "Maker", "Valid until", "Result":
        admin.click(f"Not private: {column}")
    admin.see("Instruments: ID, Maker Calibrations: Calibration no., Instrument, Valid until, Result", ".sentences")
    admin.check_accessibility("designer_form")
    assert admin.run("document.querySelector('button.main').ariaDisabled") == "true"
    admin.click("These columns will never be private")
    admin.click("Create and import")
    admin.see("The register is ready. Instruments: 3 rows are saved.")
    admin.see("Calibrations: 6 rows are saved.")
    steps = admin.clicks + 1  # the file
    print(f"The admin has needed {steps} steps.")
    assert steps <= STEPS_MAX
    admin.check_accessibility("designer_ready")
    admin.go("#records/instruments")
    admin.see("Brauerei Voss", "[role=grid]")
    assert admin.run("typeof window.hacked") == "undefined"


def correct(collection: str, key: str, label: str, text: str) -> None:
    clerk.go(f"#records/{collection}/{key}")
    clerk.click("Correct")
    clerk.fill(label, text)
    clerk.click("Save")
    clerk.see(text, ".facts")


def filter_and_correct() -> None:
    clerk.click("Calibrations")
    clerk.see("1–6 of 6", "main")
    clerk.click("Options: Deviation")
    clerk.wait_until("the menu of a clerk", lambda: clerk.text(":popover-open") == "Hide the column")
    assert not clerk.run("!!document.querySelector('.new-column')")
    clerk.click("Filter")
    clerk.fill("Column", "Valid until")
    clerk.fill("To", "2027-12-31")
    clerk.click("Apply")
    clerk.see("1–3 of 3", "main")
    correct("calibrations", "C2", "Result", "passed")
    clerk.go("#design")
    clerk.see("Only an admin can make or change a register")
    # The correction has kept a private value that the clerk cannot read yet.
    admin.go("#records/calibrations/C2")
    admin.see("passed", ".facts")
    admin.see("0.250", ".facts")
    # The change has granted the roles to Beta, so its manager needs no admin.
    beta_manager.submit_and_follow(*[{"action": "staff.set_roles", "wallet": wallet.id, "give": ["reads_instruments"],
                                      "take": []} for wallet in (INES, OFFICES[0])])
    clerk.go("#records/instruments")
    clerk.see("Brauerei Voss", "[role=grid]")


def approve(*texts: str) -> None:
    [change] = wait_for("the change", lambda: anna.request("/v1/attention")["changes"])
    second_admin.go(f"#approvals/{change['id']}")
    for text in (*texts, "The source code matches."):
        second_admin.see(text, "main")
    second_admin.click("Approve")
    second_admin.see("The admins have approved this.")


def propose(sentence: str) -> None:
    admin.see(sentence, ".sentences")
    assert "program" not in admin.text("ul.sentences[aria-live]")
    admin.check_accessibility("designer_change")
    admin.click("Propose the change")
    admin.see("Show the proposal")
    approve("Change the register Calibration", sentence)
    admin.wait("the end of the dialog", "!document.querySelector('dialog')")


def change_register() -> None:
    admin.go("#records/instruments")
    choose_in_heading(admin, "Maker", "Rename")
    admin.fill("Name of the column", "Customer")
    admin.see("Another column is called Customer.")
    admin.fill("Name of the column", "Manufacturer")
    propose("Maker in Instruments is renamed to Manufacturer.")
    admin.click("Add a column")
    admin.fill("Name of the column", "Location")
    admin.click("Not private")
    admin.fill("Value in old records", "Unknown room")
    propose("Location in Instruments has the default Unknown room")
    admin.see("Manufacturer Customer Notes Location", "thead")
    admin.click("Change the register")
    source = admin.download("Download the source").read_text()
    assert "manufacturer?: string(1..100) was maker;" in source and "version 3;" in source, source
    clerk.go("#records/instruments/A2")
    clerk.see("Manufacturer Sauter", ".facts")
    clerk.see("Location Unknown room", ".facts")
    correct("instruments", "A2", "Location", "Room 12")
    clerk.see("Manufacturer Sauter", ".facts")


def continue_after_reload() -> None:
    rooms, swapped, narrow = FOLDER / "Calibration.csv", FOLDER / "swapped.csv", FOLDER / "narrow.csv"
    rooms.write_text("Room;Name;Checked;Rent;Door no.\nR1;Zoë Ünal;03/04/2027;45;1\nR2;Tom Berg;05/06/2027;7,50;2\n"
                     "R3;Eva Lind;week 32;9;2\n")
    swapped.write_text("Name;Room;Checked;Rent;Door no.\nZoë Ünal;R1;03/04/2027;45;1\n")
    narrow.write_text("Room;Name\nR1;Zoë Ünal\n")
    admin.go("#design")
    admin.choose_file(rooms)
    admin.see("A register with this name exists.")
    admin.fill("Name of the register", "Rooms")
    admin.see("“Door no.” is not the key. Row 4 repeats row 3.")
    admin.see("“Date” fits all cells but the one in row 4.")
    admin.click("Adjust: Rooms")
    admin.fill("Decimals: Rent", "3 decimals")
    admin.fill("Type: Checked", "Date")
    admin.see("The cell in row 4 does not fit.")
    admin.see("03/04/2027 = 2027-04-03")
    admin.check_accessibility("designer_question")
    admin.click("Day, month, year")
    admin.see("Rooms: Room", ".sentences")
    admin.click("These columns will never be private")
    admin.click("Propose the register")
    admin.see("The import begins afterwards.")
    admin.check_accessibility("designer_waiting")
    assert "Zoë" not in admin.run("JSON.stringify(localStorage)")
    admin.reload()
    admin.sign_in(ANNA)
    admin.go("#design")
    admin.see("The import begins afterwards.")
    approve("New register Rooms")
    admin.see("Choose the file again")
    for other in swapped, narrow:
        admin.choose_file(other)
        admin.see("This file has other columns")
        admin.click("Import another file")
    admin.choose_file(rooms)
    admin.see("1 row needs attention.")
    admin.check_accessibility("designer_check")
    admin.fill("Checked, row 4", "07/08/2027")
    admin.click("Save 3 rows")
    admin.see("The register is ready. Rooms: 3 rows are saved.")
    admin.go("#records/rooms/R1")
    admin.see("3 Apr 2027", ".facts")
    admin.see("45.000", ".facts")
    admin.see("R1 Zoë Ünal", "h1")


make_register()
filter_and_correct()
anna.submit_and_follow({"action": "set_roles", "wallet": IVO.id, "give": ["admin"], "take": []})
second_admin = Page(browser, archive_node)
second_admin.sign_in(IVO)
change_register()
continue_after_reload()
