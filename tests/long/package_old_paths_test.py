"""A node of release 0.5.0 follows a faculty, but opens and lists nothing by a condition that it does not know."""
import json

import pytest
from harness import TESTS, Node, wait_for, wait_for_same_head
from jotchain.errors import ApiError
from laboratories import sign_in
from releases.programs import NEW, unpack_program, using
from wallets import Key


def test_an_old_node_opens_nothing_by_a_path() -> None:
    program, old, student = unpack_program("6761c5f"), Node("old"), Key("alice")
    reader = using(program, old).new_wallet("reads_results,reads_students")
    new = using(NEW, Node("new")).create_network("Faculty", *reader, *student.registration("student"), key="founder",
                                                 template="faculty", protocol=3).start("--alone")
    new.cli("submit", TESTS / "contracts/four_calls.json")
    row = {"course": "C001", "student": "S001"}
    new.cli("submit", "update_student", "id=S001", f"account={student.id}", "reason=Invited")
    new.cli("submit", "--final", json.dumps([
        {"action": "enrol_student", **row},
        {"action": "update_result", "revision": 1, "reason": "Exam",
         "record": row | {"attempt": 1, "grade": "1.7", "state": "final"}}]))
    using(program, old).start("--member", link=new.magnet, mine=False)
    wait_for_same_head([new, old])
    wait_for("the grade", lambda: '"1.7"' in old.cli("state", "results", "--json"))

    at_new, at_old = sign_in(new, student), sign_in(old, student)
    assert "'1.7'" in str(at_new.request("/v1/private/results"))
    assert "John Doe" in str(at_old.request("/v1/private/students"))
    with pytest.raises(ApiError, match="may not read"):
        at_old.request("/v1/private/results")
    for table, view in ("results", "To grade"), ("votes", "To count"), ("votes", "Waits for my vote"):
        assert "records" in at_new.request(f"/v1/records/{table}", {"view": view})
        with pytest.raises(ApiError, match=r"has no member|invalid condition"):
            at_old.request(f"/v1/records/{table}", {"view": view})
