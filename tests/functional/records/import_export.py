"""`jotchain import` tells new, corrected, unchanged and faulty rows apart, and `jotchain export` writes files that
it finds unchanged."""
# Threat: formula-in-record, exported-file
import json
import re
import subprocess

from harness import ENV, FOLDER, JOTCHAIN, TESTS, Node, claims_of, create_network
from sheets import Sheet, is_private, parse
from wallets import Wallet

wallet, clerk = Wallet("alice"), Node("clerk")  # the clerk may not read private values
clerk.cli("wallet", "import", wallet.file)
node, = create_network("import", 1, "--interval", 1, *wallet.registration("registrar"))
node.start("--alone")

# The example of the documentation.  Nothing is saved without a yes.
blocks = dict(re.findall(r"^```(\w+)\n(.*?)\n```$", (TESTS.parent / "docs/IMPORT.md").read_text(), re.M | re.S))
students = Sheet(node.home, "students", "register_student").write(blocks["csv"])
assert "nothing was saved" in students.run(answer="n\n", code=1).stderr and not students.result.exists()
preview, _, question = blocks["text"].rpartition("\n")
output = students.run(answer="y\n", code=1)
assert preview in output.stdout and question in output.stderr and "final after" in output.stdout, output
receipt = students.results(";")[1]
transaction = node.get(f"/v1/transactions/{receipt['transaction']}")
assert transaction["final"] and transaction["height"] == int(receipt["block"]), receipt
assert claims_of(transaction["token"])["actions"][int(receipt["action"])]["student"]["id"] == "S002"
assert is_private(students.result) and is_private(FOLDER / "students.result.csv.journal")

# Duplicates are found in the same dry run and in a later one.
students.write("Nr\tname\tdepartment", "S001\tZoë Ünal\tPhysics", "S002\tŁukasz Nowak\tHistory", "S003\t=1+1\tArt",
               "S003\tAnother\tArt", *(f"T{i}\tStudent {i}\tArt" for i in range(70)), "T0\tAnother\tArt",
               "T1\tStudent 1\tArt", "S002\tAnother\tArt", "S004\tNo department", "S005\tToo\tmany\tcells",
               encoding="utf-16")
assert 'student.id. The first row has these columns: "Nr", "name", "department".' in students.run(code=2).stderr
assert "no field number" in students.run("--map", "Nr=number", code=2).stderr
assert "would replace" in students.run("--result", students.file, code=2).stderr
faults = students.expect("--map", "Nr=id", new=71, corrected=1, unchanged=1, faulty=6)
for row, text in {5: "students/S003 is also in row 4", 76: "also in row 6", 77: "also in row 7", 78: "also in row 3",
                  79: "student.department must be text", 80: "more cells"}.items():
    assert text in faults[row], faults
assert students.results("\t")[0]["message"] == "changes name" and students.results("\t")[2]["name"] == "'=1+1"

# A correction keeps the capacity.  So the course becomes full, which only the second transaction shows.
courses = Sheet(node.home, "courses", "add_course")
courses.write("id,name,department,capacity", "C1,Drawing,Art,65", "C2,Café,Art,", encoding="cp1252").expect(new=2)
courses.write("id,name,department", "C1,Painting,Art", "C2,Café,Art").expect(corrected=1, unchanged=1)
enrolments = Sheet(node.home, "enrolments", "enrol_student")
enrolments.write("Course ID,Student ID", *(f"C1,T{i}" for i in range(67)), "C2,S001", "C2,S003", "C9,S001")
faults = enrolments.expect(new=67, faulty=3)
assert list(faults) == [67, 68, 71] and "this course is full" in faults[67], faults

# A wallet that cannot read grades needs the journal to recognise them.
grades = Sheet(clerk.home, "grades", "issue_grade", "--node", node.api).write("course,student,grade", "C2,S001,A")
grades.expect(new=1)
grades.expect(unchanged=1)
assert 'grade: (private) becomes "B"' in grades.write("course,student,grade", "C2,S001,B").run("--yes").stdout
assert "may undo a correction" in grades.write("course,student,grade", "C2,S001,A").expect(faulty=1)[2]
grades.expect("--allow-revert", corrected=1)
assert grades.results()[0]["message"] == "changes grade (cannot be compared)"
assert "name" not in parse(clerk.cli("export", "students", "--node", node.api))[0]

class_list = "export", "students", "--in", "enrolments", "--columns", "id,name,born", "--where"
assert node.cli(*class_list, "course=C2") == "id,name,born\nS001,Zoë Ünal,2004-02-29\nS003,'=1+1,"
assert node.cli(*class_list, "course=C2", "--where", "department=Art") == "id,name,born\nS003,'=1+1,"
empty = subprocess.run([JOTCHAIN, *class_list, "course=C9", "--home", node.home], env=ENV, capture_output=True, text=True)
assert empty.stdout == "id,name,born\n" and "has no rows" in empty.stderr, empty
assert [row["id"] for row in parse(node.cli(*class_list, "course=C2", "--sort", "name"))] == ["S003", "S001"]
assert node.cli("export", "students", "--sort=-name", "--columns", "id").split()[-3:] == ["T0", "S002", "S003"]
earlier = json.loads(node.cli("export", "students", "--at", receipt["block"], "--columns", "name", "--json"))
assert earlier["rows"] == [{"name": "Zoë O'Neil"}, {"name": "Łukasz Nowak"}], earlier
assert "There is no block" in node.cli("export", "students", "--at", 1_000_000, code=1)
with open(FOLDER / "redirected.csv", "w") as redirected:
    subprocess.run([JOTCHAIN, "export", "students", "--csv", "--home", node.home], env=ENV, stdout=redirected, check=True)
assert is_private(FOLDER / "redirected.csv")

# Exports have no journal, so the records alone show that they are unchanged.
Sheet(node.home, "erasures", "erase_student").write("student", "S001").expect(corrected=1)
for collection, action, count in (("students", "register_student", 73), ("courses", "add_course", 2),
                                  ("enrolments", "enrol_student", 67), ("grades", "issue_grade", 1)):
    exported = Sheet(node.home, f"exported_{collection}", action).write("an older file that others can read")
    node.cli("export", collection, "-o", exported.file, "--force")
    assert is_private(exported.file)
    exported.expect("--dry-run", unchanged=count)
