"""The students of a faculty sign in through npm's oidc-provider, and each sees only their own released grades.
No manager does anything for a single student."""
import os
from concurrent.futures import ThreadPoolExecutor
from typing import Any
from urllib.parse import quote

from browser.office import create_office
from harness import FOLDER, Node
from jotchain.disclosures import is_sealed
from releases.register import wait_until_readable
from sign_on import Office

COUNT = 500 if os.environ.get("JOT_LONG_TESTS") else 5
AT_ONCE = 12  # the node lets 16 requests of one address wait
STUDENTS = [f"S{number:03}" for number in range(COUNT)]
STATES = {"ALG": "final", "BIO": "final", "CHE": "open"}  # by course


class Faculty(Office):
    groups = ("students=student",)

    def start_node(self, **settings: Any) -> Node:
        node = create_office("Faculty", template="faculty", organisation="alpha=Faculty", closed=True, **settings)
        return wait_until_readable(node.start("--alone", "--api-rate", 0, *self.options), "results")


def grade_of(student: str, course: str) -> str:
    return f"{1 + (int(student[1:]) + 7 * ord(course[0])) % 41 / 10:.1f}"


def import_rows(action: str, header: str, rows: list[str], *options: str) -> None:
    file = FOLDER / f"{action}.csv"
    file.write_text("\n".join([header, *rows, ""]))
    faculty.node.cli("import", file, "--action", action, "--yes", *options)


def sign_in_and_read(index: int) -> None:
    key, other, person = STUDENTS[index], STUDENTS[index - 1], people[index].sign_in()
    wallet = faculty.wallet(person.id)
    assert (wallet["name"], wallet["roles"]) == (key, ["student"]), wallet
    passed = [course for course in ("ALG", "BIO") if float(grade_of(key, course)) <= 4]
    assert person.get("/v1/private/students")[1]["records"][0]["derived"]["credits"] == 5 * len(passed)
    assert [(row["name"], row["account"]) for row in person.read_records("students")] == [(f"Kim {key}", person.id)]
    grades = sorted((row["student"], row["course"], None if is_sealed(row["grade"]) else row["grade"])
                    for row in person.read_records("results"))
    assert grades == [(key, course, grade_of(key, course) if state == "final" else None)
                      for course, state in STATES.items()], grades
    for course, student in [("ALG", other), ("CHE", key)]:
        (named,) = person.read_records("results?key=" + quote(f'["{course}","{student}",1]'))
        assert is_sealed(named["grade"]), named


faculty = Faculty("--sign-on-record", "employee_id=students")
faculty.node.cli("organisation", "grant", "alpha", "--give", "sign_on", "--give", "student")
import_rows("create_course", "id,name,department", [f"{course},{course},Science" for course in STATES])
import_rows("create_student", "id,name,department", [f"{key},Kim {key},Science" for key in STUDENTS])
import_rows("enrol_student", "course,student", [f"{course},{key}" for course in STATES for key in STUDENTS])
import_rows("update_result", "course,student,attempt,grade,state,revision", [
    f"{course},{key},1,{grade_of(key, course)},{state},1" for course, state in STATES.items() for key in STUDENTS
], "--reason", "Exam")
faculty.make_ready()

people = [faculty.person(key.lower(), "students", name=f"Kim {key}", employee_id=key) for key in STUDENTS]
with ThreadPoolExecutor(AT_ONCE) as pool:
    list(pool.map(sign_in_and_read, range(COUNT)))
overview = faculty.node.get("/v1/sign-on")
assert (overview["waiting"], overview["problems"], overview["sessions"]) == ([], [], COUNT), overview
