"""An import notices damaged cells and old files.  Its cases are in tests/csv_cases.json."""
# Threat: joined-rows, outdated-import
import json

from harness import FOLDER, TESTS, create_network
from sheets import Sheet

CASES = json.loads((TESTS / "csv_cases.json").read_text())
node, = create_network("mistakes", 1, "--interval", 1)
node.start("--alone")

cases = dict(enumerate(CASES["cells"], 2))
rows = [{"id": f"R{row}", "name": "Ann", "born": "", "department": "CS", case["field"]: case["cell"]}
        for row, case in cases.items()]
cells = Sheet(node.home, "cells", "register_student")
cells.write("id,name,Date of birth,department", *(",".join(f'"{cell}"' for cell in row.values()) for row in rows))
faulty = sum("fault" in case for case in cases.values())
assert cells.run("--dry-run", "--json", code=1).stdout.count("--force=") == 3
faults = cells.expect("--force", new=len(cases) - faulty, faulty=faulty)
saved = {row["id"]: row for row in json.loads(node.cli("export", "students", "--json"))["rows"]}
for row, case in cases.items():
    assert saved.get(f"R{row}", {}).get(case["field"]) == case.get("value"), case
    for kind, messages in ("fault", faults), ("warning", cells.warnings):
        assert case[kind] in messages[row] if kind in case else row not in messages, (case, messages)
for case in CASES["columns"]:
    known = "born,department,id,name" if case["field"] else "born,department,id"
    error = cells.write(f"{known},{case['column']}").run(code=2).stderr
    assert (f"Several columns match student.{case['field']}" in error) == bool(case["field"]), (case, error)

# An old file undoes neither an erasure nor a correction, with or without its journal.
HEADER = "id,name,department"
old = Sheet(node.home, "old", "register_student").write(HEADER, "S1,Ann,CS", "S2,Bob,CS", "S3,Cy,CS")
old.expect(new=3)
newer = Sheet(node.home, "newer", "register_student").write(HEADER, "S2,Robert,CS", "S3,Cy,Art", "s1,Di,CS")
preview = newer.run("--yes", "--force=look_alike").stdout
for text in 'name: "Bob" becomes "Robert"', 'department: "CS" becomes "Art"', '"s1" looks like "S1"':
    assert text in preview, preview
assert "Bob" not in newer.result.read_text()
node.cli("submit", "erase_student", "student=S1")
faults = old.expect(faulty=3)
assert "was erased" in faults[2] and "would undo" in faults[3] and "would undo" in faults[4], faults
(FOLDER / "old.result.csv.journal").unlink()
assert list(old.expect("--dry-run", "--allow-revert", corrected=2, faulty=1)) == [2]
assert list(old.expect("--restore-erased", corrected=1, faulty=2)) == [3, 4]
newer.write(HEADER, "S2,Rob,CS").expect("--dry-run", corrected=1)

CONTRACT = FOLDER / "notes.jot"
CONTRACT.write_text("""version 1;
type Note { id: string(1..32); text?: string(0..100); }
collection notes: Note;
action put_note(note: Note) { notes[note.id] = note; }
""")
node.cli("contract", "register", CONTRACT)
node.cli("submit", json.dumps([
    *({"action": "vote_proposal", "proposal": {"id": key, "description": "Tea"}} for key in ("P1", "P2")),
    *({"action": "put_note", "note": {"id": key, "text": text}} for key, text in (("N1", ""), ("N2", "two\nlines")))]))
notes = Sheet(node.home, "notes", "put_note")
node.cli("export", "notes", "-o", notes.file)
notes.expect(unchanged=2)

# A refused vote does not count as saved only because its proposal exists.
node.cli("submit", "close_proposal", "id=P1")
votes = Sheet(node.home, "votes", "vote_proposal").write("id,description", "P1,Tea", "P2,Tea")
assert list(votes.expect(unchanged=1, faulty=1)) == [2]
