"""A node that has started from a snapshot takes private values before it has validated the history."""
import json
import signal

from harness import Node, course, create_network, student, wait_for
from histories import events_named, wait_for_status

newcomer = Node("newcomer")
founder, = create_network("snapshot", 1, "--interval", 1, "--segment-blocks", 4,
                          *newcomer.new_wallet("registrar,reads_students"))
OPTIONS = ("--alone", "--base-changes", 1)
founder.start(*OPTIONS)
founder.cli("submit", student(1, "Zoë"))
for number in range(100):
    founder.cli("submit", "--final", course(number))
    if any(event["height"] > 8 for event in events_named(founder, "snapshot_shared")):
        break

# The source lacks a segment, so the validation of the history cannot end.
founder.kill(signal.SIGTERM)
(founder.home / "segments/blocks-000001.txt").rename(founder.home / "hidden")
shared = len(events_named(founder, "snapshot_shared"))
founder.start(*OPTIONS, port=founder.port)
wait_for("the snapshot to be offered", lambda: len(events_named(founder, "snapshot_shared")) > shared)
newcomer.start("--member", link=founder.magnet, mine=False)
wait_for_status(newcomer, "the newest block", lambda status: status["head"] == founder.status()["head"])

answer = json.loads(newcomer.cli("submit", student(2, "Yan"), "--json"))
wait_for("the copy", lambda: newcomer.get(f"/v1/transactions/{answer['id']}")["private"] == "saved")
assert "history" in newcomer.status()
wait_for("the name", lambda: "S002" in founder.records("students") and founder.status()["private"]["is_current"])
assert json.loads(founder.cli("state", "students", "S002"))["name"] == "Yan"

founder.kill(signal.SIGTERM)
(founder.home / "hidden").rename(founder.home / "segments/blocks-000001.txt")
founder.start(*OPTIONS, port=founder.port)
wait_for_status(newcomer, "the history and both names", lambda status: "history" not in status
                and status["private"]["values"] == 2 and status["private"]["is_current"])
assert json.loads(newcomer.cli("state", "students", "S002"))["name"] == "Yan"
