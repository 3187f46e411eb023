"""Attacks on the page: HTML and scripts in records and names are shown as text and never run, and the
page notices if a node changes a block, a transaction or a key."""
# Threat: script-in-record
# Threat: altered-block-in-page
import datetime
import json
from urllib.parse import quote

from browser.devtools import Browser
from browser.explorer import Explorer, set_certificate_site, list_pages
from harness import FOLDER, cache_passphrase_keys, create_network, fetch, wait_for, wait_until_idle
from jotchain.encoding import from_base64url, to_base64url
from wallets import Wallet

cache_passphrase_keys()

IMAGE = "<img src=x onerror=window.hacked=1>"
SCRIPT = "\"><script>window.hacked=1</script>"
LINK = "javascript:window.hacked=1"
CLOSE = "</td></table><svg onload=window.hacked=1>\u202e'`${window.hacked=1}"
LONG = [IMAGE, SCRIPT, LINK, CLOSE]
SHORT = ["<a onclick=h()>", "\"><script>h=1", "__proto__", "<b/onmouseover=h=1>"]
mallory = Wallet("alice")
node = create_network(IMAGE, 1, "--interval", 1, founder=SCRIPT)[0].start("--alone", "--api-rate", 0)
token = FOLDER / "mallory.token"
token.write_text(mallory.registration_request(IMAGE, node.network))
node.cli("admit", token, "--role", "admin")
set_certificate_site(node, IMAGE)
fields, actions = [], []


def add(action, **arguments):
    actions.append({"action": action, **arguments})

    def strings(value):
        return [value] if isinstance(value, str) else sum(map(strings, value.values()), [])
    fields.extend(strings(arguments))


for short, long in zip(SHORT, LONG):
    add("register_student", student={"id": short, "name": long, "department": long})
    add("add_course", course={"id": short, "name": long, "department": long})
    add("vote_proposal", proposal={"id": short, "description": long})
    add("generate_nft", nft={"id": short, "name": long, "metadata": {
        "artist": long, "creation_date": LINK, "description": long}})
    add("enrol_student", course=short, student=short)
    add("issue_grade", course=short, student=short, grade=short)
    sent = mallory.submit(node, *actions)
    actions.clear()
height = node.get(f"/v1/transactions/{sent['id']}")["height"]
change_id = mallory.submit(node, {"action": "propose_change", "actions": [
    {"action": "register_wallet", "roles": [], "token": Wallet("bob").registration_request(LINK, node.network)}]})["id"]
fetch(node.api + "/v1/join-requests", Wallet("carol").registration_request(SHORT[0], node.network).encode(),
      {"Content-Type": "application/jwt"})
head = wait_until_idle([node])["height"]

browser = Browser()
tab = Explorer(browser, node)
unvisited = list_pages()


def assert_unharmed(where):
    assert tab.run("typeof window.hacked") == "undefined", where
    assert tab.run("typeof window.h") == "undefined", where
    strange = tab.each("img, svg:not([hidden], .icon, .rosette, .qr), iframe, object, embed, form[action], base, "
                       "style, [style*=url], script:not([src='app/main.js'])", "e.outerHTML")
    assert not strange, (where, strange)
    links = tab.each("a[href]", "e.getAttribute('href')")
    manual = "docs/", "docs/MAIL.md", "docs/STORAGE.md"
    assert all(link in manual or link.startswith(("#", "https://ostervik.example/"))
               for link in links), (where, links)
    handlers = tab.run("[...document.querySelectorAll('*')].flatMap((n) => n.getAttributeNames())"
                       ".filter((name) => name.startsWith('on'))")
    assert not handlers, (where, handlers)


def visit(address, *texts):
    """The page must show the texts letter by letter.  It may write out a change of direction."""
    tab.visit(address)
    tab.wait_until((address, texts), lambda: all(
        text in tab.each("main")[0].replace("\\u{202e}", "\u202e") for text in texts))
    assert_unharmed(address)
    unvisited.discard(address[1:].split("/")[0])


visit("#sign-in", IMAGE)
visit("#welcome")
visit("#records/students", *SHORT, *LONG)
assert tab.text(".side .brand") == IMAGE and tab.run("document.title") == f"Records · {IMAGE}"
tab.open_wallet(node.home / "wallet.jwe")
tab.see(SCRIPT, ".me")
for address in "#records/students", "#records/courses", "#records/proposals":
    visit(address, *SHORT, *LONG)
visit("#records/nfts", *LONG)
tab.see(IMAGE, "tbody")  # the name of the owner
for short, long in zip(SHORT, LONG):
    for address in "#records/students/{}", "#records/courses/{}", "#data/students/{}", "#issue/{}":
        visit(address.format(quote(short, safe="")), long)
visit(tab.issue_certificate("__proto__"), IMAGE, LINK)
visit("#certificates", LINK)
visit("#members", IMAGE, SCRIPT, SHORT[0])
visit("#change-log", IMAGE, SCRIPT, *LONG)
visit(f"#as-of/{datetime.datetime.now(datetime.UTC).date()}/students", *SHORT, *LONG)
visit("#organisations")  # office_organisations.py has names that look like HTML
visit("#views/students/<img>", "This page does not exist")  # office_register.py has a view that looks like HTML
visit(f"#approvals/{change_id}", IMAGE, LINK)
for name in "home", "approvals", "changes", "settings", "functions", "functions/transfer_nft", "network", "guide":
    visit(f"#{name}")
visit("#notarise", "This page does not exist")  # page_verify.py has names that look like HTML
visit("#sign-on", "This page does not exist")  # office_sign_on.py has names that look like HTML
visit("#documents/students", "This page does not exist")  # documents.spec.js has a wording that looks like HTML
visit("#buttons/students", "This page does not exist")  # buttons.spec.js has a button that looks like HTML
visit("#rights")
visit("#reads")
visit("#service-accounts")  # sharing.spec.js has an account and a choice that look like HTML
visit("#inbox")  # inbox.spec.js has entries that look like HTML
visit(f"#published/students/{quote(IMAGE, safe='')}", "Nothing is published.")
visit("#design")  # office_designer.py has cells that look like HTML
visit("#import/register_student")
sheet = FOLDER / f"{IMAGE}.csv"
sheet.write_text(f"id,name,department,{IMAGE}\n{SHORT[0]},{IMAGE},{LINK},{IMAGE}\n")
tab.choose_file(sheet)
visit("#import/register_student", IMAGE)
tab.run("window.confirm = () => true")  # The import may ask before it is left.

# Each key is a link to its record and history, even if it looks like HTML.
for collection in "students", "courses", "proposals", "nfts":
    visit(f"#records/{collection}", *SHORT)
    links = dict(tab.each("tbody th a", "[e.textContent, e.getAttribute('href')]"))
    assert sorted(links) == sorted(SHORT), links
    for short, long in zip(SHORT, LONG):
        visit(links[short], short, long)
        tab.see(IMAGE, ".history")
visit(f"#certified/{quote(IMAGE, safe='')}", "This page does not exist")  # record_certificates.py has hostile records
assert not unvisited, f"Visit these pages with hostile records: {unvisited}"

texts = ""
for number in range(head + 1):
    tab.open_block(number)
    assert not tab.each(".checks [data-state=no]"), number
    assert_unharmed(f"block {number}")
    texts += tab.each("main")[0]
for field in fields:
    assert json.dumps(field, ensure_ascii=False) in texts, field
tab.open_block(height)
tab.see(IMAGE, ".entries summary")  # the name of the signer
assert not tab.complaints(), tab.complaints()
visit(f"#inbox/students/{quote(IMAGE, safe='')}", "This entry is not in your inbox.")
for address in "#records/students/%E0%A4%A", "#records/students/nobody", "#network/block/<b>", "#__proto__", "#<img>":
    visit(address, "This page does not exist")
tab.go("#records/<img>/x")
tab.wait("a message", "!!document.querySelector('main :is(h1, [role=alert])')")
assert_unharmed("a wrong collection")

# The content security policy would stop a script that got into the page nevertheless.
tab.run("document.body.append(Object.assign(document.createElement('script'), "
        "{textContent: 'window.hacked = 1'}))")
tab.run("document.body.insertAdjacentHTML('beforeend', "
        + json.dumps(f"<p onclick='window.hacked=1' id=trap>{IMAGE}</p>") + ")")
tab.run("document.querySelector('#trap').click()")
assert tab.run("typeof window.hacked") == "undefined"
wait_for("the violations of the policy", lambda: tab.run("true") and sum(
    "violate" in complaint for complaint in tab.complaints()) >= 2)


# A node that changes one letter of a transaction, and then also one of the block.
def change(block_too):
    def altered(body):
        block = json.loads(body)

        def other_letter(text, at):
            return text[:at] + ("A" if text[at] != "A" else "B") + text[at + 1:]
        entry = block["entries"][-1]
        entry["token"] = other_letter(entry["token"], -20)
        if block_too:
            block["token"] = other_letter(block["token"], -20)
        return json.dumps(block).encode()
    return altered


for block_too in (False, True):
    tab.lie(f"/v1/blocks/{height}", change(block_too))
    tab.open_block(0)
    tab.open_block(height)
    tab.honest()
    said = tab.each(".checks li", "[e.dataset.state, e.textContent]")
    block, entry = said[:4], said[-2:]
    assert [state for state, _ in entry] == ["no", "no"], said
    assert "is not valid" in entry[1][1] and "but the token has" in entry[0][1], said
    # The id covers the whole token, but work and entries root do not cover the signature.
    want = ["no", "yes", "no", "no"] if block_too else ["yes", "yes", "no", "yes"]
    assert [state for state, _ in block] == want, said


# A node that claims more work than the block has.
def raise_difficulty(body):
    block = json.loads(body)
    header, payload, signature = block["token"].split(".")
    claims = json.loads(from_base64url(payload)) | {"difficulty": 2 ** 52}
    return json.dumps(block | {"token": f"{header}.{to_base64url(json.dumps(claims).encode())}.{signature}"}).encode()


tab.lie("/v1/blocks/0", raise_difficulty)
tab.open_block(0)
tab.honest()
tab.see("The proof of work does not meet", ".checks [data-state=no]")


# A node that returns a wrong key for the signer.  The tab is new, so it has no keys yet.
def other_key(body):
    wallet = json.loads(body)
    n = wallet["jwk"]["n"]
    wallet["jwk"]["n"] = n[:50] + ("A" if n[50] != "A" else "B") + n[51:]
    return json.dumps(wallet).encode()


tab = Explorer(browser, node, "#guide")
tab.lie("/v1/wallets/*", other_key)
tab.open_block(height)
refused = tab.each(".checks [data-state=no]")
assert len(refused) == len(tab.each(".token")) >= 2 and all("a wrong key" in text for text in refused), refused
