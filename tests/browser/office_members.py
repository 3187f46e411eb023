"""People make wallets, join and sign in with the web application.  Admins manage them and approve changes."""
# Threat: unattended-page, disguised-change, false-applicant, script-in-record
import json

from browser.devtools import Browser, Tab
from harness import FOLDER, cache_passphrase_keys, claims_of, student, wait_for
from keyfiles import decrypt, write_line
from saved_files import send_in_mails
from browser.office import ANNA, INES, IVO, PASSPHRASE, WEN, Page, Person, start_office

cache_passphrase_keys()

node, second = start_office(count=2)
browser = Browser("--host-resolver-rules=MAP office.test 127.0.0.1")
admin, guest = Page(browser, node, "#members"), Page(browser, node, "#welcome")


def wait_for_roles(wallet, *roles):
    wait_for(roles, lambda: node.get("/v1/state/wallets").get(wallet, {}).get("roles") == list(roles))


def set_clock(page, minutes):
    """Moves only the time of day, as the sleep of a computer does."""
    page.run(f"window.realNow ??= Date.now; Date.now = () => realNow() + {minutes} * 60_000; 0")


def make_wallet(name):
    """Returns the file, the code, and the address that the admin opens."""
    guest.fill("Your name", name)
    guest.fill("Passphrase", PASSPHRASE)
    guest.fill("Repeat", PASSPHRASE)
    file = guest.download("Make it and save the file")
    guest.see("Almost there")
    return file, guest.text(".big code"), guest.text(".copy code").removeprefix(node.api + "/")


def propose(*actions):
    return "#approvals/" + IVO.submit(node, {"action": "propose_change", "actions": list(actions)})["id"]


# The page says why a sign-in fails.
admin.go("#sign-in")
admin.click("Sign in")
admin.see("Choose your wallet file.")
admin.open_wallet(write_line("letter.txt", "Dear Anna"))
admin.see("This file is not a wallet.")
admin.open_wallet(write_line("long.txt", "a" * 70_000))
admin.see("A wallet has at most 64 KiB.")
(FOLDER / "mailed.jwe").write_bytes(send_in_mails(ANNA.wallet_file.read_text())["utf-16"])
admin.open_wallet(FOLDER / "mailed.jwe", "another passphrase")
admin.see("This passphrase does not open the wallet.")
admin.check_accessibility()
for minutes, text in (-30, "minutes behind that of the server"), (30, "minutes ahead of that of the server"):
    set_clock(admin, minutes)
    admin.open_wallet(ANNA.wallet_file)
    admin.see(text)
set_clock(admin, 0)
admin.sign_in(ANNA)
assert admin.run("[location.hash, localStorage.length, sessionStorage.length]") == ["#members", 0, 0]

# A colleague is invited and makes a wallet.
guest.see("Welcome")
guest.check_accessibility()
guest.click("Create a network")
guest.see("jotchain setup")
guest.check_accessibility()
admin.click("Invite a colleague")
admin.see(node.api + "/#welcome/join")
admin.check_accessibility("invite")
admin.click("Close")
guest.go("#welcome/join")
guest.fill("Your name", "Tomáš Ivanov")
for passphrase, text in ("short", "at least 12 characters"), (PASSPHRASE, "The two passphrases differ."):
    guest.fill("Passphrase", passphrase)
    guest.click("Make it")
    guest.see(text)
guest.check_accessibility()
file, code, link = make_wallet("Tomáš Ivanov")
guest.check_accessibility("wait")
request, = node.get("/v1/join-requests")["join_requests"]
assert request["code"] == code
tomas = request["wallet"]

# The admin declines.  The colleague asks again with the same file, and is admitted.
admin.see(code)
admin.check_accessibility()
admin.click("Decline")
admin.see("can be sent again")
admin.check_accessibility("decline")
admin.click("Decline")
guest.see("declined")
guest.open_wallet(file)
guest.see("No admin has let this wallet in yet.")
guest.fill("Your name", "Tomáš Ivanov")
guest.click("Ask the admins")
guest.see(code)
admin.go(link)
admin.click("It is the same")
admin.see("Nothing is ticked.")
assert "Continue certificate" not in admin.text("dialog") and "Record publication" not in admin.text("dialog")
admin.click("teacher")
admin.see("tick under “May read”: grades")
admin.check_accessibility("admit")
admin.click("Let in")
guest.see("Tomáš Ivanov", ".me")
wait_for_roles(tomas, "teacher")
guest.go("#members")
guest.fill("Search by name", "tomas")
guest.see_no(WEN.name, "main")
guest.see("Tomáš Ivanov", "main")
assert not guest.text("tbody button")
header, row = guest.download("Export").read_text("utf-8-sig").splitlines()
assert header == "id,name,roles,revoked" and row.endswith(f"{tomas},Tomáš Ivanov,teacher,false"), row

# A revocation ends the session.  A new key restores the wallet, and the old key stays useless.
admin.click("Change: Tomáš")
admin.click("Replace a lost key")
admin.see("#welcome/lost")
admin.click("Close")
admin.click("Change: Tomáš")
admin.click("Revoke")
admin.see("It takes effect at once.")
admin.check_accessibility("revoke")
admin.click("Revoke")
guest.see("Your session has ended.")
guest.open_wallet(file)
guest.see("Your wallet was revoked on")
guest.click("I lost my wallet")
new_file, code, link = make_wallet("Tomáš Ivanov")
guest.check_accessibility()
admin.go(link[:-8] + "A" * 8)
admin.see("This link is damaged")
admin.go(link)
admin.see(code)
admin.click("It is the same")
admin.see("will be reinstated")
admin.click("Replace the key")
guest.see("Tomáš Ivanov", ".me")
new_key = decrypt(new_file, PASSPHRASE)
assert node.get(f"/v1/wallets/{tomas}")["jwk"]["n"] == new_key["n"]
guest.sign_out()
guest.open_wallet(file)
guest.see("This key was replaced.")
sent = json.dumps([event for event in browser.events if event["method"] == "Network.requestWillBeSent"])
assert not any(secret in sent for secret in (PASSPHRASE, new_key["d"], new_file.read_text().strip()))
guest.open("about:blank")

# The only admin restores a member and appoints a second admin at once.
ANNA.submit(node, {"action": "revoke_wallet", "wallet": WEN.id}, json.loads(student(1, "Ada Byron")))
admin.click("Reinstate: Wen")
admin.click("Reinstate")
admin.see_no("Revoked")
admin.go("#approvals")
admin.see("Invite two more admins.")
admin.go("#members")
admin.click("Change: Ivo")
admin.click("Admin")
admin.click("Save")
admin.see("Admin, registrar", "tbody")

# Now an everyday role applies at once, and the right to read waits for the other admin, who uses another node.
admin.click("Change: Wen")
admin.see("1 other admin must approve.")
admin.click("teacher")
admin.click("students")
admin.check_accessibility("roles")
admin.click("Save")
wait_for_roles(WEN.id, "registrar", "teacher")
admin.click("Awaiting approval")
admin.see("Your approval is counted. 1 approval is missing.")
REMEMBERED = {"wallet-name": IVO.name, "wallet-file": IVO.wallet_file.read_text().strip()}
other = Page(browser, second, "#approvals")
other.click("Change what Wen Tanaka may do")
other.see("Only admins can approve: Ivo Petrov.")
other.run(f"Object.assign(localStorage, {json.dumps(REMEMBERED)})")  # as release 0.7.0 has left it
other.reload()
other.go("#sign-in")
other.fill("Passphrase", PASSPHRASE)
other.click("Sign in")
other.see("Gets Reads “students”")
other.see("Only your approval is missing.")
other.check_accessibility("change")
other.click("Approve")
admin.see("The admins have approved this.")
wait_for_roles(WEN.id, "reads_students", "registrar", "teacher")

# A change shows all its actions, whatever the proposer has written into them.
impostor, thief = Person("dave", "", ""), Person("erin", "", "")
function = claims_of(node.get("/v1/functions/issue_grade")["token"]) | {"version": 9, "roles": []}
function["params"]["properties"]["grade"] = {"type": "string", "maxLength": 20}
address = propose(
    {"action": "set_params", "after": 100, "changes": {"private_keep_seconds": 86_400}},
    {"action": "register_wallet", "roles": [],
     "token": impostor.registration_request("<img src=x>\u202e", node.network)},
    {"action": "set_roles", "wallet": impostor.id, "give": ["admin"], "take": []},
    {"action": "set_key", "wallet": ANNA.id, "token": thief.registration_request(WEN.name, node.network, ANNA.id)},
    {"action": "revoke_wallet", "wallet": INES.id}, {"action": "restore_wallet", "wallet": INES.id},
    {"action": "register_function", "token": IVO.sign_token("function+jwt", function)},
    {"action": "retire_function", "name": "erase_student"})
admin.go(address)
for text in ("and 7 more", "deleted after 7 days 1 day", "100 blocks", "2. Let “<img src=x>\\u{202e}” in", impostor.id,
             "(new person)", "Gets Admin", "4. Replace the key of Anna Lindqvist", "5. Revoke Ines",
             "6. Reinstate Ines",
             "Everyone", "Private fields grade None", "jotchain proposals --source",
             "8. Retire the function erase_student"):
    admin.see(text)
assert "\u202e" not in admin.text() and admin.run("document.images.length") == 0
admin.check_accessibility("long_change")
ANNA.submit(node, {"action": "revoke_wallet", "wallet": INES.id})
admin.see("This can no longer be approved.")
other.go(address)
other.click("Withdraw")
admin.see("This was withdrawn.")
propose({"action": "register_wallet", "roles": ["admin"],
         "token": impostor.registration_request(WEN.name, node.network)})
admin.go("#approvals")
for text in "Withdrawn", "Approved", "1 of 2 approvals":
    admin.see(text)
admin.check_accessibility()
admin.click("Look")
admin.see("Somebody else already has this name")

# Neither a name nor a role can pass for another one.
for person, name, warning in (impostor, "W\u0435n Tanaka", "different alphabets"), (thief, "Wen Tanaka\u2800", "look blank"):
    IVO.submit(node, {"action": "register_wallet", "roles": ["admin_"],
                      "token": person.registration_request(name, node.network)})
    admin.go(propose({"action": "set_roles", "wallet": person.id, "give": ["admin"], "take": ["admin_"]}))
    for text in warning, "or one that looks like it", "Gets Admin Loses admin_", "Ivo Petrov let this wallet in on":
        admin.see(text)
admin.see("Wen Tanaka\\u{2800}")
admin.check_accessibility("similar_name")
admin.go(propose({"action": "set_roles", "wallet": tomas, "give": ["admin"], "take": []}))
admin.see("Anna Lindqvist replaced its key on")
assert "The name" not in admin.text()

# A text cannot reverse its letters, and a key that no URL can contain has its pages.
dots = {"id": "..", "name": "Dot Jones", "born": "2004-02-29", "department": "Law"}
IVO.submit(node, {"action": "vote_proposal", "proposal": {"id": "..", "description": "Pay \u202e001"}},
           {"action": "register_student", "student": dots})
IVO.submit(node, {"action": "update_student", "student": dots | {"department": "Art"}})
for address, text in (("#records/proposals", "Pay \\u{202e}001"), ("#records/students/..", "Law"), ("#records/proposals/..", "Pay"),
                      ("#data/students/..", "Dot Jones")):
    admin.go(address)
    admin.see(text)

# The settings and the encrypted file outlast a reload, but the key does not.
other.go("#settings")
other.click("1 hour")
other.check_accessibility()
other.click("Dark")
other.click("Deutsch")
other.see("Darstellung")
other.reload()
other.see("Anmelden", "main")
assert other.run("({...localStorage})") == {"idle-minutes": "60", "theme": "dark", "language": "de"} | REMEMBERED
assert other.run("getComputedStyle(document.body).colorScheme") == "dark"
other.click("English")
other.click("Sign in")
other.fill("Passphrase", PASSPHRASE)
other.check_accessibility("remembered")
other.click("Sign in")
other.click("Forget the file")
assert "wallet" not in other.run("Object.keys(localStorage).join()")

# The page signs out after the chosen time without use, even if somebody has stopped the time of day.
other.go("#records/students/S001")
other.see("Ada Byron")
LATER = "{ const now = performance.now(); performance.now = () => now + %d * 60_000; }"
other.run(LATER % 30)
other.key("Shift", 16)
other.see(IVO.name, ".me")
other.run(LATER % 61)
other.see("You were signed out")
assert "Ada Byron" not in other.run("document.documentElement.outerHTML")

# The key that wakes a computer does not count as use.
admin.run("Date.now = () => realNow() + 16 * 60_000; dispatchEvent(new KeyboardEvent('keydown', {key: 'a'}))")
admin.see("You were signed out")
for page in admin, guest, other:
    assert not [text for text in page.complaints() if "Failed to load resource" not in text], page.complaints()

# Without https, the page explains why it cannot work.
second.kill()
second.start("--api-name", "office.test", mine=False)
insecure = Tab(browser)
insecure.open(second.api.replace("127.0.0.1", "office.test"))
insecure.wait("the explanation", "document.body?.innerText.includes('can only sign over https')")
