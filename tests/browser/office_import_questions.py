"""The page has a control for each question about a file, and saves nothing until the user has chosen.  It runs behind
nginx with the settings of docs/INSTALLING.md."""
import pathlib
import re

from browser.devtools import Browser
from browser.importer import ImportPage
from browser.office import IVO, create_office
from cases import run_tests
from harness import FOLDER, TESTS
from nginx import Nginx
from workbook_files import write_xlsx

node, nginx = create_office("proxied", *IVO.registration(IVO.roles)), Nginx()
node.start("--alone", "--api-rate", 0, "--api-origin", nginx.api)
(location,) = re.findall(r"location / \{.*?\}", (TESTS.parent / "docs/INSTALLING.md").read_text(), re.DOTALL)
nginx.start(location.replace("http://127.0.0.1:8001", node.api))
page = ImportPage(Browser(), nginx)


def write_csv(*lines: str, encoding: str = "utf-8") -> pathlib.Path:
    file = FOLDER / "students.csv"
    file.write_text("\n".join(lines), encoding)
    return file


def expect_open_question(text: str) -> None:
    page.see(text, "fieldset")
    page.see("Answer the questions above first.")
    assert page.run("document.querySelector('.import button.main').matches(':disabled, [aria-disabled=true]')")


def save(count: int) -> None:
    page.click("Check the rows")
    page.save(count)


def expect_students(*lines: str) -> None:
    exported = node.cli("export", "students", "--columns", "id,name,born").splitlines()
    assert set(lines) <= set(exported), exported


def test_encoding_and_dates() -> None:
    page.read("register_student", write_csv("id;name;born;department", "A1;Łukasz Wałęsa;01/02/2004;Law",
                                            "A2;Małgorzata Dąbrowska;03/04/2005;Law", encoding="cp1250"))
    expect_open_question("Łukasz Wałęsa")
    page.check_accessibility("import_questions")
    page.click("Windows-1250")
    expect_open_question("In which order is Born written?")
    page.click("Day, month, year")
    page.click("Month, day, year")
    page.click("Check the rows")
    page.see("01/02/2004 Read as 2004-01-02")
    page.save(2)
    expect_students("A1,Łukasz Wałęsa,2004-01-02", "A2,Małgorzata Dąbrowska,2005-03-04")


def test_edit_that_opens_a_question() -> None:
    page.check("register_student", "id;name;born;department", "B1;Ann;01/02/2004;Law", "B2;;13/02/2004;Law")
    page.fill("Born, row 3", "03/02/2004")
    expect_open_question("In which order")
    page.click("Day, month, year")
    page.fill("Name, row 3", "Bo")
    page.save(2)
    expect_students("B1,Ann,2004-02-01", "B2,Bo,2004-02-03")


def test_sheet_and_proposed_join() -> None:
    header = "ID;First name;Last name;Department"
    page.read("register_student", write_xlsx(FOLDER / "years.xlsx", {
        "2023": [header, "C1;Ann;Berg;Law"], "2024": ["Students of 2024", header, "C2;Bo;Lind;Law"]}))
    expect_open_question("Which sheet")
    page.click("2024")
    page.see("1 left out Students of 2024")
    page.check_accessibility("import_sheet")
    page.click("Last name + First name")
    save(1)
    expect_students("C2,Lind Bo,")
    assert "C1" not in node.records("students")


def test_header_row_and_own_join() -> None:
    """An ignored column makes the file larger than nginx and the node accept for other requests."""
    rows = [f"D{i};Cy;Dahl;Law;{'x' * 30_000}" for i in range(40)]
    page.read("register_student", write_csv("w;x;y;z;", "a;b;c;d;e", *rows))
    page.fill("Header row", 2)
    for column, choice in ("a", "ID"), ("b", "Name"), ("c", "Name: b + c"), ("d", "Department"):
        page.fill(f"{column} becomes", choice)
    save(40)
    expect_students("D0,Cy Dahl,")


def test_file_without_rows_in_german() -> None:
    page.read("register_student", write_csv("id;name;department"))
    page.see("The file has no rows")
    page.click("Check the rows")
    page.see("There is nothing to save.")
    page.go("#settings")
    page.click("Deutsch")
    page.see("Sprache")
    page.read("register_student", write_csv("id,name,department,notes", "E1,Berg, Anna,Physics,"))
    page.click("Zeilen prüfen")
    page.see("Die Zeile hat 5 Zellen, die Kopfzeile aber 4.")


def test_no_complaints() -> None:
    assert not [text for text in page.complaints() if "Failed to load resource" not in text], page.complaints()


run_tests()
