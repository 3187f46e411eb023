"""An ambiguous file saves nothing until an option decides, and keys that look alike are noticed."""
import json

from harness import create_network
from sheets import Sheet

node, = create_network("choices", 1, "--interval", 1)
node.start("--alone")
students = Sheet(node.home, "students", "register_student")

students.write("Students, first term", "", "ID;Last name;First name;Date of birth;Department",
               "007;Wałęsa;Michał;03/04/2004;Art", "Total: 1", encoding="cp1250")
error = students.run("--yes", code=2).stderr
assert "Wałęsa" in error and "--date-order mdy: 03/04/2004 = 2004-03-04" in error, error
assert "--date-order" in students.run("--yes", "--encoding", "Windows-1250", code=2).stderr
assert not students.result.exists()
options = "--encoding", "Windows-1250", "--date-order", "dmy"
preview = students.run("--dry-run", *options).stdout
assert "First name + Last name" in preview and "row 5: The row is a total" in preview, preview
students.expect(*options, "--join", "Last name+First name=name", "--header-row", "3", new=1)
assert json.loads(node.cli("export", "students", "--columns", "id,name,born", "--json"))["rows"] == [
    {"id": "007", "name": "Wałęsa Michał", "born": "2004-04-03"}]

faults = students.write("id,name,department", "7,Ann,Art", "AB1,Bo,Art", "АВ1,Cy,Art").expect(
    "--dry-run", new=1, faulty=2)
assert 'looks like "007"' in faults[2] and 'looks like "AB1"' in faults[4], faults
students.expect("--dry-run", "--keep-rows", "2", new=2, faulty=1)
students.expect("--dry-run", "--force=look_alike", new=3)

courses = Sheet(node.home, "courses", "add_course").write("id;name;department;capacity", "C1;Drawing;Art;1.000")
assert "--decimal-mark comma: 1.000 = 1000" in courses.run("--yes", code=2).stderr
courses.expect("--decimal-mark", "comma", new=1)
assert node.cli("export", "courses", "--columns", "capacity").split() == ["capacity", "1000"]
assert "no rows" in courses.write("id,name,department").run("--yes").stdout

# A key that is stored with a space stays reachable, and a new one loses its space.
stored = {"action": "add_course", "course": {"id": "C2 ", "name": "Clay", "department": "Art"}}
node.cli("submit", "--verbatim", json.dumps(stored))
courses.write("id,name,department", '"C2 ",Clay,Art', '"C3 ",Wood,Art').expect(new=1, unchanged=1)
assert list(node.records("courses")) == ["C1", "C2 ", "C3"]
