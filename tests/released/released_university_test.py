"""A network of the retired template `university` gives the same answers, and its transcripts keep their verdicts.
`contract upgrade` corrects its two wrong results."""
import json
import pathlib
import subprocess

from archives import unpack
from harness import FOLDER, JOTCHAIN, Node
from releases.fixtures import Facts, Recorded, make_fixture
from releases.recorded import run_certificate_script
from releases.register import set_clock, start_unchanged, wait_until_readable
from wallets import Wallet, client_of

recorded = make_fixture("university")


def check_transcripts(facts: Facts) -> dict[str, str]:
    """Returns the verdict on the link of each."""
    verdicts = {}
    for student, transcript in facts["transcripts"].items():
        pathlib.Path("certificate.json").write_text(json.dumps(transcript))
        verdicts[student] = run_certificate_script("show", ".")["verdict"]
    return verdicts


def test_the_network_gives_the_same_answers_and_its_site_the_same_verdicts(recorded: Recorded) -> None:
    node, facts = recorded
    verdicts = {"S1": "genuine", "S2": "withdrawn", "S3": "outdated"}
    assert check_transcripts(facts) == verdicts
    start_unchanged(node, facts, "students")
    node.cli("site", "site", "--no-record")
    assert check_transcripts(facts) == verdicts
    node.cli("download", "nft_pictures/N1", "--out", "dawn.png")
    assert pathlib.Path("dawn.png").read_bytes().startswith(b"\x89PNG")


def read_notes(node: Node) -> str:
    command = [JOTCHAIN, "status", "--home", node.home]
    return subprocess.run(command, env=node.env, capture_output=True, text=True, check=False).stderr


def register(node: Node, key: str, code: int = 0) -> str:
    return node.cli("submit", "register_student", f"student.id={key}", "student.name=Eli", "student.department=Law",
                    code=code)


def check_freed_id(node: Node, freed: str, new_id: str, *courses: str) -> None:
    """The id is given to no student until its last enrolment has moved."""
    for course in courses:
        assert "still has enrolments" in register(node, freed, code=1)
        assert "still has enrolments" in node.cli("submit", "change_student_id", f"student={new_id}", f"new_id={freed}",
                                                  code=1)
        node.cli("submit", "move_enrolment", f"course={course}", f"student={freed}", f"new_id={new_id}")
    register(node, freed)
    for table in "enrolments", "grades":
        assert freed not in {row["student"] for row in node.records(table).values()}


def check_votes(node: Node) -> None:
    """Another wallet than the node's votes on the proposal P1, which has one vote."""
    bob = Wallet("bob")
    token = pathlib.Path("bob.token")
    token.write_text(bob.registration_request("bob", node.network))
    node.cli("admit", token)
    other = {"action": "vote_proposal", "proposal": {"id": "P1", "description": "Abolish the fees"}}
    assert "another description" in client_of(node).dry_run(other, wallet=bob.id)["failure"]["message"]
    bob.submit(node, {"action": "vote_proposal", "proposal": {"id": "P1", "description": "Raise the fees"}})
    assert node.records("proposals")["P1"]["votes"] == 2


def upgrade(node: Node) -> None:
    notes = read_notes(node)
    assert notes.count("inherits the enrolments") == notes.count("another motion") == 1, notes
    node.cli("contract", "upgrade")
    assert "contract upgrade" not in read_notes(node)
    assert node.cli("contract", "upgrade") == "There is nothing to upgrade."


def test_after_the_upgrade_no_student_inherits_a_grade(recorded: Recorded) -> None:
    node, facts = recorded
    wait_until_readable(node.start("--alone"), "students")
    upgrade(node)
    check_freed_id(node, "S5", "S6", "C1")
    assert json.loads(node.cli("state", "grades", "C1/S6"))["grade"] == "5.0"
    node.cli("site", "site", "--no-record")
    assert check_transcripts(facts) == {"S1": "genuine", "S2": "withdrawn", "S3": "outdated"}
    node.cli("submit", "change_student_id", "student=S1", "new_id=S7")
    check_freed_id(node, "S1", "S7", "C1", "C2")


def test_after_the_upgrade_a_vote_counts_only_for_its_motion(recorded: Recorded) -> None:
    node, _ = recorded
    upgrade(node.start("--alone"))
    check_votes(node)


def test_the_upgrade_corrects_the_oldest_network(tmp_path: pathlib.Path) -> None:
    files = unpack("eab3a6f", FOLDER / tmp_path.name)
    set_clock(json.loads((files / "facts.json").read_text())["time"] + 60)
    node = Node(f"{tmp_path.name}/home").start("--alone")
    register(node, "X1")
    node.cli("submit", "add_course", "course.id=X", "course.name=Sets", "course.department=Law")
    node.cli("submit", "enrol_student", "course=X", "student=X1")
    node.cli("submit", "issue_grade", "course=X", "student=X1", "grade=5.0")
    node.cli("submit", "vote_proposal", "proposal.id=P1", "proposal.description=Raise the fees")
    upgrade(node)
    node.cli("submit", "change_student_id", "student=X1", "new_id=X2")
    check_freed_id(node, "X1", "X2", "X")
    check_votes(node)
