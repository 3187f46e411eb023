"""The registry pages work with the contract of eab3a6f, and ask for its upgrade.  Afterwards a clerk enrols two pairs
whose ids join to the same text, cancels an enrolment and corrects an id.  The only reader node shows its risk."""
import json

from browser.devtools import Browser
from harness import FOLDER, Node, wait_for
from browser.office import ANNA, WEN, Page
from oldcontracts import add_pairs, call, start_old_network
from browser.papers import submit_final, wait_for_issued

FIRST, SECOND = ("MATH", "2026/17"), ("MATH/2026", "17")
MANY = [f"C{number}" for number in range(20)]  # more than one transaction moves
RISK = "no second copy. Private values are lost if this server’s disk fails."

node = start_old_network(Node(ANNA.home.name))
ANNA.submit(node, *add_pairs(FIRST, SECOND), call("enrol_student", FIRST),
            {"action": "set_certificate_site", "url": "https://example.edu", "name": "Example"},
            {"action": "register_wallet", "roles": [], "token": WEN.registration_request(WEN.name, node.network)})
ANNA.name = "founder"  # as the old network calls her
page = Page(Browser(), node)


def enter_grade(address, grade):
    page.go(address + "/grades")
    page.fill("Grade of", grade)
    page.click("Save")
    page.see("Sav", ".toast :is([data-state=saved], [data-state=final])")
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
page.click("Look", "needs an upgrade")
page.see("An admin corrects this with jotchain contract upgrade.")
page.see("jotchain contract upgrade", ".note code")
enter_grade("#courses/MATH", "A")
page.go("#home")
page.see("3 private values have " + RISK)
page.see("Saved, no second copy yet", ".me")
page.go("#students/2026%2F17")
page.see("Course MATH A")
assert "Cancel enrolment" not in page.text() and "Change ID" not in page.text()

# The open page follows the upgrade.
node.cli("contract", "upgrade")
page.see("Change ID")
page.go("#guide")
page.see("Undo an enrolment")
page.see("Correct a mistyped ID")
page.go("#home")
page.see("If a node is lost")
page.see_no("needs an upgrade")

page.go("#courses/MATH%2F2026")
page.click("Enrol students")
page.click("Name 17")
page.click("Enrol")
page.see("Name 17", "tbody")
enter_grade("#courses/MATH%2F2026", "F")
page.go("#courses/MATH")
page.see("Name 2026/17 2026/17 A", "tbody")

# A certificate finds the grade under the second key.
submit_final(node, {"action": "set_roles", "wallet": WEN.id, "give": ["teacher"], "take": []})
page.go("#issue/17")
page.click("Issue")
wait_for_issued(page)
page.go("#students/17")
page.see("Valid", "aside")
published = json.loads(node.cli("site", FOLDER / "site", "--json", "--no-record"))
assert (published["issued"], published["outdated"]) == (1, 0), published

# A cancellation frees the place, and names the grade that it deletes.
page.go("#courses/MATH%2F2026")
page.click("Cancel enrolment", "Name 17")
page.see("This also deletes the grade.")
page.check_accessibility("cancel")
page.click("Cancel enrolment")
page.see("Nobody is enrolled in this course yet")
assert node.records("enrolled") == {"MATH": 1, "MATH/2026": 0} and list(node.records("grades")) == ["MATH/2026/17"]

# A mistyped id.
ANNA.submit(node, *(action for key in MANY for action in (
    add_pairs((key, ""))[0], call("enrol_student", (key, FIRST[1])))))
page.go("#students/2026%2F17")
page.see("Course C19")
page.check_accessibility("student_corrections")
page.click("Change ID")
page.fill("Right ID", "17")
page.click("Save")
page.see("Student 17 exists already")
page.check_accessibility("change_id")
page.fill("Right ID", "2026/71")
page.click("Save")
page.wait("the new page", "location.hash === '#students/2026%2F71'")
page.see("Name 2026/17", "h1")
page.see("Course MATH A")
wait_for("all enrolments", lambda: {one["student"] for one in node.records("enrolments").values()} == {"2026/71"})
assert len(node.records("enrolments")) == len(MANY) + 1 and sorted(node.records("students")) == ["17", "2026/71"]
assert not [complaint for complaint in page.complaints() if '"source": "network"' not in complaint], page.complaints()
