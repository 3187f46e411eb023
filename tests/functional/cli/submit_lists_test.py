"""`submit` takes {"actions":[…]}, and a list of such objects as one transaction each."""
import json
import subprocess

from harness import ENV, JOTCHAIN, Node, course, student, wait_for


def write_list(*actions: str) -> str:
    return json.dumps([{"actions": [json.loads(action)]} for action in actions])


def find_courses(node: Node, *numbers: int) -> list[int]:
    courses = json.loads(node.cli("state", "courses"))
    return [number for number in numbers if f"C{number:03}" in courses]


def test_argument_file_and_stdin(node, tmp_path) -> None:
    assert "Registered student" in node.cli("submit", write_list(student(1))[1:-1])
    (tmp_path / "list.json").write_text(write_list(course(1), course(2)), encoding="utf-16")
    assert node.cli("submit", tmp_path / "list.json").count("accepted ") == 2
    subprocess.run([JOTCHAIN, "submit", "-", "--home", node.home], input=write_list(course(3), course(4)), text=True,
                   env=ENV, check=True, capture_output=True, timeout=120)
    assert find_courses(node, 1, 2, 3, 4) == [1, 2, 3, 4]


def test_a_mistake_anywhere_sends_nothing(node) -> None:
    large = {"action": "vote_proposal", "proposal": {"id": "P1", "description": "x" * 1000}}
    for actions in [{"action": "add_curse"}], [{"action": "add_course", "course": {"id": "C011"}}], [large] * 60:
        error = node.cli("submit", json.dumps([*json.loads(write_list(course(10))), {"actions": actions}]), code=1)
        assert "Transaction 2 of 2: " in error and error.endswith("Nothing was submitted."), error
    assert not node.status()["pending"] and not find_courses(node, 10)


def test_a_refusal_says_what_was_applied(node) -> None:
    error = node.cli("submit", write_list(course(20), course(20), course(21)), code=1)
    assert "Transaction 2 of 3: " in error and "exists already" in error, error
    assert error.endswith("Transaction 1 was applied. Transaction 3 was not sent."), error
    assert find_courses(node, 20, 21) == [20]


def test_a_key_sends_only_the_missing_transactions(node) -> None:
    def submit(*numbers: int) -> list[str]:
        lines = node.cli("submit", write_list(*map(course, numbers)), "--idempotency-key", "k", "--json").splitlines()
        return [json.loads(line)["id"] for line in lines]
    begun, completed = submit(30, 31), submit(30, 31, 32)
    assert completed[:2] == begun and len(set(completed)) == 3


def test_a_dry_run_sees_the_earlier_transactions(node) -> None:
    enrol = json.dumps({"action": "enrol_student", "course": "C040", "student": "S040"})
    assert '"C040/S040" would be' in node.cli("submit", write_list(course(40), student(40), enrol), "--dry-run")
    assert not find_courses(node, 40)


def test_the_longest_list_works_without_waiting(node) -> None:
    numbers = range(100, 150)
    assert "the limit is 50" in node.cli("submit", write_list(course(99), *map(course, numbers)), code=2)
    assert node.cli("submit", write_list(*map(course, numbers)), "--no-wait").count("accepted ") == 50
    wait_for("all courses", lambda: find_courses(node, *numbers) == list(numbers))
