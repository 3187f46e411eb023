"""web/verify.html verifies a proof when it is opened as a file, without a node.  It shows the records, and texts of the
proof never become HTML.  A changed proof and a wrong network id are refused.  The file is what its sources give.

The web application notarises files.  It, the offline page and the command check each other's proofs, and the offline
page names the outsiders who vouch for one."""
import base64
import hashlib
import itertools
import json
import re
import subprocess

from cryptography.hazmat.primitives.asymmetric.ed25519 import Ed25519PrivateKey
from cryptography.hazmat.primitives.serialization import Encoding, PublicFormat

from browser.devtools import Browser, Tab
from browser.office import SCREENSHOTS, Page
from harness import FOLDER, TESTS, Node, cache_passphrase_keys, claims_of, wait_for
from jotchain.encoding import to_base64url
from saved_files import send_in_mails
from vouchers import Authority, Witness
from wallets import Wallet

cache_passphrase_keys()

PAGE = TESTS.parent / "web/verify.html"
subprocess.run([TESTS.parent / "web/bundle", FOLDER / "web"], check=True)
assert PAGE.read_text() == (FOLDER / "web/verify.html").read_text(), \
    "web/verify.html is out of date. Run: web/bundle build/web && cp build/web/verify.html web/"

vectors = json.loads((TESTS / "vectors/proofs.json").read_text())
valid = next(v for v in vectors if v["rule"] is None and v["trusted"] and v["name"] == "several records")
numbers = itertools.count()
browser = Browser()
tab = Tab(browser)
tab.open(PAGE.as_uri())
wait_for("the page", lambda: tab.run("document.readyState") == "complete")
tab.call("DOM.enable")
root = tab.call("DOM.getDocument")["root"]["nodeId"]
chooser = tab.call("DOM.querySelector", nodeId=root, selector="#file")["nodeId"]


def verdict(token, known):
    """Chooses a file with this token, and returns the text of the result."""
    file = FOLDER / f"{next(numbers)}.proof"  # the browser ignores it if the same file is chosen again
    file.write_bytes(token if isinstance(token, bytes) else f"{token}\n".encode())
    tab.run(f"document.querySelector('#known').value = {json.dumps(known)}")
    tab.run("updates++, document.querySelector('#result').replaceChildren()")  # drops a verdict that is under way
    tab.call("DOM.setFileInputFiles", files=[str(file)], nodeId=chooser)
    return wait_for("the verdict", lambda: next(
        (re.sub(r"Checked on [-\d: ]{19} UTC", "Checked on TIME", text)
         for text in [tab.run("document.querySelector('#result').innerText")]
         if re.match("Verified|Not verified", text)), None))


# Without an id, the page says what it needs.
tab.call("DOM.setFileInputFiles", files=[__file__], nodeId=chooser)
wait_for("the advice", lambda: "Type the id of the network" in tab.run("document.querySelector('#result').innerText"))
assert tab.run(r"escapeKey('S001\u200b')") == r"S001\u{200b}", "an invisible character is visible"

shown = verdict(valid["token"], valid["network"])
assert shown.startswith("Verified") and "This rests on the id of the network" in shown, shown
assert re.match(r"Verified as of \d{4}-\d\d-\d\d .* UTC\nChecked on TIME", shown), shown
assert "notes/k" in shown and "There is no such record." in shown, shown
assert verdict(valid["token"], "0" * 64).startswith("Not verified\n"), "another network"
assert "HEIGHT.ID" in verdict(valid["token"], "x")
changed = valid["token"][:-9] + ("A" if valid["token"][-9] != "A" else "B") + valid["token"][-8:]
assert "The signature of the token is wrong." in verdict(changed, valid["network"])

for name, saved in send_in_mails(valid["token"]).items():
    assert verdict(saved, f" <{valid['network'].upper()}>.") == shown, name
assert "The limit is 8 MiB" in verdict("a" * (9 << 20), valid["network"])
assert "is a certificate" in verdict("e30.eyJjcmVkZW50aWFsU3ViamVjdCI6e319.AAAA", valid["network"])

# If the user knows another block than the one that the proof begins with, the page says what to type.
pinned = next(v for v in vectors if v["rule"] is None and v["trusted"] and v.get("pin", {}).get("height")
              and verdict(v["token"], v["network"]).startswith("Not verified"))
pin = "{height}.{id}".format(**pinned["pin"])
assert "Type the published id of this block as HEIGHT.ID." in verdict(pinned["token"], pinned["network"])
assert "the published id of block" in verdict(pinned["token"], pin)
assert "Type the id of the network instead" in verdict(valid["token"], pin)
assert verdict(valid["token"], f"0.{valid['network']}").startswith("Verified")

assert tab.run("getComputedStyle(document.querySelector('.verdict')).fontWeight") == "600", "the style sheet applies"

IMAGE = "<img src=x onerror=window.hacked=1>"
letter, plan, other = files = [FOLDER / name for name in (f"{IMAGE}.txt", "plan.txt", "other.txt")]
for file in files:
    file.write_text(file.name)
node = Node("register")
node.cli("notarise", "--new-register", IMAGE, letter, plan, __file__, "-o", FOLDER / "cli.proof")
page = Page(browser, node.start("--api-rate", 0))


def drop(target, selector, *paths):
    """Drops files on the zone around this element."""
    dropped = json.dumps([[path.name, path.read_text()] for path in paths])
    target.wait(selector, f"!!document.querySelector('{selector}')")
    target.run(f"""{{
      const dataTransfer = new DataTransfer();
      for (const [name, text] of {dropped}) dataTransfer.items.add(new File([text], name));
      document.querySelector('{selector}').closest('.drop').dispatchEvent(new DragEvent('drop', {{dataTransfer}}));
    }}""")


# The salts outlast a reload of the page.
page.open_wallet(node.home / "wallet.jwe")
page.click("Notarise")
page.see("Drop files here")
page.check_accessibility("notarise")
drop(page, "#notary-files", letter, plan, other)
page.see("The files are recorded.")
page.check_accessibility("notarise_recorded")
page.reload()
page.open_wallet(node.home / "wallet.jwe")
page.click("Notarise")
page.click("Get the proof")
batch = page.download("Save the proof")
assert page.run("Object.keys(localStorage).filter((key) => key.startsWith('notary'))") == []
assert len(node.records("notarisations")) == 2
assert f'by "{IMAGE}"' in node.cli("verify", other, "--proof", batch)

page.choose_file(other, "#notary-file")
page.choose_file(FOLDER / "cli.proof", "#notary-proof")
page.see("other.txt is not in this proof.")
drop(page, "#notary-file", letter)
page.see(f"{IMAGE}.txt was recorded on")
page.see(f"by {IMAGE}.", ".note")
page.check_accessibility("notarise_checked")
single = page.download("Save a proof of only this file")
node.cli("proof", "extract", FOLDER / "cli.proof", letter, "-o", FOLDER / "single.proof")
assert single.read_text() == (FOLDER / "single.proof").read_text()
drop(page, "#notary-proof", plan)
page.see("This is not a proof of notarised files.")
assert not page.run("!!document.querySelector('main img')")
page.run("localStorage.language = 'de'")
page.reload()
page.run("location.hash = '#sign-in'")
page.fill("Passphrase", node.env["JOTCHAIN_PASSPHRASE"])
page.choose_file(node.home / "wallet.jwe")
page.click("Anmelden")
page.click("Dateien nachweisen")
page.see("Legen Sie Dateien hier ab")
page.check_accessibility("notarise_german")
node.kill()

tab.front()
drop(tab, "#notarised", letter)
for proof in batch, single:
    shown = verdict(proof.read_bytes(), node.network)
    assert re.search(rf"{IMAGE}\.txt was recorded on [-\d]+ [:\d]+ UTC by “{IMAGE}”\.", shown), shown
assert verdict(send_in_mails(single.read_text())["quoted"], node.network) == shown
assert "another network" in verdict(single.read_bytes(), "0" * 64)
assert "not a proof of notarised files" in verdict(valid["token"], valid["network"])
drop(tab, "#notarised", other)
assert "other.txt is not in this proof" in verdict(single.read_bytes(), node.network)
forged = single.read_text().replace(*(hashlib.sha256(file.read_bytes()).hexdigest() for file in (letter, other)))
assert "recorded root" in verdict(forged, node.network)
drop(tab, "#notarised", letter)

# An authority stamps the block of the proof, and a witness cosigns a tree that ends with it.
authority, witness, envelope = Authority(FOLDER / "authority"), Witness(), json.loads(single.read_text())
claims = claims_of(envelope["proof"])
block = claims["history"]["block"] if "history" in claims else claims["final"]
block_id, height = hashlib.sha256(block.encode()).digest(), claims_of(block)["height"]
path, top = [bytes(32)] * height.bit_count(), hashlib.sha256(b"\0" + block_id).digest()
for sibling in path:
    top = hashlib.sha256(b"\1" + sibling + top).digest()
log, checkpoint = Ed25519PrivateKey.generate(), f"log.example\n{height + 1}\n{base64.b64encode(top).decode()}\n"
typed = b"\1" + log.public_key().public_bytes(Encoding.Raw, PublicFormat.Raw)
key_id = hashlib.sha256(b"log.example\n" + typed).digest()[:4]
log_key = f"log.example+{key_id.hex()}+{base64.b64encode(typed).decode()}"
note = f"{checkpoint}\n— log.example {base64.b64encode(key_id + log.sign(checkpoint.encode())).decode()}\n"
witness.follow(log_key)
note += witness.answer("/add-checkpoint", f"old 0\n\n{note}".encode())[2].decode()
signer = Wallet("alice")
vouched = json.dumps(envelope | {"proof": signer.sign_token("proof+jwt", claims | {
    "iss": signer.id, "jwk": signer.jwk, "vouchers": [
        {"stamp": to_base64url(authority.stamp(block_id.hex()))},
        {"checkpoint": note, "path": [sibling.hex() for sibling in path]}]})})

shown = verdict(vouched, node.network)
assert shown.startswith("Verified") and "does not count" in shown and "no later than" not in shown, shown
tab.run("document.querySelector('#outsiders').open = true; document.querySelector('#require-authority').click()")
assert "Choose the certificate" in verdict(vouched, node.network)
drop(tab, "#authority", authority.root)
assert "no time stamp from an authority" in verdict(single.read_bytes(), node.network)
policy = FOLDER / "policy.txt"
policy.write_text(Witness("other.example").policy(log_key))
drop(tab, "#policy", policy)
assert verdict(vouched, node.network).startswith("Verified")
tab.run("document.querySelector('#require-policy').click()")
assert re.match("Not verified\\s+Checked on TIME.*\\s+The outside witnesses", verdict(vouched, node.network))
policy.write_text(witness.policy(log_key))
drop(tab, "#policy", policy)
shown = verdict(vouched, node.network)
for outsider in "authority “Test Authority”", "outside witness “witness.example”":
    assert re.search(rf"recorded no later than [-\d]+ [:\d]+ UTC, according to the {outsider}", shown), shown
if SCREENSHOTS:
    tab.screenshot(f"{SCREENSHOTS}/verify.png")

assert not tab.run("!!document.querySelector('img')")
assert not tab.complaints(), tab.complaints()
assert tab.requested() == [PAGE.as_uri()], tab.requested()
