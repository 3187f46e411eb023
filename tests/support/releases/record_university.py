"""record_university.py PROGRAM SOURCES RELEASE: adds an open network of the template `university` to the folder of
record.py.

The admin has the key `founder`.  S1 has a valid transcript, that of S2 is withdrawn, and S3 has got another grade since
hers.  The name of S4 is erased.  The id S5 was mistyped: the student has S6 now, but her grade is not moved yet."""
import json
import pathlib
import signal
import sys

from attached import wait_for_files
from browser.attachments import write_png
from harness import Node, wait_until_idle
from releases.recorded import begin_recording, run_certificate_script
from releases.register import pack_register, record_answers, wait_until_readable

NAMES = {"S1": "Zoë Ünal", "S2": "Tom Berg", "S3": "Mei Chen", "S4": "Erasmus Forgotten", "S5": "Ana Silva"}
COURSES = {"C1": "Algebra", "C2": "Optics"}
GRADES = [("C1", "S1", "1.3"), ("C2", "S1", "2.7"), ("C1", "S2", "3.7"), ("C2", "S3", "2.0"), ("C1", "S5", "5.0")]
COMMANDS = [*(("state", table) for table in ("students", "courses", "enrolments", "grades", "certificates", "proposals",
                                             "nfts", "nft_pictures")),
            ("history", "students", "S1"), ("history", "grades", "C2/S3"), ("wallet", "list"), ("chain",)]


def submit(node: Node, *actions: object) -> None:
    node.cli("submit", "--final", json.dumps(actions))


def add_records(node: Node) -> None:
    submit(node, *({"action": "add_course", "course": {"id": key, "name": name, "department": "Science"}}
                   for key, name in COURSES.items()),
           *({"action": "register_student",
              "student": {"id": key, "name": name, "born": "2004-03-01", "department": "Science"}}
             for key, name in NAMES.items()))
    for course, student, grade in GRADES:
        pair = {"course": course, "student": student}
        submit(node, {"action": "enrol_student", **pair}, {"action": "issue_grade", "grade": grade, **pair})
    submit(node, {"action": "update_student", "student": {"id": "S1", "name": NAMES["S1"], "department": "Physics"}},
           {"action": "erase_student", "student": "S4"},
           {"action": "change_student_id", "student": "S5", "new_id": "S6"},
           {"action": "vote_proposal", "proposal": {"id": "P1", "description": "Raise the fees"}},
           {"action": "generate_nft", "nft": {"id": "N1", "name": "Dawn", "metadata": {
               "artist": "Zoë", "creation_date": "May", "description": "A picture"}}})
    node.cli("contract", "register", sources / "contracts/university/nft_pictures.jot")
    node.cli("submit", "--final", "set_nft_picture", "id=N1", f"picture=@{write_png('dawn.png')}")
    wait_for_files(node, stored=1)


def issue_transcripts(node: Node) -> dict[str, object]:
    """Returns the file and the link of each, by the id of its student."""
    submit(node, {"action": "set_certificate_site", "url": "https://certificates.example.edu", "name": "Example"})
    made = {key: run_certificate_script("issue", node.api, node.home / "wallet.jwe", "students", key, sources=sources)
            for key in ("S1", "S2", "S3")}
    wait_until_idle([node])
    withdrawn, = (key for key, record in node.records("certificates").items() if record["student"] == "S2")
    submit(node, {"action": "withdraw_certificate", "id": withdrawn},
           {"action": "issue_grade", "course": "C2", "student": "S3", "grade": "1.7"})
    node.cli("site", "site")
    wait_until_idle([node])
    pathlib.Path("site/index.html").unlink()  # it is large, and no later release reads it
    return made


sources = pathlib.Path(sys.argv[2]).resolve()
university = begin_recording().create_network("University", "--interval", 1, key="founder", template="university")
wait_until_readable(university.start("--alone"), "students")
add_records(university)
transcripts = issue_transcripts(university)
facts = record_answers(university, COMMANDS, "students") | {"transcripts": transcripts}
university.kill(signal.SIGTERM)
pack_register(sys.argv[3], "university", facts)
