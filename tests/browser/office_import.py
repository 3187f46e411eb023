"""The page imports a file with the checks of `jotchain import`, and lets the user correct rows."""
# Threat: script-in-record, formula-in-record, joined-rows, outdated-import
import json
import subprocess
import zipfile

from browser.devtools import Browser
from harness import FOLDER, TESTS, claims_of
from browser.importer import STUDENT_HEADER, ImportPage, list_students
from browser.office import ANNA, INES, WEN, start_office

CASES = json.loads((TESTS / "csv_cases.json").read_text())
node, _ = start_office(count=2)
page = ImportPage(Browser(), node)


def test_shared_cases():
    modules = "".join(f"export * from './src/{name}';" for name in (
        "ui/download", "registers/scope", "registers/types", "registers/types/date"))
    esbuild = TESTS.parent / "web/node_modules/.bin/esbuild"
    page.run(subprocess.check_output([esbuild, "--bundle", "--global-name=tested"], input=modules, text=True,
                                     cwd=TESTS.parent / "web"))
    for case in CASES["write"]:
        assert page.run(f"tested.writeCell({json.dumps(case['cell'])})") == case["text"], case
    function = claims_of(node.get("/v1/functions/add_course")["token"]) | {"version": 9}
    function["params"]["properties"] |= {case["field"]: case["schema"] for case in CASES["date_fields"]}
    ANNA.submit(node, {"action": "register_function", "token": ANNA.sign_token("function+jwt", function)})
    served = node.get("/v1/functions/add_course")["parameters"]["parts"]
    for case in CASES["date_fields"]:
        found = f"tested.typeOf(...{json.dumps([served[case['field']], case['field']])}, tested.NO_SCOPE)"
        assert page.run(f"[tested.DATE_TYPE, tested.PRESUMED_DATE_TYPE].includes({found})") == case["is_date"], case


students = list_students("S", 480)
students[56] = "S56;;;History"
students[210] = "S210;Jun Weiss;31.02.2004;History"
students[338] = "S337;Amara Rossi;;Law"


def test_480_rows():
    page.go("#changes")
    page.clicks = 0
    page.click("Import")
    page.see("Drop a CSV file here")
    page.check_accessibility("import_file")
    page.drop("students", STUDENT_HEADER, *students)
    page.see("Which column is which?")
    assert page.text("main .pill") == "Not private Private Private Not private"
    page.check_accessibility("import_columns")
    page.click("Check the rows")
    for text in "3 rows need attention. 477 rows are ready.", "Name is missing.", "S337 is also in row 339.":
        page.see(text)
    page.check_accessibility("import_check")
    page.save(477)
    page.see("Saved", ".note [data-state=final]")
    page.check_accessibility("import_saved")
    results = page.results()
    assert page.clicks <= 6
    assert [row["row"] for row in results if row["result"] != "new"] == ["58", "212", "340"]
    assert node.get("/v1/records/students")["total"] == 477
    transactions = {id: node.get(f"/v1/transactions/{id}") for id in {row["transaction"] for row in results} - {""}}
    for row in (row for row in results if row["result"] == "new"):
        found = transactions[row["transaction"]]
        assert found["height"] == int(row["block"])
        assert "students/" + found["receipt"]["events"][int(row["action"])]["data"]["id"] == row["record"]


def test_corrections_in_place():
    page.check("register_student", STUDENT_HEADER, "S0;Zoë Brandt;;History", *students[1:],
               "s1;?ukasz;;Law", "T1;<img src=x>;;Histroy")
    page.see("1 row overwrites an existing record.", ".note[data-kind=warn]")
    page.see("Name: Zoë O'Neil 0 Zoë Brandt")
    page.click("Leave out", within="Zoë Brandt")
    page.see("Save 1 row Back")
    page.click("Include all")
    page.see("Save 2 rows Back")
    page.click("Include them")
    page.see("Save 3 rows and overwrite 1 record")
    page.click("5 to look at")
    for text in "476 unchanged", '"s1" looks like "S1"', "Did you mean History?":
        page.see(text)
    page.fill("Name, row 58", "=1+1")
    page.fill("Born, row 212", "2004-02-28")
    page.fill("ID, row 340", "S338")
    page.see("6 rows are ready.")
    assert page.run("document.activeElement.ariaLabel") == "ID, row 340"
    assert page.run("!document.querySelector('[aria-invalid=true]')")
    page.click("Leave out", within="482")
    page.see("5 rows are ready.")
    page.check_accessibility("import_corrected")
    page.click("4 new")
    page.see("<img src=x>")
    page.click("1 to overwrite")
    page.see("Name: Zoë O'Neil 0 Zoë Brandt")
    page.check_accessibility("import_corrections")
    page.save(5)
    assert page.results()[56]["Name"] == "'=1+1"
    exported = node.cli("export", "students", "--columns", "id,name,born").splitlines()
    assert {"S0,Zoë Brandt,2004-02-29", "S210,Jun Weiss,2004-02-28", "S338,Amara Rossi,"} <= set(exported)
    assert len(exported) == 1 + 481


def test_id_of_another_student():
    page.check("register_student", "Student no;Full name;Department", "S7;Ann Other;Law", "T2;Bo Berg;Law")
    page.click("Do not overwrite")
    page.save(1)
    assert node.get("/v1/state/students/S7")["department"] == "History"


def test_old_file():
    ANNA.submit(node, *({"action": "erase_student", "student": id} for id in ("S1", "S2")))
    page.check("register_student", STUDENT_HEADER, *students[:2], "S2;;;History")
    for text in "would undo a correction", "value was erased or emptied", "1 unchanged", "nothing to save":
        page.see(text)
    page.click("Also save rows that undo a correction")
    page.save(1)


def test_columns():
    page.click("Import another file")
    page.fill("Where do the rows go?", "courses")
    assert "course.id,course.name" in page.download("Save an example").read_text()
    page.drop("workbook", "PK\3\4\0")
    page.see("damaged", "[role=alert]")
    page.drop("courses", "Shelf;Name;Department;Capacity", "C1;Art;Art;3", "C2;Law;Law;many")
    page.see("No column is assigned to ID yet.")
    page.fill("Shelf becomes", "ID")
    page.click("Check the rows")
    page.see("Capacity must be a whole number")
    page.save(1)
    page.check("add_course", "id;name;department", "C1;Fine Art;Art")
    page.save(1)
    assert node.get("/v1/state/courses/C1")["capacity"] == 3


def test_refusal_after_the_check():
    enrolments = "course;student", "C1;S10", "C1;S11", "C1;S12"
    page.check("enrol_student", *enrolments)
    page.see("3 rows are ready.")
    ANNA.submit(node, {"action": "enrol_student", "course": "C1", "student": "S11"})
    page.click("Save 3 rows")
    page.see_saved(2)
    page.see("S11 This student is already enrolled in this course.")
    assert [(row["result"], row["action"]) for row in page.results()] == [("new", "0"), ("faulty", ""), ("new", "1")]
    page.check("enrol_student", *enrolments, "C1;S13")
    page.see("3 unchanged")
    page.see("This course is full.")


def test_grades():
    page.check("issue_grade", "course;student;grade", "C1;S10;A", "C1;S11;B", "C1;S11;C")
    page.see("C1/S11 is also in row 3.")
    page.save(2)
    page.check("issue_grade", "course;student;grade", "C1;S10;A", "C1;S11;C")
    page.see("Grade: B C")
    page.save(1)


def test_any_function():
    contract = FOLDER / "essays.jot"
    contract.write_text("""version 1;
        type Place { town: string(1..32); }
        type Essay { id: string(1..32); late: bool; place: Place; text: string(1..100_000); }
        collection essays: Essay;
        action hand_in(essay: Essay) { essays[essay.id] = essay; }""")
    node.cli("contract", "register", contract)
    page.check("hand_in", "id;late;town;text", f"long;no;Oslo;{'x' * 60_000}", "odd;maybe;Oslo;x",
               *(f"E{i};TRUE;Oslo;{'x' * 2_000}" for i in range(30)))
    page.see("The row is too long.")
    page.see("Late must be true or false.")
    page.save(30)
    assert node.get("/v1/state/essays/E29") == {"id": "E29", "late": True, "place": {"town": "Oslo"}, "text": "x" * 2_000}


def test_many_columns():
    names = [f"column_{letter}" for letter in "abcdefg"]
    contract = FOLDER / "plots.jot"
    contract.write_text(f"""version 1;
        type Plot {{ id: string(1..32); paid: bool; {" ".join(f"{name}: string(1..32);" for name in names)} }}
        collection plots: Plot;
        action add_plot(plot: Plot) {{ plots[plot.id] = plot; }}""")
    node.cli("contract", "register", contract)
    cells = ";Gartenstrasse 12" * len(names)
    page.check("add_plot", ";".join(["id", "paid", *names]), f"P1;maybe{cells}", f"P2;yes{cells}", f"P3;no{cells}")
    page.see("Paid must be true or false.")
    page.check_accessibility("import_wide")
    assert page.run("document.documentElement.scrollWidth <= innerWidth")
    assert page.run("document.querySelector('.result').offsetWidth") > 300
    page.save(2)
    page.go("#records/plots")
    page.see("P3", "tbody")
    workbook = page.download("Export for Excel")
    with zipfile.ZipFile(workbook) as parts:
        assert parts.read("xl/worksheets/sheet1.xml").count(b't="b"') == 2
    page.read("add_plot", workbook)
    page.click("Check the rows")
    page.see("2 unchanged")
    page.check_accessibility("import_wide_unchanged")


def test_large_file():
    page.check("register_student", STUDENT_HEADER, *list_students("L", 10_000))
    page.see("10,000 rows are ready.")
    page.click("Next")
    page.see("11–20 of 10,000")
    assert page.run("document.querySelectorAll('main *').length") < 500


def test_roles():
    page.sign_in(WEN)
    page.check("register_student", STUDENT_HEADER, students[5])
    page.see("cannot be compared")
    page.sign_in(INES)
    page.go("#import/register_student")
    page.see("You may not use this.")
    page.sign_out()
    page.go("#import")
    page.see("Sign in to import a table")


test_480_rows()
test_corrections_in_place()
test_id_of_another_student()
test_old_file()
test_columns()
test_refusal_after_the_check()
test_grades()
test_any_function()
test_many_columns()
test_large_file()
test_roles()
test_shared_cases()
assert not [text for text in page.complaints() if "Failed to load resource" not in text], page.complaints()
