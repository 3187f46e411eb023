"""A node that has started from a snapshot takes private values before it has validated the history."""
import json
import signal

from harness import TESTS, Node, student, wait_for
from histories import HIDDEN, make_source, wait_for_status

# The source lacks a segment, so the validation of the history cannot end.
source = make_source("source")
newcomer = Node("newcomer")
newcomer.cli("wallet", "import", TESTS / "keys/alice.pem")
newcomer.start("--member", link=source.magnet, mine=False)
source.kill(signal.SIGTERM)
source.cli("wallet", "import", TESTS / "keys/founder.pem")
source.start("--alone", "--vote-without-history", port=source.port)
source.cli("contract", "register", TESTS.parent / "contracts/campus.jot")
for name in "founder", "alice":
    source.cli("roles", name, "--give", "registrar,reads_students")
source.cli("submit", student(1, "Zoë"))
wait_for_status(newcomer, "the newest block", lambda status: status["head"] == source.status()["head"])

answer = json.loads(newcomer.cli("submit", student(2, "Yan"), "--json"))
wait_for("the copy", lambda: newcomer.get(f"/v1/transactions/{answer['id']}")["private"] == "saved")
assert "history" in newcomer.status()
wait_for("the name", lambda: source.status()["private"]["values"] == 2 and source.status()["private"]["is_current"])
assert json.loads(source.cli("state", "students", "S002"))["name"] == "Yan"

source.kill(signal.SIGTERM)
(source.home / "hidden").rename(source.home / HIDDEN)
source.start("--alone", port=source.port)
wait_for_status(newcomer, "the history and both names", lambda status: "history" not in status
                and status["private"]["values"] == 2 and status["private"]["is_current"])
assert json.loads(newcomer.cli("state", "students", "S002"))["name"] == "Yan"
