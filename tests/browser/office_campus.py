"""The registry pages: search, students, enrolment, grades, the class list, votes and tokens, for a registrar, a teacher,
a clerk who may not read names, and a visitor."""
# Threat: script-in-record, formula-in-record
import csv
import json

from browser.devtools import Browser
from browser.office import ANNA, INES, IVO, WEN, Page, start_office

MARKUP = "<img src=x onerror=window.attacked=1>"
NAMES = ["Amara Rossi", "Björn Berg", "Chiara Silva", "Zoë Jensen", "Darragh Weiss", "Élodie Haddad", MARKUP, "=1+1",
         *(f"{first} {last}" for first in ("Jun", "Noor", "Ravi", "Tove", "Una", "Lars")
           for last in ("Çelik", "Novák", "Okoye", "Müller", "Mbeki", "Dvořák", "Kowalska", "Lindberg", "Öztürk"))]
IDS = [f"S{number:03}" for number in range(1, len(NAMES) + 1)]
KEY_CODES = {"Enter": 13, "Escape": 27, "ArrowUp": 38, "ArrowDown": 40, "/": 191}


def press(*keys):
    for key in keys:
        page.key(key, KEY_CODES[key], {"Enter": "\r", "/": "/"}.get(key, ""))


def type_text(text):
    page.call("Input.insertText", text=text)


def paste(text):
    page.run(f"""{{
      const clipboardData = new DataTransfer();
      clipboardData.setData("text/plain", {json.dumps(text)});
      document.activeElement.dispatchEvent(new ClipboardEvent("paste", {{clipboardData, cancelable: true}}));
    }}""")


def expect(expression, value):
    page.wait_until(f"{expression} to be {value!r}", lambda: page.run(expression) == value)


def expect_focus(label):
    expect("document.activeElement.ariaLabel ?? document.activeElement.innerText", label)


def expect_fields(*texts):
    expect("[...document.querySelectorAll('td input')].map((field) => field.value)", list(texts))


def read_csv(path):
    return list(csv.reader(path.read_text("utf-8-sig").splitlines()))


def enrolment(course, student):
    return {"action": "enrol_student", "course": course, "student": student}


def grade(student, text):
    return {"action": "issue_grade", "course": "C001", "student": student, "grade": text}


def start_with_an_empty_registry():
    page.sign_in(IVO)
    page.click("Look", "Add your courses")
    page.see("There are no records yet")
    page.click("Add a course")
    page.fill("Name", "Medieval History")
    page.fill("Department", "History")
    page.fill("Capacity", 6)
    page.click("Save")
    page.see("Nobody is enrolled in this course yet")
    students = [{"id": key, "name": name, "department": ("Law", "History")[index % 2]}
                for index, (key, name) in enumerate(zip(IDS, NAMES))]
    ANNA.submit(node, *({"action": "register_student", "student": student} for student in students))
    ANNA.submit(node, {"action": "add_course", "course": {"id": "C002", "name": "Torts", "department": "Law"}},
                *(enrolment("C002", key) for key in IDS))


def use_the_list():
    page.go("#students")
    page.see("of 62", ".pages")
    page.see(MARKUP)
    page.run("document.querySelector('.cells').scrollTop = 10_000")
    page.see("–62 of 62", ".pages")
    page.see("S062", "tbody tr:last-child")
    page.click("ID")
    page.see("S062", "tbody tr:first-child")
    page.click("ID")
    page.click("Filter")
    page.fill("Column", "Department")
    page.click("Law")
    page.click("Apply")
    page.see("of 31", ".pages")
    assert len(read_csv(page.download("Export"))) == 1 + 31
    page.fill("Search", "nobody")
    page.click("Clear the search and the filters")
    page.see("of 62", ".pages")
    page.click("Add a student")
    page.fill("Name", "Pilar Ivanova")
    page.fill("Department", "Law")
    page.click("Save")
    page.see("ID S063", ".facts")


def search_and_correct_a_name():
    page.call("Input.dispatchKeyEvent", type="keyDown", key="k", modifiers=2)
    expect_focus("Search everything")
    type_text("novak")
    page.see("Jun Novák", "[aria-selected=true]")
    page.check_accessibility("search")
    press("ArrowUp")
    page.see("Show all 6", "[aria-selected=true]")
    press("Enter")
    page.see("1–6 of 6")
    page.fill("Search", "")
    page.go("#home")
    press("/")
    expect_focus("Search everything")
    type_text("zoe jensen")
    press("Enter")  # The user does not wait for the results.
    page.see("Zoë Jensen", "h1")
    page.click("Correct")
    page.fill("Name", "Zoë Jensen-Berg")
    page.click("Save")
    page.see("Zoë Jensen-Berg", "h1")
    page.see(IVO.name, ".history")
    kept = page.run("JSON.stringify([location.href, document.title, localStorage, sessionStorage])")
    assert "jensen" not in kept.lower()


def enrol_until_the_course_is_full():
    page.go("#students")
    for name in NAMES[:5]:
        page.click(f"Select {name}")
    page.check_accessibility("students")
    page.click("Enrol")
    page.click("Medieval History")
    page.click("Enrol")
    page.see_no("Enrol in courses")
    page.go("#courses/C001")
    page.see("5 of 6")
    page.click("Enrol students")
    page.click("Élodie Haddad")
    page.fill("Search", "tove okoye")
    page.click("Tove Okoye")
    page.click("Enrol")
    page.see("This course is full. Not enrolled: Tove Okoye (S038). Entered 1 enrolment.", "dialog")
    page.see("6 of 6")
    page.check_accessibility("enrol")
    page.click("Enrol")
    page.see("Nothing was changed.", "dialog")
    page.click("Cancel")


def vote_and_hand_on_a_token():
    proposal = {"id": "P1", "description": "Open the library on Sundays"}
    ANNA.submit(node, {"action": "vote_proposal", "proposal": proposal})
    page.go("#home")
    page.see("1 vote is open")
    page.see("68 grades are missing")
    page.see("Anna Lindqvist registered a student and made 61 more changes")
    page.check_accessibility("home")
    page.click("Vote", "1 vote is open")
    page.click("Vote for it")
    page.click("Vote for it")
    page.see("2 of 6 participants You voted")
    page.click("Close")
    page.click("Close the vote")
    page.see("Closed", ".pill")
    page.click("Propose something")
    page.fill("Description", MARKUP)
    page.click("Propose and vote for it")
    page.see(MARKUP, "tbody")
    page.check_accessibility("votes")
    page.go("#nfts")
    page.click("Make a token")
    for label, text in {"Name": "Seal", "Artist": "Ivo", "Creation date": "2026-09-01", "Description": "Wax"}.items():
        page.fill(label, text)
    page.click("Save")
    page.see("Seal", "h1")
    page.see(f"Owner {IVO.name}", ".facts")
    page.check_accessibility("tokens")
    page.click("Transfer")
    page.fill("To", INES.id)
    page.click("Transfer")
    page.see(f"Owner {INES.name}", ".facts")


def type_and_paste_grades():
    ANNA.submit(node, grade("S004", "C"))
    page.sign_in(INES)
    page.go("#courses")
    page.see("6 of 6 5", "tbody")
    assert "Add a course" not in page.text()
    page.check_accessibility("courses")
    page.click("C001")
    page.click("Enter grades")
    expect_focus("Grade of Amara Rossi")
    type_text("A")
    press("Enter", "ArrowDown", "ArrowUp")
    expect_focus("Grade of Björn Berg")
    paste("B\n" * 5)
    page.see("You copied 5 lines")
    paste("Björn\tB\n")
    page.see("Copy only the column")
    paste(f"B\r\n\r\nD\r\n{'E' * 21}\r\n")
    expect_fields("A", "B", "", "D", "E" * 21)
    page.run("window.confirm = (question) => void (window.question = question)")
    page.click("Medieval History")
    expect("[window.question, location.hash]", ["4 grades are not saved yet. Leave anyway?", "#courses/C001/grades"])


def save_with_conflicts_and_a_wrong_grade():
    IVO.submit(node, grade("S002", "C"), grade("S005", "F"))
    page.click("Save")
    page.see("3 grades are not saved yet.")
    page.see("Ivo Petrov saved another grade meanwhile: C")
    page.see("20 characters", ".error")
    expect_fields("A", "B", "", "D", "E" * 21)
    page.check_accessibility("grades")
    page.click("Keep that grade", "Björn Berg")
    page.click("Use mine", "Darragh Weiss")
    page.fill("Grade of Élodie Haddad", "E")
    press("Enter")
    expect_focus("Save")
    press("Enter")
    page.see_no("not saved yet")
    page.go("#courses/C001")
    page.see("A 1 C 2 D 1 E 1", ".spread")
    page.see("All changes are saved")
    page.see_no("Saved", "tbody")


def print_and_export_the_class_list():
    assert [row[2:] for row in read_csv(page.download("Export"))] == [
        ["name", "grade"], ["Amara Rossi", "A"], ["Björn Berg", "C"], ["Chiara Silva", ""], ["Darragh Weiss", "D"],
        ["Élodie Haddad", "E"], ["Zoë Jensen-Berg", "C"]]
    page.check_accessibility("course")
    page.call("Emulation.setEmulatedMedia", media="print")
    printed = page.text()
    assert "Amara Rossi S001 A" in printed and "Export" not in printed and "Grades so far" not in printed, printed
    page.call("Emulation.setEmulatedMedia", media="")
    page.click("Zoë Jensen-Berg")
    page.see("Medieval History C Anna Lindqvist")
    page.check_accessibility("student")


def grade_a_large_class_without_a_connection():
    page.go("#courses/C002/grades")
    expect_focus(f"Grade of {MARKUP}")
    paste("B\n" * len(IDS))
    page.call("Network.setBlockedURLs", urls=["*/v1/*"])
    page.click("Save")
    page.see("Waiting", "tbody tr:last-child")
    page.see("in Torts Waiting", ".toast")
    expect_fields(*["B"] * len(IDS))
    page.call("Network.setBlockedURLs", urls=[])
    page.see("B 62", ".spread")
    page.go("#courses/C002")
    assert ["C002", "S008", "'=1+1", "B"] in read_csv(page.download("Export"))
    page.see("The file has apostrophes", "dialog")
    page.click("Close")


def sort_the_grid_and_mistype_grades():
    page.go("#courses/C001/grades")
    page.click("All 6")
    page.click("ID")
    page.click("ID")
    page.click("Grade of Élodie Haddad")
    paste("b+\nZ9\nA-\n")
    page.see("S006 Not saved Did you mean B+? Darragh Weiss S005 Not saved This is unlike the other grades.")
    page.see("S004 Not saved Chiara Silva")
    page.check_accessibility("grade_hints")
    page.click("Save")
    page.see("Z9 1", ".spread")
    page.go("#home")


def keep_a_grade_that_the_node_refuses():
    page.go("#courses/C001/grades")
    page.fill("Grade of Chiara Silva", "B")
    ANNA.submit(node, {"action": "set_roles", "wallet": INES.id, "give": [], "take": ["teacher"]})
    page.click("Save")
    page.see("You do not have the role", "td .error")
    expect_fields("B")
    page.click("Discard")


def work_without_names():
    page.sign_in(WEN)
    page.go("#courses/C001")
    page.see("ask an admin: Anna Lindqvist")
    page.see("Student S001 hidden S001 hidden")
    assert ["C001", "S001", "", ""] in read_csv(page.download("Export"))
    page.go("#students")
    page.fill("Search", "jensen")
    page.see("Nothing found")
    page.see("Records with hidden or missing values that were not searched")
    page.click("Clear the search")
    press("/")
    page.fill("Search everything", "certificate")
    page.see("Withdraw certificate", "dialog")
    assert "Continue" not in page.text("dialog")
    page.fill("Search everything", "zoe")
    page.see("were not searched", "dialog")
    press("Escape")


def filter_by_a_rare_department():
    students = [{"id": f"T{index:03}", "name": "Ann", "department": department}
                for index, department in enumerate(["Art"] * 119 + ["Economics"])]
    for part in students[:60], students[60:]:
        ANNA.submit(node, *({"action": "register_student", "student": student} for student in part))
    page.go("#home")
    page.go("#students")
    page.click("Filter")
    page.fill("Column", "Department")
    page.see("Art Economics History Law", "dialog")
    page.click("Cancel")


def visit_on_a_phone():
    page.sign_out()
    page.size(390, 844)
    page.see("You can read what is not private.")
    page.click("Search")
    page.fill("Search everything", "S004")
    page.click("S004")
    page.see("Medieval History hidden")
    assert "Zoë" not in page.text()
    expect("[...document.querySelectorAll('main button')].map((e) => e.textContent)", ["More", "As of…", "Details"])
    page.check_accessibility("visitor")
    page.go("#courses/C001/grades")
    page.see("Class list")
    assert page.run("document.documentElement.scrollWidth <= innerWidth")
    page.go("#students/S999")
    page.see("This page does not exist")


def read_german_on_a_phone():
    page.size(375, 667)
    page.go("#settings")
    page.click("Deutsch")
    page.go("#functions")
    page.see("Zeugnis ausstellen Admin oder Sekretariat")
    assert not any(word in page.text("tbody") for word in ("certificate", "publication", "Teacher"))
    page.go("#home")
    page.see(ANNA.name, ".feed")
    expect("""[...document.querySelectorAll(".feed .under")].every(({lastChild: time}) => {
      const clock = new Range();
      clock.setStart(time, time.length - "12:00".length);
      clock.setEnd(time, time.length);
      return clock.getClientRects().length === 1;
    })""", True)


node, _ = start_office(count=2)
page = Page(Browser(), node)
start_with_an_empty_registry()
use_the_list()
search_and_correct_a_name()
enrol_until_the_course_is_full()
vote_and_hand_on_a_token()
type_and_paste_grades()
save_with_conflicts_and_a_wrong_grade()
print_and_export_the_class_list()
grade_a_large_class_without_a_connection()
sort_the_grid_and_mistype_grades()
keep_a_grade_that_the_node_refuses()
work_without_names()
filter_by_a_rare_department()
visit_on_a_phone()
read_german_on_a_phone()
assert not page.run("window.attacked")
assert not [complaint for complaint in page.complaints() if '"source": "network"' not in complaint], page.complaints()
