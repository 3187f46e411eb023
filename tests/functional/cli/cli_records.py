"""A clerk submits actions without JSON, tries them first, finds records, and reads their history."""
# Threat: forged-output
import json
import re
import subprocess

from harness import ENV, FOLDER, JOTCHAIN, course, create_network, fetch, jotchain, student, wait_for
from servers import QuietHandler, serve
from wallets import Wallet, post

clerk = Wallet("alice")
node, = create_network("records", 1, "--interval", "1", *clerk.registration("registrar"))
node.start("--alone", "--api-rate", "0")


def check(output, *parts):
    assert all(part in output for part in parts), (parts, output)


def state(*arguments):
    return json.loads(node.cli("state", *arguments))


# Fields have the types of the schema.
physics = ("add_course", "course.id=007", "course.name=Beginner's Physics, E=mc²", "course.department=Physics")
node.cli("submit", *physics, "course.capacity=30")
assert state("courses", "007").items() >= {"id": "007", "name": "Beginner's Physics, E=mc²", "capacity": 30}.items()
file = FOLDER / "actions.json"
file.write_text('[{"action":"add_course",\n  "course":{"name":"Zoë" "id":1}}]')
for arguments, code, message in [
        ((*physics, "course.capacity=many"), 1, "course.capacity must be a whole number from 1 to 100000."),
        ((*physics, "course.capacty=3"), 1, "There is no field course.capacty. Did you mean course.capacity?"),
        ((*physics, "course.id=8"), 1, "course.id is given twice."),
        ((*physics, "Lab"), 2, "after course.department is not FIELD=VALUE"),
        (physics[:3], 1, "course.department is missing. `jotchain actions add_course`"),
        (("add_course", "id=7"), 1, "Did you mean course.id?"),
        (("add_course", "course.id=\udcff"), 1, "course.id is not valid text"),
        (("add_corse",), 1, "Did you mean add_course?"),
        (("set_roles", "wallet=x"), 2, "an action of the protocol"),
        ((f"[{course(1)},{course(2)}]".replace('"C002"', "2"), "--dry-run"), 1, "Action 2: course.id must be text"),
        ((file,), 1, "actions.json, line 2, column 26"),
        ((*physics, "--dry-run"), 1, "would be refused: course 007 exists already")]:
    check(node.cli("submit", *arguments, code=code), message)

check(node.cli("actions"), "add_course, for admin or registrar\n  [course.capacity] course.department course.id course.name")
check(node.cli("actions", "register_student"), "a date as YYYY-MM-DD; optional; private", "student.name='Zoë'")

# A shell passes the example of an action unchanged.
contract = FOLDER / "notes.jot"
contract.write_text("""version 1;
type Note { text: string; done: bool; tags: [int]; }
collection notes: Note;
action write_note(note: Note) { notes["n"] = note; }
test "a note" { write_note({ text: "it's $(echo x)", done: true, tags: [1, 2] }) by "alice"; }
""")
node.cli("contract", "register", contract)
example = node.cli("actions", "write_note").partition("jotchain submit")[2]
check(subprocess.check_output(["bash", "-c", f'"$0" submit {example} --dry-run --home "$1"', JOTCHAIN, node.home],
                              env=ENV, text=True, timeout=120),
      'notes "n" would be created\n  done: true\n  tags: [1,2]\n  text: "it\'s $(echo x)"\nNothing was submitted')
check(node.cli("submit", "write_note", 'note.tags=[1,"2"]', code=1), "note.tags[1] must be a whole number.")

# The courses need more than one page.
for first in range(0, 1024, 64):
    assert post(node, *clerk.sign(node, *(json.loads(course(first + i)) for i in range(64))))["status"] == "pending"
clerk.submit(node, *map(json.loads, (student(1, "Zoë Ünal"), student(2, "Ada Byron"), student(3, "Max Born", "Physics"))))
assert state().items() >= {"courses": 1025, "students": 3, "notes": 0}.items()
assert len(state("courses")) == 1025 and len(state("courses", "--limit", 1001)) == 1001
assert list(state("courses", "--where", "capacity=30", "--search", "phys")) == ["007"]
wait_for("the search to find a private name", lambda: list(state("students", "--search", "zoe")) == ["S001"])
assert list(state("students", "--sort", "name")) == ["S002", "S003", "S001"]
assert list(state("students", "--sort=-name", "--where", "department=CS")) == ["S001", "S002"]
check(node.cli("state", "students", "--sort", "nmae", code=2), "Did you mean name?")
check(node.cli("state", "students", "--where", "departmnt=CS", code=2), "Did you mean department?")
stranger = ("--home", FOLDER, "--node", node.api)
assert jotchain("state", "students", "--search", "zoe", *stranger) == "{}"
check(jotchain("state", "students", "--sort", "name", *stranger, code=1), "name is private", "reads_students")

check(node.cli("submit", "update_student", "student.id=S001", "student.name=Zoe", "student.department=Art", "--dry-run"),
      'students "S001" would be changed', 'department: "CS" → "Art"', 'name: (private) → "Zoe"')
forged = "Art\n2020-01-01 00:00:00 UTC, block 1: deleted by alice (12345678) with nothing"
clerk.submit(node, json.loads(student(1, "Zoë Roe", forged).replace("register_", "update_")))
clerk.submit(node, {"action": "erase_student", "student": "S001"})
assert state("students", "S001")["name"] == state("students")["S001"]["name"] == {"...": "erased"}
history = node.cli("history", "students", "S001")
assert re.findall(r"^[\d: -]+ UTC, block \d+: (\w+) by alice \(.{8}\) with (\w+)", history, re.M) == [
    ("changed", "erase_student"), ("changed", "update_student"), ("created", "register_student")], history
check(history, 'name: "Zoë Roe" → (erased)', 'name: "Zoë Ünal" → "Zoë Roe"')
check(jotchain("history", "students", "S001", *stranger), "name: (private) → (private)")


class BusyProxy(QuietHandler):
    """Answers the first request as a node whose read model is behind, and forwards the others."""
    answers = [(503, b"{}")]

    def do_GET(self):
        status, body = self.answers.pop() if self.answers else fetch(node.api + self.path)
        self.reply(status, body, {"Retry-After": "1"})


assert state("--node", serve(BusyProxy))["students"] == 3 and not BusyProxy.answers

# Single records and the collections of the protocol need no read model.
node.kill()
node.start("--alone", "--read-model", "off")
assert state("students", "S001")["id"] == "S001" and len(state("wallets")) == 2
check(node.cli("state", "students", code=1), "--read-model")
