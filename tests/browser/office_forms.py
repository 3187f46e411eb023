"""Forms, tables, histories and exports work for a contract that the application does not know.  The page of one
person's data finds, exports and erases what belongs to this person, and nothing else."""
# Threat: script-in-record, formula-in-record, data-of-another-person
import json
import zipfile

from browser.devtools import Browser
from harness import FOLDER, TESTS, wait_for
from browser.office import ANNA, INES, IVO, OFFICES, Page, start_office

node, _ = start_office(count=2)
node.cli("contract", "register", TESTS / "browser/garden.jot")
ANNA.submit(node, *({"action": "set_roles", "wallet": one.id, "give": ["reads_gardeners"], "take": []}
                    for one in (ANNA, IVO, *OFFICES)))
page = Page(Browser(), node)


def fill_all(fields):
    for label, text in fields.items():
        page.fill(label, text)


def stored(collection, key):
    return wait_for(f"the record {key}", lambda: node.records(collection).get(key))


def check_every_function_has_a_form():
    page.go("#functions/add_gardener")
    page.see("You are not signed in.")
    page.sign_in(ANNA)
    for function in node.get("/v1/functions")["functions"]:
        page.go(f"#functions/{function['name']}")
        page.see("Sign and send", "main form")
    page.go("#functions")
    page.see("Gives a plot to a gardener")
    page.check_accessibility()
    page.sign_in(IVO)


def check_faults_and_refusals():
    page.go("#records/gardeners")
    page.see("There are no records yet")
    page.go("#functions/add_gardener")
    page.see("ID Name Entry date Note", ".field label")
    page.see("Name required")
    page.see_no("At most 20 characters.")
    page.fill("Name", "🌱" * 16)
    page.see("Name required At most 20 characters.")
    fill_all({"Name": "🌱" * 21, "Entry date": "2023-02-29"})
    page.click("Enter Address")
    page.click("Sign and send")
    for fault in "ID is missing.", "at most 20 characters, not 21.", "day that does not exist", "Town is missing.":
        page.see(fault, ".field .error")
    assert page.run("document.activeElement.labels[0].innerText") == "ID"
    page.check_accessibility()
    gardener = {"ID": "G1", "Name": "Zoë <img src=x>", "Entry date": "2024-02-29"}
    fill_all(gardener | {"Note": '=1+1;"@x\n-2', "Street": "Elm Row", "Town": "Ostervik"})
    page.click("Sign and send")
    page.see("Saved", "form .note [data-state=final]")
    assert all("..." in stored("gardeners", "G1")[name][0] for name in ("name", "address"))
    fill_all(gardener)
    page.click("Sign and send")
    page.see("This <i>gardener</i> exists already. Nothing was changed.", "[role=alert]")
    fill_all({"ID": "G2", "Name": "Zoe Berg"})  # The date is still in its field.
    page.click("Sign and send")
    assert set(stored("gardeners", "G2")) == {"id", "name", "entry_date"}


def check_lists_and_references():
    page.go("#records/plots")
    page.click("Lease plot")
    fill_all({"ID": "P1", "Inspector": INES.name, "Crop": "kale", "Rows": "1.5"})
    page.click("Has water")
    page.click("Save")
    page.see("Rows must be a whole number (1 to 12).")
    page.click("Add to Beds")
    page.see_no("Add to Beds")
    page.fill("Crop", "<b>leeks</b>", within="Beds 2")
    page.fill("Rows", 12, within="Beds 2")
    page.click("Remove Beds 1")
    page.fill("Gardener", "zoe")
    page.see("Zoë <img src=x> G1 Zoe Berg G2", "[role=option]")
    page.check_accessibility("lease")
    page.key("ArrowDown", 40)
    page.key("Enter", 13, "\r")
    page.see("Zoe Berg", ".picker .hint")
    page.click("Save")
    assert stored("plots", "P1") == {"id": "P1", "gardener": "G2", "inspector": INES.id, "has_water": True,
                                     "beds": [{"crop": "<b>leeks</b>", "rows": 12}]}
    page.see("<b>leeks</b>", "table")
    page.check_accessibility()


def check_hostile_names():
    page.go("#functions/add_oddity")
    fill_all({"ID": "__proto__", "Polluted": "yes"})
    page.click("Sign and send")
    assert stored("oddities", "__proto__") == {"__proto__": {"polluted": "yes"}, "toString": ""}
    page.go("#records/oddities")
    page.click("__proto__")
    page.see("Polluted: yes", ".facts")
    assert page.run("({}).polluted") is None
    for address in "#functions/__proto__", "#records/constructor", "#records/plots/toString", "#data/plots/x":
        page.go(address)
        page.see("This page does not exist")


def check_history():
    before = stored("gardeners", "G1")
    page.go("#records/gardeners/G1")
    page.click("Update gardener")
    page.fill("Name", "Zoë Ünal")
    page.click("Save")
    page.see("Ivo Petrov changed name from Zoë <img src=x> to Zoë Ünal", ".history")
    page.see("The old private value will be deleted on")
    assert stored("gardeners", "G1") | {"name": None} == before | {"name": None}
    assert not page.run("!!document.querySelector('main img')")
    page.check_accessibility()


def check_exports_equal_those_of_the_command():
    for collection, key in ("gardeners", "G1"), ("plots", "P1"), ("oddities", "__proto__"):
        expected = FOLDER / f"{collection}.csv"
        workbook = expected.with_suffix(".xlsx")
        for file in expected, workbook:
            node.cli("export", collection, "--sort", "key", "-o", file)
        page.go(f"#records/{collection}")
        page.see(key, "table")
        exported = page.download("Export").read_bytes()
        assert exported == expected.read_bytes(), (exported, expected.read_bytes())
        if b"'=" in exported:
            page.see("The file has apostrophes", "dialog")
            page.click("Close")
        assert page.download("Export for Excel").read_bytes() == workbook.read_bytes(), collection


def check_person_whose_key_is_a_wallet():
    oddity = {"__proto__": {"polluted": "no"}, "toString": ""}
    ANNA.submit(node, {"action": "add_oddity", "id": INES.id, "oddity": oddity})
    page.go(f"#data/oddities/{INES.id}")
    page.see("Inspector Ines Duarte", "table")


def check_erasures_are_found_by_their_effect():
    page.go("#data/gardeners/G2")
    page.click("Erase…")
    page.see("Vacate P1", "dialog")
    assert "Erase gardener" not in page.text("dialog")
    page.click("Erase the data")
    page.see("(deleted)", ".related")
    page.go("#records/plots/P1")
    page.see("Ivo Petrov deleted this record")


def add_students():
    """A search for the student 17 also finds the student 17-B and the course 17."""
    names, courses = {"17": "Léa Fontaine", "17-B": "Jun Weiss"}, ("17", "LAW")
    seats = [{"course": course, "student": student} for course in courses for student in names]
    certificate = {"id": "urn:uuid:" + "0" * 36, "student": "17", "courses": ["LAW"], "transcript": False, "proven": 1,
                   "kid": ANNA.id, "sha256": "0" * 64, "parts": 1, "file": "A" * 22, "key": "A" * 43,
                   "shows": {"name": names["17"], "grades": ["B+"]}, "credential": ["a.b.c"]}
    ANNA.submit(
        node, {"action": "set_certificate_site", "url": "https://example.org", "name": "Ostervik"},
        *({"action": "register_student", "student": {"id": key, "name": name, "department": "Law"}}
          for key, name in names.items()),
        *({"action": "add_course", "course": {"id": key, "name": "Torts", "department": "Law"}} for key in courses),
        *({"action": "enrol_student", **seat} for seat in seats),
        *({"action": "issue_grade", "grade": "B+", **seat} for seat in seats),
        {"action": "issue_certificate", "certificate": certificate})
    return certificate["id"]


def check_data_of_one_person():
    certificate = add_students()
    page.go("#data/students/17")
    page.see("Records found: 6")
    page.check_accessibility()
    page.see("Department Law Only name")
    page.run("window.print = () => window.hasPrinted = true")
    page.click("Print")
    page.call("Emulation.setEmulatedMedia", media="print")
    printed = page.text()
    assert printed.startswith("All data about Léa Fontaine Ostervik University,") and page.run("hasPrinted"), printed
    assert "Course LAW (Torts) Grade B+" in printed and "Can be deleted" not in printed, printed
    page.call("Emulation.setEmulatedMedia", media="")
    records = json.loads(zipfile.ZipFile(page.download("Export")).read("data.json"))["records"]
    assert [one["key"] for one in records] == ["17", certificate, "17/17", "LAW/17", "17/17", "LAW/17"], records
    assert (records[0]["value"]["name"], records[-1]["value"]["grade"]) == ("Léa Fontaine", "B+")
    page.click("Erase…")
    page.click("Erase grade: Torts LAW/17")
    page.check_accessibility("erase")
    page.click("Erase the data")
    page.see("Name erased Department Law Deleted, but in the history until")
    page.see("Shows erased")
    page.check_accessibility("erased")
    assert [key for key, one in node.records("grades").items() if not one["grade"]] == ["17/17"]
    assert stored("certificates", certificate)["state"] == "withdrawn"
    assert stored("students", "17-B")["name"]


def check_missing_roles():
    page.sign_in(INES)
    page.go("#data/students/17-B")
    page.see("Your roles do not allow it")
    assert "Erase…" not in page.text()
    page.go("#functions/add_gardener")
    page.see("An admin can give you one: Anna Lindqvist.")
    page.go("#records/gardeners")
    page.see("hidden", "table")
    assert page.download("Export").read_text("utf-8-sig").startswith("id,entry_date,note\n")


check_every_function_has_a_form()
check_faults_and_refusals()
check_lists_and_references()
check_hostile_names()
check_history()
check_exports_equal_those_of_the_command()
check_person_whose_key_is_a_wallet()
check_erasures_are_found_by_their_effect()
check_data_of_one_person()
check_missing_roles()
assert not [one for one in page.complaints() if '"source": "network"' not in one], page.complaints()
