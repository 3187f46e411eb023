"""`jotchain export` writes a workbook in which ids stay text, and which an import finds unchanged.  It warns of
values that CSV cannot keep.  openpyxl is the independent reader, and edits the file as a spreadsheet program would."""
# Threat: formula-in-record, exported-file
import subprocess

import openpyxl
from harness import ENV, FOLDER, JOTCHAIN, Node
from sheets import Sheet, is_private

# The id of a random wallet can begin with a minus, and the warnings would then name its column too.
node = Node("node").create_network("workbook", "--interval", 1, key="founder").start("--alone")
IDS = ["007", "1E5", "2024001234567890123"]
Sheet(node.home, "students", "register_student").write(
    "id,name,born,department", "007,=1+1,2004-02-29,Art", "1E5,'t Hart & <Co>,,Art",
    f"{IDS[2]},山田太郎,,Art").expect(new=3)
Sheet(node.home, "courses", "add_course").write("id,name,department,capacity", "C1,Drawing,Art,120").expect(new=1)


def export(*arguments: str) -> subprocess.CompletedProcess[bytes]:
    command = [JOTCHAIN, "export", *arguments, "--home", node.home]
    return subprocess.run(command, env=ENV, capture_output=True, check=True)


def check_cells_and_import(collection: str, action: str, columns: str, expected: list[list[object]]) -> None:
    file = FOLDER / f"{collection}.XLSX"
    assert b"warning" not in export(collection, "--columns", columns, "-o", str(file)).stderr
    assert is_private(file) and export(collection, "--columns", columns, "--xlsx").stdout == file.read_bytes()
    book = openpyxl.load_workbook(file)
    header, *rows = book[collection].rows
    assert [cell.value for cell in header] == columns.split(",")
    assert [[cell.value for cell in row] for row in rows] == expected
    texts = [cell for row in rows for cell in row if isinstance(cell.value, str)]
    assert {(cell.data_type, cell.number_format) for cell in texts} == {("s", "@")}
    book.save(FOLDER / "saved_again.xlsx")
    for path in file, FOLDER / "saved_again.xlsx":
        report = node.cli("import", path, "--action", action, "--dry-run")
        assert f"0 new, 0 corrected, {len(expected)} unchanged, 0 faulty" in report, report


check_cells_and_import("students", "register_student", "id,name,born,department", [
    [IDS[0], "=1+1", "2004-02-29", "Art"], [IDS[1], "'t Hart & <Co>", None, "Art"], [IDS[2], "山田太郎", None, "Art"]])
check_cells_and_import("courses", "add_course", "id,name,department,capacity", [["C1", "Drawing", "Art", 120]])

assert b"may change values of id," in export("students").stderr
assert b"Texts of name have an added apostrophe" in export("students").stderr
assert b"007,'=1+1," in export("students").stdout
exact = export("students", "--exact")
assert b"007,=1+1," in exact.stdout and b"may run texts of name as formulas" in exact.stderr
assert export("courses", "--labels").stdout == export("courses").stdout  # Its members are not declared.
assert "Leave out --labels" in node.cli("export", "courses", "--labels", "--json", code=2)
assert not export("courses").stderr
assert b"CSV despite its name" in export("courses", "-o", str(FOLDER / "courses.ods")).stderr
export("courses", "--csv", "-o", str(FOLDER / "text.xlsx"))
assert (FOLDER / "text.xlsx").read_text("utf-8-sig").startswith("id,name,")
assert "only one of" in node.cli("export", "courses", "--xlsx", "--csv", code=2)
