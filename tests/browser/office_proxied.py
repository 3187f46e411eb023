"""Behind a plain `proxy_pass` of nginx, a clerk signs in and saves, and sees only one state.  A sorted export has each
student once and in order."""
import csv
import itertools

from browser.devtools import Browser
from harness import wait_for
from nginx import Nginx
from browser.office import IVO, Page, create_office
from roll import KEYS, correct, register_all

RECORD_STATES = """window.states = new Set();
new MutationObserver(() => states.add(document.querySelector(".me .state").dataset.state))
  .observe(document.querySelector(".me"), {subtree: true, attributes: true}); 0"""

node, nginx = create_office("proxied", *IVO.registration(IVO.roles)), Nginx()
node.start("--alone", "--api-rate", 0, "--api-origin", nginx.api)
nginx.start(f"location / {{ proxy_pass {node.api}; }}")
register_all(node, IVO)
correct(node, IVO, {500: "Z", 1_050: "A"})

page = Page(Browser(), nginx)
page.sign_in(IVO)
page.go("#students")
page.click("Name")
page.see("Name", "th[aria-sort=ascending]")
rows = list(csv.DictReader(page.download("Export").read_text("utf-8-sig").splitlines()))
assert sorted(row["id"] for row in rows) == sorted(KEYS)
names = [row["name"] for row in rows]
assert names == sorted(names) and (names[0], names[-1]) == ("A", "Z")

page.click("Add a student")
page.fill("Name", "Pilar Ivanova")
page.fill("Department", "Law")
page.click("Save")
page.see("All changes are saved")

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
