"""record_faculty.py PROGRAM SOURCES RELEASE: adds two terms of the template `faculty` to the folder of record.py.

The node's wallet has 3,072 bits, and is the registrar.  Two teachers grade their own courses, and a student reads her
own results.  In the second term, she waits for a seat in a full course.  The senate has ended one vote, and an open
and a confidential one lack the ballot of the second teacher.  The tellers have decided a further confidential vote.
The faculty has also awarded a degree, issued a transcript, minted a token, and written the wording of a letter."""
import json
import pathlib
import signal
import sys

from attached import wait_for_files
from harness import Node, wait_until_idle
from laboratories import sign_in
from releases.recorded import begin_recording, run_certificate_script
from releases.register import pack_register, record_answers, wait_until_readable
from signin import Wallet, request

TEACHERS = FIRST, SECOND = Wallet("alice"), Wallet("heidi")  # the second key has 3,072 bits
STUDENT = Wallet("carol")
NAMES = {"S1": "Zoë Ünal", "S2": "Tom Berg", "S3": "Mei Chen"}
COURSES = {"C1": ("Algebra", 6, FIRST), "C2": ("Optics", 5, SECOND), "C3": ("Logic", 4, SECOND)}
# Course, student, grade, and whether it is released
GRADES = [("C1", "S1", "1.3", True), ("C2", "S1", "5.0", True), ("C3", "S1", "2.3", False), ("C1", "S2", "3.7", True),
          ("C2", "S3", "2.0", True)]
LETTER = {"id": "letter", "subject": "students", "name": "Confirmation", "locale": "en-GB",
          "letterhead": "{@logo}\nFaculty of Science", "addressee": "{name}\n{email?}",
          "wording": "# Results on {@today}\n*{name}* has {credits} credits \\{ECTS\\}.\n"
                     "{results.student:course.name,attempt,grade?}\n{@qr}"}
LOGO = ("data:image/png;base64,"
        "iVBORw0KGgoAAAANSUhEUgAAAAEAAAABCAYAAAAfFcSJAAAADUlEQVR42mNk+M9QDwADhgGAWjR9awAAAABJRU5ErkJggg==")
COMMANDS = [*(("state", table) for table in ("students", "courses", "results", "votes", "options", "ballots", "voters",
                                             "nfts", "holdings", "students_certificates", "document_wordings",
                                             "document_logos", "study_terms", "course_runs", "waiting_places",
                                             "degree_awards", "confidential_ballots", "signed_counts")),
            ("history", "results", '["C1","S2",1]'), ("history", "document_wordings", LETTER["id"]),
            ("contract", "list"), ("wallet", "list"), ("chain",)]
PARTIAL_READS = ["/v1/private/students", "/v1/private/results", "/v1/private/results?view=To%20grade",
                 "/v1/records/votes?view=Waits%20for%20my%20vote"]


def submit(node: Node, *actions: object) -> None:
    node.cli("submit", "--final", json.dumps(actions))


def enrol(node: Node) -> None:
    submit(node, {"action": "begin_term", "name": "Winter"})
    submit(node, *({"action": "create_course", "record": {
        "id": key, "name": name, "department": "Science", "credits": points, "teacher": teacher.id}}
        for key, (name, points, teacher) in COURSES.items()))
    submit(node, *({"action": "create_student", "record": {
        "id": key, "name": name, "born": "2004-03-01", "email": f"{key}@example.edu", "department": "Science",
        **({"account": STUDENT.id} if key == "S1" else {})}} for key, name in NAMES.items()))
    submit(node, *({"action": "enrol_student", "course": course, "student": key} for course, key, *_ in GRADES[1:]))
    sign_in(node, STUDENT).submit_and_follow({"action": "enrol_student", "course": "C1", "student": "S1"})


def grade(node: Node, course: str, student: str, attempt: int, value: str, is_released: bool) -> None:
    teacher, key = sign_in(node, COURSES[course][2]), f'["{course}","{student}",{attempt}]'
    teacher.update("results", key, {"grade": value, "feedback": f"Feedback for {student} in {course}"})
    if is_released:
        teacher.update("results", key, {"state": "final"})


def hold_votes(node: Node) -> None:
    vote = {"action": "open_vote", "closes": "2099-01-01T00:00:00Z", "quorum": 2, "majority": "simple"}
    submit(node, *({"action": "add_voter", "account": teacher.id} for teacher in TEACHERS),
           vote | {"subject": "Budget", "motion": "Buy a telescope."},
           vote | {"subject": "Dean", "candidates": ["Ada", "Bo"]})
    for teacher, choice in (FIRST, '["1",1]'), (SECOND, '["1",1]'), (FIRST, '["2",2]'):
        sign_in(node, teacher).submit_and_follow({"action": "cast_vote", "choice": choice})


def hold_confidential_votes(node: Node) -> None:
    vote = {"action": "open_vote", "closes": "2099-01-01T00:00:00Z", "quorum": 2, "majority": "simple",
            "ballot_kind": "confidential"}
    submit(node, vote | {"subject": "Honours", "motion": "Honour Ada."},
           vote | {"subject": "Chair", "motion": "Elect Bo."})
    for teacher, number, choice in (FIRST, "3", "B"), (SECOND, "3", "B"), (FIRST, "4", "A"):
        sign_in(node, teacher).submit_and_follow({"action": "cast_confidential_vote", "vote": number, "choice": choice})
    count = {"action": "sign_count", "vote": "3", "counts": [0, 2, 0], "spoiled": 0}
    for teller in TEACHERS:
        sign_in(node, teller).submit_and_follow(count)


def begin_second_term(node: Node) -> None:
    submit(node, {"action": "begin_term", "name": "Summer"},
           {"action": "create_course", "record": {"id": "C4", "name": "Waves", "department": "Science", "credits": 3}},
           {"action": "offer_course", "course": "C4", "teacher": FIRST.id, "capacity": 1, "credits": 9},
           {"action": "enrol_student", "course": "C4", "student": "S2"})
    sign_in(node, STUDENT).submit_and_follow({"action": "join_waiting_list", "course": "C4", "student": "S1"})
    node.cli("submit", "update_student", "id=S3", "study_status=graduated", "reason=Has passed")
    submit(node, {"action": "create_degree_award", "record": {"student": "S3", "degree": "Bachelor of Science"}})


def mint_token(node: Node) -> None:
    pathlib.Path("poem.txt").write_text("A poem about the dawn\n")
    node.cli("submit", "generate_nft", "nft.id=N1", "nft.name=Dawn", "nft.metadata.artist=Zoë",
             "nft.metadata.creation_date=May", "nft.metadata.description=A poem", "file=@poem.txt")
    node.cli("submit", "transfer_nft", "id=N1", f"to={STUDENT.id}")
    wait_for_files(node, stored=1)


def write_wording(node: Node) -> None:
    node.cli("contract", "register", "documents")
    node.cli("roles", "Registrar", "--give", "document_editor")
    submit(node, {"action": "create_document_wording", "record": LETTER | {"wording": "A draft for {name}"}})
    submit(node, {"action": "update_document_wording", "record": LETTER, "revision": 1},
           {"action": "set_document_logo", "logo": LOGO})


def issue_transcript(node: Node) -> object:
    """Returns what the library of the release reads in it."""
    node.cli("submit", "--final", "set_student_site", "url=https://certificates.example.edu", "name=Faculty of Science")
    made = run_certificate_script("certify", node.api, node.home / "wallet.jwe", "students", "S1", sources=sources)
    pathlib.Path("certificate.json").write_text(json.dumps(made))
    wait_until_idle([node])
    node.cli("site", "site", "--no-record")
    pathlib.Path("site/index.html").unlink()  # it is large, and no later release reads it
    return run_certificate_script("show", ".", sources=sources)


sources = pathlib.Path(sys.argv[2]).resolve()
faculty = begin_recording()
faculty.cli("wallet", "new", "--name", "Registrar", "--bits", 3072)
faculty.create_network("Faculty of Science", "--interval", 1, *FIRST.registration("teacher,senate,teller"),
                       *SECOND.registration("teacher,senate,teller"), *STUDENT.registration("student"),
                       template="faculty", closed=True)
wait_until_readable(faculty.start("--alone", "--api-rate", 0), "results")
faculty.cli("roles", "Registrar", "--give", "registrar,artist")
enrol(faculty)
for course, student, value, is_released in GRADES:
    grade(faculty, course, student, 1, value, is_released)
submit(faculty, {"action": "allow_resit", "result": '["C2","S1",1]'})
grade(faculty, "C2", "S1", 2, "2.7", True)
faculty.cli("submit", "update_result", "course=C1", "student=S2", "attempt=1", "grade=3.3", "reason=Counted again")
begin_second_term(faculty)
hold_votes(faculty)
hold_confidential_votes(faculty)
mint_token(faculty)
write_wording(faculty)
transcript = issue_transcript(faculty)
faculty.cli("proof", "students/S1", "--disclose", "name", "--out", "student.proof")

facts = record_answers(faculty, COMMANDS, "results") | {"transcript": transcript, "partial": {
    reader.name: {path: request(faculty, path, reader.log_in(faculty)) for path in PARTIAL_READS}
    for reader in (*TEACHERS, STUDENT)}}
faculty.kill(signal.SIGTERM)
pack_register(sys.argv[3], "faculty", facts)
