"""A network with the contracts of eab3a6f is told to upgrade them, and two admins do it.  Its keys stay valid, and no
two pairs of a course and a student share a key afterwards."""
import json
import subprocess

from harness import ENV, FOLDER, JOTCHAIN, TESTS, Node, claims_of, wait_for
from oldcontracts import add_pairs, call, start_old_network
from wallets import Wallet, client_of

FIRST, SECOND = ("MATH", "2026/17"), ("MATH/2026", "17")
HELD, STRAY = ("LAW/1", "2"), ("LAW", "1/2")  # version 1 has given the key of the first to a grade of the second
founder, other = Wallet("founder"), Wallet("alice")
node = Node("office")
node.cli("wallet", "import", TESTS / "keys/founder.pem")
start_old_network(node)


def apply(*actions):
    answer = founder.submit(node, *actions)
    assert node.get(f"/v1/transactions/{answer['id']}")["receipt"]["status"] == 0


def refuse(action):
    return client_of(node).dry_run(action, wallet=founder.id)["failure"]["message"]


def read_grades():
    return {key: (one["course"], one["student"], one["grade"])
            for key, one in json.loads(node.cli("state", "grades")).items()}


def read_notes():
    command = [JOTCHAIN, "status", "--home", node.home]
    return subprocess.run(command, env=ENV, capture_output=True, text=True, check=False).stderr


apply(*add_pairs(FIRST, SECOND, HELD, STRAY), call("enrol_student", FIRST), call("issue_grade", FIRST, grade="A"),
      call("enrol_student", HELD), call("issue_grade", STRAY, grade="C"),
      {"action": "set_certificate_site", "url": "https://example.edu", "name": "Example"})
assert "already enrolled" in refuse(call("enrol_student", SECOND))
assert "note: This network has version 1" in read_notes()
assert "`jotchain contract upgrade`" in node.get("/v1/network")["contract_notices"][0]
assert "contract" not in str(node.status()["advice"]), "the node itself works"

# What admins have replaced or retired stays so.
own = claims_of(node.get("/v1/functions/add_course")["token"]) | {"version": 2, "roles": ["admin"]}
apply({"action": "register_function", "token": founder.sign_token("function+jwt", own)},
      {"action": "retire_function", "name": "update_course"},
      {"action": "register_wallet", "roles": [], "token": other.registration_request("alice", node.network)})

# A wallet without a role learns what it needs.
node.cli("wallet", "import", other.file, "--wallet", "alice")
assert "pass --wallet NAME" in node.cli("contract", "upgrade", "--wallet", "alice", code=1)
refusal = node.cli("site", FOLDER / "site", "--wallet", "alice", code=1)
assert 'run `jotchain contract upgrade`, and then give the role publisher to the wallet "alice"' in refusal, refusal

# The proposals fit into the limit for open changes, and a second run repeats none.
apply({"action": "set_roles", "wallet": other.id, "give": ["admin"], "take": []})
assert "Proposed." in node.cli("contract", "upgrade")
assert "waits for other admins" in node.cli("contract", "upgrade")
for change in node.get("/v1/attention")["changes"]:
    versions = {one["name"]: one["version"] for one in node.get("/v1/functions")["functions"]}
    is_partial = 1 in (versions["enrol_student"], versions["issue_grade"], versions["erase_grade"])
    assert ("has version 1" in read_notes()) == is_partial, versions
    other.submit(node, {"action": "approve_change", "change": change["id"]})

# The fault of `register_student` is named until the enrolments are counted, and that function is replaced.
assert "inherits the enrolments" in read_notes() and not node.records("enrolment_counts")
assert "Proposed." in node.cli("contract", "upgrade")
assert node.records("enrolment_counts") == {FIRST[1]: 1, HELD[1]: 1, STRAY[1]: 1}
last, = node.get("/v1/attention")["changes"]
other.submit(node, {"action": "approve_change", "change": last["id"]})
assert node.cli("contract", "upgrade") == "There is nothing to upgrade."
functions = {one["name"]: one for one in node.get("/v1/functions")["functions"]}
assert {name for name, one in functions.items() if one["version"] == 2} == {"add_course", "record_publication"}
assert {name for name, one in functions.items() if one["version"] == 3} == {
    "cancel_enrolment", "change_student_id", "correct_enrolment_count", "enrol_student", "erase_grade", "issue_grade",
    "move_enrolment", "register_student"}, functions.keys()
assert functions["add_course"]["roles"] == ["admin"] and not {"update_course", "generate_nft"} & set(functions)
assert node.get("/v1/network")["contract_notices"] == [] and "version 1" not in read_notes()

# The second pair can no longer reach the grade of the first, and gets a key of its own.
assert "not enrolled" in refuse(call("issue_grade", SECOND, grade="F"))
assert "no such grade" in refuse(call("erase_grade", SECOND))
assert refuse(call("issue_grade", HELD, grade="B")) == "first erase the grade of 1/2 in LAW"
apply(call("enrol_student", SECOND), call("issue_grade", SECOND, grade="F"),
      call("erase_grade", STRAY), call("issue_grade", HELD, grade="B"))
assert read_grades() == {"MATH/2026/17": (*FIRST, "A"), "LAW/1/2": (*HELD, "B"),
                         "MATH/2026/17/the-first-9-characters-are-the-course": (*SECOND, "F")}

# Enrolments of version 1 can be cancelled and moved.  Private values move with their records.
apply(call("erase_grade", HELD), call("cancel_enrolment", HELD),
      {"action": "change_student_id", "student": FIRST[1], "new_id": "S17"},
      call("move_enrolment", FIRST, new_id="S17"))
wait_for("the counts", lambda: node.records("enrolled") == {"LAW/1": 0, "MATH": 1, "MATH/2026": 1})
assert sorted(read_grades().values()) == [("MATH", "S17", "A"), (*SECOND, "F")]
assert node.records("enrolment_counts") == {"S17": 1, SECOND[1]: 1}
assert json.loads(node.cli("state", "students", "S17"))["name"] == "Name 2026/17"
