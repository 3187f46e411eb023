"""A browser opens six connections to a node.  More tabs than that work while finality is late, visible or hidden."""
import json

from browser.devtools import Browser
from harness import Node, course
from browser.office import ANNA, IVO, Page, create_office

TABS = 7
# Ivo is a witness without a node, so nothing becomes final.
node = create_office("Tabs", *IVO.registration("witness")).start("--alone", "--api-rate", 0)
browser, pages = Browser(), []


def set_visible(page, is_visible):
    page.call("Emulation.setFocusEmulationEnabled", enabled=is_visible)
    if not is_visible:
        spare.front()
    page.wait("the visibility", f"document.hidden === {json.dumps(not is_visible)}")


spare = Page(browser, node, "#guide")
for number in range(TABS):
    page = Page(browser, node, "#functions/add_course")
    page.sign_in(ANNA)
    for label in "ID", "Name", "Department":
        page.fill(label, f"T{number}")
    page.click("Sign and send")
    page.see("Your changes: Saving…", ".me")
    page.go("#records/courses")
    set_visible(page, False)
    pages.append(page)

# Visible tabs show a new record, whether they have a stream or not.
for page in pages:
    set_visible(page, True)
ANNA.submit(node, json.loads(course(1)))
for page in pages:
    page.see("Ledgers", "tbody")
    assert "No answer" not in page.text()

# Hidden tabs follow their changes until these are final.
for page in pages:
    set_visible(page, False)
Node(IVO.home.name).start("--vote", "--vote-without-history", link=node.magnet, mine=False)
for page in pages:
    page.see("All changes are saved", ".me")
