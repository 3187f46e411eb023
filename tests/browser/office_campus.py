"""Lists, filters, exports and the search of everything work in a contract that declares no tables, for a registrar, a
clerk who may not read names, and a visitor."""
# Threat: script-in-record, formula-in-record
import csv

from browser.devtools import Browser
from browser.office import ANNA, IVO, WEN, Page, start_office

MARKUP = "<img src=x onerror=window.attacked=1>"
NAMES = ["Amara Rossi", "Björn Berg", "Chiara Silva", "Zoë Jensen", "Darragh Weiss", "Élodie Haddad", MARKUP, "=1+1",
         *(f"{first} {last}" for first in ("Jun", "Noor", "Ravi", "Tove", "Una", "Lars")
           for last in ("Çelik", "Novák", "Okoye", "Müller", "Mbeki", "Dvořák", "Kowalska", "Lindberg", "Öztürk"))]
IDS = [f"S{number:03}" for number in range(1, len(NAMES) + 1)]
KEY_CODES = {"Enter": 13, "Escape": 27, "ArrowUp": 38, "/": 191}


def press(*keys):
    for key in keys:
        page.key(key, KEY_CODES[key], {"Enter": "\r", "/": "/"}.get(key, ""))


def type_text(text):
    page.call("Input.insertText", text=text)


def expect(expression, value):
    page.wait_until(f"{expression} to be {value!r}", lambda: page.run(expression) == value)


def expect_focus(label):
    expect("document.activeElement.ariaLabel ?? document.activeElement.innerText", label)


def read_csv(path):
    return list(csv.reader(path.read_text("utf-8-sig").splitlines()))


def enrolment(course, student):
    return {"action": "enrol_student", "course": course, "student": student}


def start_with_an_empty_registry():
    page.sign_in(IVO)
    page.go("#records/courses")
    page.see("There are no records yet")
    page.click("Add course")
    page.fill("ID", "C001")
    page.fill("Name", "Medieval History")
    page.fill("Department", "History")
    page.fill("Capacity", 6)
    page.click("Save")
    page.see("Medieval History", "tbody")
    students = [{"id": key, "name": name, "department": ("Law", "History")[index % 2]}
                for index, (key, name) in enumerate(zip(IDS, NAMES))]
    ANNA.submit(node, *({"action": "register_student", "student": student} for student in students))
    ANNA.submit(node, {"action": "add_course", "course": {"id": "C002", "name": "Torts", "department": "Law"}})
    for keys in IDS[:31], IDS[31:]:
        ANNA.submit(node, *(enrolment("C002", key) for key in keys))


def use_the_list():
    page.go("#records/students")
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
    page.click("Register student")
    page.fill("ID", "S063")
    page.fill("Name", "Pilar Ivanova")
    page.fill("Department", "Law")
    page.click("Save")
    page.see("of 63", ".pages")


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
    page.click("Update student")
    page.fill("Name", "Zoë Jensen-Berg")
    page.click("Save")
    page.see("Zoë Jensen-Berg", "h1")
    page.see(IVO.name, ".history")
    kept = page.run("JSON.stringify([location.href, document.title, localStorage, sessionStorage])")
    assert "jensen" not in kept.lower()


def tick_rows_and_read_home():
    page.go("#records/students")
    for name in NAMES[:2]:
        page.click(f"Select {name}")
    page.check_accessibility("students")
    page.go("#home")
    page.see("Anna Lindqvist used “Register student” and made 61 more changes")
    page.check_accessibility("home")


def export_a_formula():
    page.go("#records/students")
    assert any(row[:2] == ["S008", "'=1+1"] for row in read_csv(page.download("Export")))
    page.see("The file has apostrophes", "dialog")
    page.click("Close")


def work_without_names():
    page.sign_in(WEN)
    page.go("#records/students")
    page.see("ask an admin: Anna Lindqvist")
    page.see("S001 hidden")
    assert "Amara" not in page.download("Export").read_text()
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
    page.go("#records/students")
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
    page.see("Name hidden", ".facts")
    assert "Zoë" not in page.text()
    expect("[...document.querySelectorAll('main button')].map((e) => e.textContent)", ["More", "As of…", "Details"])
    page.check_accessibility("visitor")
    page.go("#records/courses/C002")
    page.see("Enrolments 62")
    assert page.run("document.documentElement.scrollWidth <= innerWidth")
    page.go("#records/students/S999")
    page.see("This page does not exist")


def read_german_on_a_phone():
    page.size(375, 667)
    page.go("#settings")
    page.click("Deutsch")
    page.go("#functions")
    page.see("Issue certificate Admin oder Registrar")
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
tick_rows_and_read_home()
export_a_formula()
work_without_names()
filter_by_a_rare_department()
visit_on_a_phone()
read_german_on_a_phone()
assert not page.run("window.attacked")
assert not [complaint for complaint in page.complaints() if '"source": "network"' not in complaint], page.complaints()
