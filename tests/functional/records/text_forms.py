"""`submit` gives texts one form, with fields and with JSON.  Records whose keys have another form stay reachable, also
on a node without a read model."""
import json
import signal
import subprocess

from harness import ENV, JOTCHAIN, create_network, fetch

COMPOSED, DECOMPOSED = "Zoë", "Zoe\u0308"
node, = create_network("texts", 1, "--interval", "1")
node.start("--alone", "--api-rate", 0)


def course(key, name="Ledgers", department="CS", action="add_course"):
    return {"action": action, "course": {"id": key, "name": name, "department": department}}


def student(key, **others):
    return {"action": "register_student", "student": {"id": key, "name": "Yan", "department": "CS", **others}}


def dry_run(*arguments):
    """Returns the changed records by their keys, and the warnings."""
    result = subprocess.run([JOTCHAIN, "submit", "--home", node.home, "--dry-run", "--json", *arguments],
                            env=ENV, capture_output=True, text=True, check=False)
    assert result.returncode == 0, result
    return {change["key"]: change.get("after") for change in json.loads(result.stdout)["changes"]}, result.stderr


def list_keys(*options):
    return list(json.loads(node.cli("state", "courses", *options)))


node.cli("submit", "--verbatim", json.dumps([
    course(DECOMPOSED, department=DECOMPOSED), course("CAL-10", department=COMPOSED), course("CAL-2"), course("007"),
    student("S1 "), {"action": "enrol_student", "course": "007", "student": "S1 "}]))

# Both ways give the same record, and check the same dates.
by_fields, warnings = dry_run("add_course", "course.id=\u200b" + 32 * "N" + "\u00a0", "course.name= A\u0308 ",
                              "course.department=a\u200c  b")
by_json, _ = dry_run("\ufeff " + json.dumps(course("\u202a" + 32 * "N" + "\n", "A\u0308", "a\u200c  b ")))
assert by_fields == by_json and not warnings, (by_fields, by_json, warnings)
assert [by_json[32 * "N"][name] for name in ("name", "department")] == ["Ä", "a\u200c  b"], by_json
for born, reason in ("31.01.2004", "written as YYYY-MM-DD"), ("2003-02-29", "a day that does not exist"):
    refusal = node.cli("submit", json.dumps([course("X"), student("J1", born=born)]), code=1)
    assert "Action 2: student.born" in refusal and reason in refusal and born not in refusal, refusal
assert "student.name must be" in node.cli("submit", json.dumps(student("J1", name="\u00a0")), code=1)

# An id that looks like another one is a doubt, but only within its collection.
similar = json.dumps([course(key) for key in ("СAL-2", "7", COMPOSED, "new", "NEW", "s1")])
assert len(dry_run(similar, "--force=look_alike")[0]) == 6
refusal = node.cli("submit", similar, code=1)
assert refusal.count(" looks like ") == 4, refusal
for other in "CAL-2", "007", DECOMPOSED, "NEW":
    assert f'"{other}"' in refusal, refusal

# A mistyped id can be corrected, although its record is gone when the enrolment moves.
node.cli("submit", "change_student_id", "student=S1 ", "new_id=S1")
node.cli("submit", "move_enrolment", "course=007", "student=S1 ", "new_id=S1")
assert list(node.records("enrolments")) == ["007/S1"]
assert "deleted" in node.cli("history", "students", "S1 ")

assert json.loads(node.cli("state", "courses", COMPOSED))["id"] == DECOMPOSED
assert "add_course" in node.cli("history", "courses", COMPOSED)
assert "no such record" in node.cli("state", "courses", "cal-2", code=1)
for form in COMPOSED, DECOMPOSED:
    assert list_keys("--where", f"department={form}") == ["CAL-10", DECOMPOSED]
assert list_keys() == ["007", "CAL-10", "CAL-2", DECOMPOSED]
assert list_keys("--sort", "key") == ["007", "CAL-2", "CAL-10", DECOMPOSED]
exported = node.cli("export", "courses", "--columns", "id", "--sort", "id")
assert exported.index("CAL-2") < exported.index("CAL-10"), exported
for body in {"texts": [1]}, {"texts": ["a"] * 2001}, {}:
    status, answer = fetch(node.api + "/v1/keys", json.dumps(body).encode(), {"Content-Type": "application/json"})
    assert status == 400 and b"at most 2,000 texts" in answer, answer

for mode in "on", "off":
    if mode == "off":
        node.kill(signal.SIGTERM)
        node.start("--alone", "--api-rate", 0, "--read-model", mode)
    changes, warnings = dry_run(json.dumps([course(key, "Changed", action="update_course")
                                            for key in (DECOMPOSED, "CAL-2 ")]))
    assert set(changes) == {DECOMPOSED, "CAL-2"} and not warnings, (mode, changes, warnings)
    assert json.loads(node.cli("state", "courses", "CAL-2\u00a0"))["id"] == "CAL-2"
