"""Two organisations use a closed network with the web application, from their invitation until one of them leaves."""
from browser.devtools import Browser
from browser.office import ANNA, INES, IVO, OFFICES, PASSPHRASE, WEN, Page, Person
from harness import FOLDER, Node, claims_of, wait_for
from laboratories import CONTRACT, instrument, register_contract, start_laboratories, wait_for_reader

ALPHA = "<b>Alpha</b> Labs"
OFFICE, DAVE = OFFICES[0], Person("dave", "Dave Roth", "")
OFFICE.name = "Alpha's node"
ERIN = Person("erin", "Erin Adler", "registrar")

beta_node, anna = start_laboratories(*OFFICE.registration("miner"), *IVO.registration("registrar"),
                                     *ERIN.registration(ERIN.roles))
anna.submit_and_follow(instrument("B1", "Voss"), until="block")
anna.submit_and_follow({"action": "set_roles", "wallet": IVO.id, "give": ["admin"], "take": []})
alpha_node = Node(OFFICE.home.name).start("--member", "--api-rate", 0, link=beta_node.magnet, mine=False)
browser = Browser()


def find_change():
    return wait_for("the change", lambda: anna.request("/v1/attention")["changes"])[0]["id"]


def approve(name, *texts):
    """Ivo has proposed a change.  Its page must have the texts, and Anna approves it."""
    admin.wait("the end of the dialog", "!document.querySelector('dialog')")
    change = find_change()
    admin.go(f"#approvals/{change}")
    for text in texts:
        admin.see(text, "main")
    admin.check_accessibility(name)
    anna.submit_and_follow({"action": "approve_change", "change": change})
    admin.see("The admins have approved this.")


def take_link(page):
    page.see("/#welcome/", "dialog")
    link = page.text("dialog .copy code").removeprefix(beta_node.api + "/")
    page.click("Close")
    return link


def ask_to_join(page, link, person):
    """The person has a wallet file already.  Returns the code."""
    page.go(link)
    page.click("Sign in")
    page.open_wallet(person.wallet_file)
    page.see("This wallet is not admitted")
    page.fill("Your name", person.name)
    page.click("Ask to join")
    page.see("Almost there")
    return page.text(".big code")


def save_and_see(page, button, text, selector):
    page.click(button)
    page.wait("the end of the dialog", "!document.querySelector('dialog')")
    page.see(text, selector)


def expect_sign_in(page):
    page.see("Your session has ended.")
    assert not page.text("nav") and ANNA.name not in page.text()


# A visitor sees only the name of the network, and after the sign-in the page of the address.
admin = Page(browser, beta_node, "#records/instruments")
admin.see("Only participants can read this network.")
assert admin.text(".brand") == "Calibration Register" and not admin.text("nav")
admin.check_accessibility("closed_sign_in")
admin.click("I lost my wallet")
admin.see("Ask an admin for the link")
admin.click("Sign in")
admin.click("Ask to join")
admin.see("Make your wallet")
assert not admin.complaints(), admin.complaints()
assert {url.partition("/v1/")[2] for url in admin.requested() if "/v1/" in url} == {"welcome"}
admin.sign_in(IVO)
admin.see("Instruments that the laboratories calibrate.")
admin.see("ID Serial Customer Owner", "thead")

# An admin invites an organisation with one link.  The page of its manager continues by itself.
admin.click("Organisations")
admin.click("Invite an organisation")
admin.see("gets all values that are not private, also earlier and deleted ones", "dialog")
for text, fault in ("Alpha", "Begin with a small letter"), ("beta", "has this ID already"):
    admin.fill("Short ID", text)
    admin.see(fault)
admin.fill("Short ID", "alpha")
admin.check_accessibility("organisation_invite")
manager = Page(browser, beta_node, take_link(admin))
manager.see("You are invited as the first manager of the new organisation “alpha”.")
manager.check_accessibility("organisation_invited")
code = ask_to_join(manager, manager.run("location.hash"), WEN)
manager.check_accessibility("closed_waiting")
admin.see(code)
admin.check_accessibility("organisations")
admin.click("It is the same")
admin.fill("Name of the organisation", ALPHA)
admin.click("clerk")
admin.check_accessibility("organisation_create")
admin.click("Propose it")
approve("approve_create", f"Let the organisation “{ALPHA}” in", "Granted roles clerk", f"Manager {WEN.name}", code)
manager.see(WEN.name, ".me")

# The manager lets in a colleague, and a member that has existed before.
manager.go("#organisations/alpha")
manager.click("Invite a colleague")
staff_link = take_link(manager)
guest = Page(browser, beta_node, staff_link)
guest.click("Sign in")
guest.open_wallet(OFFICE.wallet_file)
guest.see("Your wallet then belongs to this organisation permanently.")
guest.check_accessibility("organisation_adopt")
guest.click("Ask to join")
manager.click("It is the same")
manager.see("This wallet is registered already.")
manager.click("instruments")
manager.click("Let in")
guest.see(f"Your wallet belongs to {ALPHA}")
guest.sign_out()
manager.see(ask_to_join(guest, staff_link, INES))
admin.go("#members")
admin.see(OFFICE.name, "tbody")
admin.see_no("asks to join")
manager.click("It is the same")
manager.click("clerk")
manager.click("instruments")
manager.check_accessibility("staff_admit")
assert "Important roles" not in manager.text("dialog")
manager.click("Let in")
guest.see(INES.name, ".me")

# On the node of another organisation, forms and imports refuse values that it may not read.
guest.go("#records/instruments/B1")
guest.see("This node does not belong to your organisation.")
guest.go("#import/add_instrument")
(FOLDER / "list.csv").write_text("id,serial,customer\nA9,9,Kern\n")
guest.choose_file(FOLDER / "list.csv")
guest.see("This node would see private values", "[role=alert]")
guest.go("#functions/add_instrument")
for label, value in ("ID", "A1"), ("Serial", "1"), ("Customer", "Kern"):
    guest.fill(label, value)
guest.click("Sign and send")
guest.see(f"Sign in on a node of {ALPHA}. Nothing was changed.")
guest.check_accessibility("form_other_node")
assert "@readers" not in guest.text("main") and not [url for url in guest.requested() if url.endswith(
    ("/v1/tokens", "/v1/import/add_instrument"))]
guest.click("Beta Metrology")
guest.see(f"Only {ALPHA} and Beta Metrology can read")
guest.click("Sign and send")
wait_for("the shared value", lambda: (anna.record("instruments", "A1", private=True) or {}).get("customer") == "Kern")

# On the own node, a clerk reads the own values, and sees whose the others are.
wait_for_reader(alpha_node)
clerk = Page(browser, alpha_node, "#records/instruments")
clerk.sign_in(INES)
clerk.see("only for Beta Metrology", "tbody")
clerk.click("A1")
clerk.see("Kern", ".facts")
clerk.see(f"The private values of this record are only for {ALPHA} and Beta Metrology.")
clerk.click("Update instrument")
clerk.fill("Customer", "Lenz")
clerk.see(f"Only {ALPHA} and Beta Metrology can read")
clerk.click("Beta Metrology")
clerk.see(f"Only {ALPHA} can read")
clerk.check_accessibility("form_readers")
save_and_see(clerk, "Save", f"{INES.name} {ALPHA} changed customer from Kern to Lenz", ".history")
clerk.see("Delete instrument", ".dropdown")
wait_for("the value of alpha", lambda: [item["missing"] for item in anna.list("instruments", private=True)[
    "private"].values()] == ["not_for_you"])
clerk.go("#records/instruments")
clerk.see("Lenz", "tbody")
clerk.check_accessibility("owned_records")
clerk.click("B1")
clerk.see("This record belongs to Beta Metrology.")
clerk.see("Query instrument")
assert "Delete instrument" not in clerk.text("body, .dropdown") and "Update instrument" not in clerk.text()
clerk.check_accessibility("foreign_record")
clerk.go("#home")
clerk.see(f"{WEN.name} {ALPHA} admitted a person to the staff")
clerk.check_accessibility("organisation_home")

# The manager revokes and reinstates staff, gives roles and appoints managers.
manager.click(f"Change: {INES.name}")
manager.check_accessibility("staff_change")
manager.click("Revoke…")
save_and_see(manager, "Revoke", f"{INES.name} Revoked", "tbody")
expect_sign_in(clerk)
manager.click(f"Reinstate: {INES.name}")
save_and_see(manager, "Reinstate", f"{INES.name} clerk", "tbody")
manager.click(f"Change: {INES.name}")
manager.click("instruments")
manager.click("Manager")
save_and_see(manager, "Save", f"{INES.name} Manager, clerk Nothing private", "tbody")
manager.check_accessibility("organisation_of_manager")
admin.click(f"Change: {INES.name}")
admin.see("Important roles")
assert "clerk" not in admin.text("dialog") and "Revoke" not in admin.text("dialog")
admin.click("Cancel")
admin.check_accessibility("members_of_organisations")

# A manager whom the admins appoint must wait, unless the organisation confirms him.
admin.go("#organisations/alpha")
admin.click("Appoint a manager")
expect_sign_in(guest)
admin.see(ask_to_join(guest, take_link(admin), DAVE))
admin.click("It is the same")
admin.click("Propose it")
approve("approve_appoint", f"Appoint “{DAVE.name}” as a manager of {ALPHA}", "from outside the organisation")
guest.see(DAVE.name, ".me")
guest.go("#home")
guest.click("Look", "The admins have appointed you")
guest.see("this person can take office and remove")
assert "Take office…" not in guest.text()
guest.check_accessibility("appointed")
manager.go("#home")
manager.click("Look", "The admins have appointed a manager")
manager.see("Reject…")
manager.check_accessibility("unconfirmed")
manager.click("Confirm…")
manager.click("Confirm")
guest.click("Take office…")
guest.click("Take office")
manager.see_no("The admins have appointed")
manager.see(f"{DAVE.name} Manager", "tbody")

# The approval of a contract has the node's words.  The form then says that its readers have changed.
# A member cannot get more readers, so the new version has another collection.  The old one must stay.
kept, = (line for line in CONTRACT.splitlines() if line.startswith("collection"))
register_contract(beta_node, CONTRACT.replace("version 1", "version 2").replace("private(owner)", "private")
                  .replace("instruments", "devices") + kept)
admin.go(f"#approvals/{find_change()}")
admin.see("Register the contract lab, version 2", "h1")
admin.see("The source code matches.")
admin.see("- delete instruments[id]; + delete devices[id];", ".changed-code")
assert "\n    -    delete instruments[id];\n    +    delete devices[id];\n" in beta_node.cli("proposals")
admin.click("Details for developers")
admin.see(anna.request("/v1/attention")["changes"][0]["contracts"][0]["sentences"][-1], ".sentences")
admin.see(f"{ANNA.name} Beta Metrology", "aside")
admin.check_accessibility("approve_contract")
admin.click("Approve")
admin.see("The admins have approved this.")
clerk.sign_in(INES)
clerk.go("#functions/add_instrument")
clerk.see("In version 1 of this function, these fields were only for your organisation: Customer.")
clerk.see("not limited to your organisation")
clerk.see("Others may read what I enter here.")
clerk.check_accessibility("form_changed")

# A role counts only while it is granted.
admin.go("#organisations/alpha")
admin.click("Change granted roles")
admin.click("clerk")
admin.check_accessibility("organisation_grants")
admin.click("Propose it")
approve("approve_grant", "Loses clerk")
clerk.see("A manager of your organisation can allow it")

# A suspension takes the network roles of the staff in the same change, and so would leaving.
manager.click("Leave the network")
manager.see("They lose these roles.")
admin.go("#organisations/alpha")
admin.click("Suspend")
admin.see(f"These are admins, miners or witnesses: {OFFICE.name}.")
admin.check_accessibility("organisation_suspend")
admin.click("Propose it")
approve("approve_suspend", "Loses Miner", f"Suspend {ALPHA}, and 1 more")
expect_sign_in(manager)
admin.go("#organisations/alpha")
admin.see("This organisation is suspended")
admin.check_accessibility("suspended")
wait_for("the node of alpha to notice", lambda: alpha_node.status().get("cut_off"))
admin.click("Resume")
admin.click("Propose it")
approve("approve_resume", f"Resume {ALPHA}")
manager.sign_in(WEN)
manager.click("Leave the network")
manager.see("To come back, you need the admins.")
manager.check_accessibility("organisation_leave")
manager.click("Export…")
manager.wait("the choices of an archive", "['private', 'files'].every((name) => document.querySelector("
             "`dialog [name=${name}]`)?.checked)")
manager.click("Cancel")
manager.click("Leave the network")
manager.click("Leave the network")
expect_sign_in(manager)

# A visitor cannot choose among the members, so the admin's link names the wallet whose key is lost.
admin.go("#members")
admin.click(f"Change: {ERIN.name}")
admin.click("Replace a lost key")
expect_sign_in(guest)
guest.go(take_link(admin))
for label, value in ("Passphrase", PASSPHRASE), ("Repeat", PASSPHRASE):
    guest.fill(label, value)
guest.download("Make it and save the file")
guest.see("Tell this code to an admin")
admin.go(guest.text(".copy code").removeprefix(beta_node.api + "/"))
admin.click("It is the same")
admin.click("Propose it")
approve("approve_key", f"Replace the key of {ERIN.name}", guest.text(".big code"))
guest.see(ERIN.name, ".me")

# The organisation can come back only with the token of a manager.
admin.go("#organisations/alpha")
admin.click("Resume")
left_at = anna.request("/v1/organisations/alpha")["suspended"]
admin.see(f"--organisation alpha --resume {left_at}")
claims = claims_of(WEN.registration_request(WEN.name, beta_node.network)) | {"sub": f"resume.alpha.{left_at}"}
admin.fill("Token of the manager", WEN.sign_token("wallet+jwt", claims))
admin.check_accessibility("organisation_return")
admin.click("Propose it")
find_change()
assert "Take back the organisation alpha" in beta_node.cli("proposals")

admin.go("#settings")
admin.click("Deutsch")
admin.go("#organisations")
admin.see(f"{ALPHA} Gesperrt", "tbody")
admin.check_accessibility("organisations_german")
# The node refuses an action before it is proposed, and a login before the admission.  Chromium reports that too.
for page in admin, manager, guest, clerk:
    assert not [one for one in page.complaints() if "Failed to load resource" not in one], page.complaints()
