"""web/verify.html verifies a proof when it is opened as a file, without a node.  It shows the records, and texts of the
proof never become HTML.  A changed proof and a wrong network id are refused.  The file is what its sources give."""
import itertools
import json
import re
import subprocess

from browser.devtools import Browser, Tab
from harness import FOLDER, TESTS, wait_for
from saved_files import send_in_mails

PAGE = TESTS.parent / "web/verify.html"
subprocess.run([TESTS.parent / "web/bundle", FOLDER / "web"], check=True)
assert PAGE.read_text() == (FOLDER / "web/verify.html").read_text(), \
    "web/verify.html is out of date. Run: web/bundle build/web && cp build/web/verify.html web/"

vectors = json.loads((TESTS / "vectors/proofs.json").read_text())
valid = next(v for v in vectors if v["rule"] is None and v["trusted"] and v["name"] == "several records")
numbers = itertools.count()
tab = Tab(Browser())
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
    tab.run("document.querySelector('#result').replaceChildren()")
    tab.call("DOM.setFileInputFiles", files=[str(file)], nodeId=chooser)
    return wait_for("the verdict", lambda: next(
        (text for text in [tab.run("document.querySelector('#result').innerText")]
         if re.match("Verified|Not verified", text)), None))


# Without an id, the page says what it needs.
tab.call("DOM.setFileInputFiles", files=[__file__], nodeId=chooser)
wait_for("the advice", lambda: "Type the id of the network" in tab.run("document.querySelector('#result').innerText"))
assert tab.run(r"escapeKey('S001\u200b')") == r"S001\u{200b}", "an invisible character is visible"

shown = verdict(valid["token"], valid["network"])
assert shown.startswith("Verified") and "This rests on the id of the network" in shown, shown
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

assert tab.run("getComputedStyle(document.querySelector('.verdict')).fontWeight") == "700", "the style sheet applies"
assert not tab.complaints(), tab.complaints()
assert tab.requested() == [PAGE.as_uri()], tab.requested()
