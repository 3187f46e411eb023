"""The pages work with the contract of eab3a6f, and ask for its upgrade.  Afterwards a clerk enrols and grades two pairs
whose ids join to the same text.  The only reader node shows its risk."""
import json

from browser.devtools import Browser
from harness import FOLDER, Node
from browser.office import ANNA, WEN, Page
from oldcontracts import add_pairs, call, start_old_network
from browser.papers import submit_final, wait_for_issued

FIRST, SECOND = ("MATH", "2026/17"), ("MATH/2026", "17")
RISK = "no second copy. Private values are lost if this server’s disk fails."

node = start_old_network(Node(ANNA.home.name))
ANNA.submit(node, *add_pairs(FIRST, SECOND), call("enrol_student", FIRST),
            {"action": "set_certificate_site", "url": "https://example.edu", "name": "Example"},
            {"action": "register_wallet", "roles": [], "token": WEN.registration_request(WEN.name, node.network)})
ANNA.name = "founder"  # as the old network calls her
page = Page(Browser(), node)


def call_for_pair(action, pair, **fields):
    page.go(f"#functions/{action}")
    for label, text in ({"Course": pair[0], "Student": pair[1]} | fields).items():
        page.fill(label, text)
    page.click("Sign and send")
    page.see("Saved", "form .note [data-state=final]")
    page.see("All changes are saved", ".me")
    assert "second copy" not in page.text(), "only Home says it"


# An admin sees that values have no copy, even without a change of their own.
page.see("Recent changes")
assert RISK not in page.text()
page.sign_in(ANNA)
page.see("2 private values have " + RISK, ".problems")
page.check_accessibility("no_copy")

# The old contract.
page.go("#home")
page.click("Look", "has version 1")
page.see("An admin corrects this with jotchain contract upgrade.")
page.see("jotchain contract upgrade", ".note code")
call_for_pair("issue_grade", FIRST, Grade="A")
page.go("#home")
page.see("3 private values have " + RISK)
page.see("Saved, no second copy yet", ".me")
page.go("#records/students/2026%2F17")
page.see("Update student", ".head")
assert "Change student id" not in page.text()

# The open page follows the upgrade.
node.cli("contract", "upgrade")
page.see("Change student id", ".head")
page.go("#home")
page.see("If a node is lost")
page.see_no("known fault")

call_for_pair("enrol_student", SECOND)
call_for_pair("issue_grade", SECOND, Grade="F")
grades = json.loads(node.cli("state", "grades")).values()
assert sorted((one["course"], one["student"], one["grade"]) for one in grades) == [(*FIRST, "A"), (*SECOND, "F")]

# A certificate finds the grade under the second key.
submit_final(node, {"action": "set_roles", "wallet": WEN.id, "give": ["teacher"], "take": []})
page.go("#issue/17")
page.click("Issue")
wait_for_issued(page)
page.see("Valid", "aside")
published = json.loads(node.cli("site", FOLDER / "site", "--json", "--no-record"))
assert (published["issued"], published["outdated"]) == (1, 0), published
assert not [complaint for complaint in page.complaints() if '"source": "network"' not in complaint], page.complaints()
