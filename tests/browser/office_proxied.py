"""Behind a plain `proxy_pass` of nginx, a clerk signs in and saves, and sees only one state.  A sorted export has each
student once and in order.  Another nginx serves the application under /ledger/, with the settings of INSTALLING.md.
No request leaves that path."""
import csv
import itertools
import re

from browser.devtools import Browser
from harness import TESTS, wait_for
from nginx import Nginx
from browser.office import ANNA, IVO, Page, create_office
from browser.terminal import Login
from roll import KEYS, correct, register_all

RECORD_STATES = """window.states = new Set();
new MutationObserver(() => states.add(document.querySelector(".me .state").dataset.state))
  .observe(document.querySelector(".me"), {subtree: true, attributes: true}); 0"""

node, nginx, ledger = create_office("proxied", *IVO.registration(IVO.roles)), Nginx(), Nginx()
node.start("--alone", "--api-rate", 0, "--api-origin", nginx.api, "--api-origin", ledger.api)
nginx.start(f"location / {{ proxy_pass {node.api}; }}")
register_all(node, IVO)
correct(node, IVO, {500: "Z", 1_050: "A"})

browser = Browser()
page = Page(browser, nginx)
page.sign_in(IVO)
page.go("#records/students")
page.click("Name")
page.see("Name", "th[aria-sort=ascending]")
rows = list(csv.DictReader(page.download("Export").read_text("utf-8-sig").splitlines()))
assert sorted(row["id"] for row in rows) == sorted(KEYS)
names = [row["name"] for row in rows]
assert names == sorted(names) and (names[0], names[-1]) == ("A", "Z")

numbers = itertools.count()


def is_final_at_once():
    """A busy machine can delay finality."""
    page.run("states.clear()")
    key = f"N{next(numbers)}"
    for label in "ID", "Name", "Department":
        page.fill(label, key)
    page.click("Sign and send")
    page.see(key, "form .note")
    page.see("Saved", "form .note [data-state=final]")
    return page.run("[...states]") == ["waiting", "final"]


page.go("#functions/add_course")
page.run(RECORD_STATES)
wait_for("a change without a state between waiting and final", is_final_at_once)
page.see("All changes are saved")
page.open("about:blank")

# The application works under a path.
location = re.search(r"location /ledger/ \{.*?\}", (TESTS.parent / "docs/INSTALLING.md").read_text(), re.S)[0]
ledger.start(location.replace("http://127.0.0.1:8001", node.api) + " location / { return 404; }")
ledger.api += "/ledger"
assert "Leave out the path" in node.cli("config", "check", "--api-origin", ledger.api, code=2)

page = Page(browser, ledger)
page.sign_in(ANNA)
page.go("#records/students")
page.click("Register student")
page.fill("ID", "P1")
page.fill("Name", "Pilar Ivanova")
page.fill("Department", "Law")
page.click("Save")
page.see("Saved", ".toast [data-state=final]")
page.fill("Search", "pilar")
page.see("Pilar Ivanova", "table")
assert page.download("Export for Excel").read_bytes().startswith(b"PK")
page.go("#members")
page.click("Invite a colleague")
page.see(ledger.api + "/#welcome/join", "dialog")

for link, title in (".side a[href^=docs]", "Documentation"), ("main a[href^=KEYS]", "Keys"), ("nav a", "proxied"):
    page.open(page.wait(link, f"document.querySelector({link!r})?.href"))
    page.wait(title, f"document.title.includes({title!r}) && document.readyState === 'complete'")
assert all(url.startswith((ledger.api + "/", "data:", "blob:")) for url in page.requested()), page.requested()

page.open(Login(ANNA.home, "--node", ledger.api, "--no-open").link)
page.see(ANNA.name, ".me")
