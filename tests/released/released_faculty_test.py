"""The faculty that a release has written gives the same answers, also to teachers and students, who read only some
values.  Its transcript verifies, its wordings are there, and the work goes on.  The node's key has 3,072 bits."""
import json
import pathlib
import subprocess

import pytest

from archives import write_released_source
from harness import ENV, JOTCHAIN, TESTS, Node, jotchain, wait_for, wait_until_idle
from jotchain import RefusedError
from key_limits import list_key_sizes
from laboratories import sign_in
from releases.fixtures import Facts, Recorded, make_fixture
from releases.recorded import ask, contains, run_certificate_script
from releases.register import start_unchanged, wait_until_readable
from signin import Wallet, request

recorded = make_fixture("faculty")
without_terms = make_fixture("faculty", "300bb13")
in_second_term = make_fixture("faculty", "80572ac", "347afac")
FIRST, SECOND, STUDENT = Wallet("alice"), Wallet("heidi"), Wallet("carol")
OPEN_RESULT = '["C3","S1",1]'  # of the student, in a course of the second teacher


def read_grades(node: Node, reader: Wallet) -> dict[str, str]:
    """Returns the grades that this person may read."""
    rows = sign_in(node, reader).records("results", private=True)
    return {row["key"]: grade for row in rows if isinstance(grade := row["value"].get("grade"), str)}


def read_notes(node: Node) -> str:
    command = [JOTCHAIN, "status", "--home", node.home]
    return subprocess.run(command, env=ENV, capture_output=True, text=True, check=False, timeout=120).stderr


def read_credits(node: Node) -> list[str]:
    return node.cli("export", "students", "--columns", "id,credits").splitlines()[1:]


def issue_next_transcript(node: Node, facts: Facts) -> Facts:
    """Returns what the new one shows.  The old one must stay genuine on the updated site."""
    made = run_certificate_script("certify", node.api, node.home / "wallet.jwe", "students", "S1")
    wait_until_idle([node])
    node.cli("site", "site", "--no-record")
    assert contains(run_certificate_script("show", "."), facts["transcript"])
    pathlib.Path("certificate.json").write_text(json.dumps(made))
    shown = run_certificate_script("show", ".")
    assert shown["verdict"] == "genuine", shown
    return shown


def test_everybody_gets_the_same_answers(recorded: Recorded) -> None:
    node, facts = recorded
    start_unchanged(node, facts, "results")
    for name, answers in facts["partial"].items():
        token = Wallet(name).log_in(node)
        for path, old in answers.items():
            assert contains(new := request(node, path, token), old), (name, path, new, old)
    assert read_grades(node, FIRST) == {'["C1","S1",1]': "1.3", '["C1","S2",1]': "3.3"}
    assert read_grades(node, STUDENT) == {'["C1","S1",1]': "1.3", '["C2","S1",1]': "5.0", '["C2","S1",2]': "2.7"}
    assert list_key_sizes(node).items() >= {"Registrar": 3072, SECOND.name: 3072}.items()
    for contract in "faculty", "document_wordings":
        node.cli("contract", "verify", contract)
    node.cli("download", "nfts/N1", "--out", "copy.txt")
    assert pathlib.Path("copy.txt").read_text() == pathlib.Path("poem.txt").read_text()


def test_the_transcript_and_the_proof_verify_without_a_node(recorded: Recorded) -> None:
    facts = recorded[1]
    shown = run_certificate_script("show", ".")
    assert shown["verdict"] == "genuine" and contains(shown, facts["transcript"]), shown
    assert [row["grade"] for row in shown["values"]["results"]] == ["1.3", "5.0", "2.7"]
    assert "Zoë Ünal" in jotchain("verify", "student.proof", "--network", facts["network"])


def test_the_term_goes_on(without_terms: Recorded) -> None:
    node, facts = without_terms
    wait_until_readable(node.start("--alone"), "results")

    # The rights to write and to read pass to the new teacher of a course.
    node.cli("submit", "--final", "update_course", "id=C3", f"teacher={FIRST.id}")
    with pytest.raises(RefusedError, match="only the course's teacher"):
        sign_in(node, SECOND).update("results", OPEN_RESULT, {"state": "final"})
    sign_in(node, FIRST).update("results", OPEN_RESULT, {"state": "final"})
    assert [read_grades(node, one).get(OPEN_RESULT) for one in (FIRST, SECOND, STUDENT)] == ["2.3", None, "2.3"]

    ballot = {"action": "cast_vote", "choice": '["2",2]'}
    with pytest.raises(RefusedError, match="you have voted already"):
        sign_in(node, FIRST).submit_and_follow(ballot)
    sign_in(node, SECOND).submit_and_follow(ballot)
    assert contains(node.records("votes"), {"1": {"state": "accepted"}, "2": {"state": "elected", "winner": "Bo"}})

    node.cli("submit", "--final", "update_document_wording", "id=letter", "name=Overview")
    new, old, _ = (version["value"] for version in ask(node, ("history", "document_wordings", "letter")))
    assert new == old | {"name": "Overview", "revision": 3}

    assert issue_next_transcript(node, facts)["values"]["results"][-1]["grade"] == "2.3"


def test_status_names_the_faults_and_the_next_version_takes_an_emptied_grade_for_none(without_terms: Recorded) -> None:
    node = without_terms[0]
    wait_until_readable(node.start("--alone"), "results")
    teacher = sign_in(node, SECOND)
    teacher.update("results", OPEN_RESULT, {"grade": None})
    grades = read_grades(node, STUDENT)
    assert "Version 1 of the contract faculty has known faults" in read_notes(node)
    assert "network params --protocol-version 4" in node.cli("contract", "register", "faculty", code=1)
    corrected = write_released_source("347afac", "contracts/faculty/protocol_3.jot", pathlib.Path.cwd())
    node.cli("contract", "register", corrected)
    wait_for("the correction", lambda: "known faults" not in read_notes(node))
    with pytest.raises(RefusedError, match="enter the grade before you release it"):
        teacher.update("results", OPEN_RESULT, {"state": "final"})
    node.cli("submit", "--final", "cancel_enrolment", f"result={OPEN_RESULT}")
    assert OPEN_RESULT not in node.records("results") and read_grades(node, STUDENT) == grades


def test_the_upgrade_keeps_the_credits_unless_a_course_has_counted_twice(without_terms: Recorded) -> None:
    node, facts = without_terms
    wait_until_readable(node.start("--alone"), "results")

    node.cli("submit", "--final", "allow_resit", 'result=["C1","S2",1]')
    sign_in(node, FIRST).update("results", '["C1","S2",2]', {"grade": "2.0", "state": "final"})
    assert read_credits(node) == ["S1,11", "S2,12", "S3,5"]
    assert "--protocol-version 4" in node.cli("contract", "upgrade", code=1)
    node.cli("network", "params", "--protocol-version", 4, "--yes")
    wait_for("the switch", lambda: node.get("/v1/network")["protocol_version"] == 4, 240)
    node.cli("contract", "upgrade")
    assert "no newer version" in node.cli("contract", "upgrade")
    wait_until_readable(node, "results")
    assert read_credits(node) == ["S1,11", "S2,6", "S3,5"]
    assert "with Offer" in node.cli("submit", "--final", "update_course", "id=C1", "credits=7", code=1)

    # The open result of the old term stays with its teacher, and a new term changes no credits that were earned.
    node.cli("submit", "--final", "begin_term", "name=Summer")
    node.cli("submit", "--final", "offer_course", "course=C1", "credits=9", f"teacher={SECOND.id}")
    node.cli("submit", "--final", "enrol_student", "course=C1", "student=S3")
    teacher = sign_in(node, SECOND)
    teacher.update("results", OPEN_RESULT, {"state": "final"})
    teacher.update("results", '["C1","S3",1]', {"grade": "1.0", "state": "final"})
    assert read_credits(node) == ["S1,15", "S2,6", "S3,14"]
    assert [row["key"] for row in sign_in(node, FIRST).records("students", private=True)] == ["S1", "S2"]
    node.cli("submit", "--final", TESTS / "contracts/four_calls.json")
    node.cli("contract", "verify", "faculty")

    shown = issue_next_transcript(node, facts)
    assert shown["derived"] == {"credits": 15, "average": "2.10", "weighted_average": "2.03"}, shown


@pytest.mark.parametrize("is_upgraded", [False, True])
def test_the_second_term_goes_on(in_second_term: Recorded, is_upgraded: bool) -> None:
    node, facts = in_second_term
    wait_until_readable(node.start("--alone"), "results")
    if is_upgraded:
        earned = read_credits(node)
        node.cli("contract", "upgrade")
        assert "no newer version" in node.cli("contract", "upgrade")
        assert read_credits(wait_until_readable(node, "results")) == earned
    node.cli("submit", "--final", "cancel_enrolment", 'result=["C4","S2",1]')  # the student who waits gets the seat
    sign_in(node, FIRST).update("results", '["C4","S1",1]', {"grade": "1.0", "state": "final"})
    sign_in(node, SECOND).update("results", OPEN_RESULT, {"state": "final"})
    assert not node.records("waiting_places")
    assert issue_next_transcript(node, facts)["derived"] == {"credits": 24, "average": "1.83",
                                                             "weighted_average": "1.65"}
    node.cli("submit", "--final", "create_degree_award", "student=S3", "degree=Master of Science")
    assert [key[-4:] for key in node.records("degree_awards")] == ["0001", "0002"]
    node.cli("submit", "--final", TESTS / "contracts/four_calls.json")


def test_the_confidential_vote_is_counted_with_the_ballot_of_the_release(in_second_term: Recorded) -> None:
    node = wait_until_readable(in_second_term[0].start("--alone"), "results")
    tellers = [sign_in(node, one) for one in (FIRST, SECOND)]

    def read_choices() -> list[str]:
        rows = tellers[1].records("confidential_ballots", private=True)
        return [choice for row in rows if isinstance(choice := row["value"].get("choice"), str)]

    ballot = {"action": "cast_confidential_vote", "vote": "4", "choice": "C"}
    assert read_choices() == []
    with pytest.raises(RefusedError, match="you have voted already"):
        tellers[0].submit_and_follow(ballot)
    tellers[1].submit_and_follow(ballot)
    assert sorted(read_choices()) == ["A", "C"]
    for teller in tellers:
        teller.submit_and_follow({"action": "sign_count", "vote": "4", "counts": [1, 0, 1], "spoiled": 0})
    assert contains(node.records("votes"), {"3": {"state": "rejected"}, "4": {"state": "accepted"}})
    assert [one["choice"] for one in ask(node, ("state", "confidential_ballots")).values()] == [{"...": "erased"}] * 4
