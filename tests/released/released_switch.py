"""The network that eab3a6f has written switches to protocol version 2 under load.  It keeps its records, history and
proofs, and applies each acknowledged write once.  Newcomers start from snapshots of both versions."""
import itertools
import json
import signal
import threading
import time
from concurrent.futures import ThreadPoolExecutor

from archives import ROOT, unpack
from harness import (FOLDER, Node, clock_ahead, jotchain, wait_for, wait_for_peers,
                     wait_until_idle)
from histories import events_named, wait_for_status
from leaders import is_follow_up
from wallets import Key, client_of

files = unpack("eab3a6f", FOLDER / "old")
facts = json.loads((files / "facts.json").read_text())

# The nodes and the writers get the clock of the day on which the files were written, so nothing expires.
real_time, shift = time.time, facts["time"] + 60 - int(time.time())
time.time = lambda: real_time() + shift
CLOCK = clock_ahead(shift)


def make_node(name):
    node = Node(name)
    node.env = CLOCK
    return node


def admit(token, *roles):
    (FOLDER / "token").write_text(token)
    founder.cli("admit", FOLDER / "token", *(f"--role={role}" for role in roles))


def write_steadily(wallet, node):
    client = client_of(node)
    for number in itertools.count():
        key = f"{wallet.name}-{number}"
        client.submit({"action": "write_note", "id": key, "text": f"text of {key}"}, wallet=wallet)
        acknowledged.append(key)
        if stop.wait(0.5):
            return


def newest_snapshot(node):
    return max((event["height"] for event in events_named(node, "snapshot_shared")), default=0)


def join_from_snapshot(name, source):
    """Returns the height of the snapshot, when the newcomer has validated all blocks."""
    node = make_node(name).start(link=source.get("/v1/network")["magnet"], mine=False)
    wait_for("the validation of the history", lambda: node.event("history_validated"))
    wait_for_status(node, "the last block",
                    lambda status: "history" not in status and status["head"] == source.status()["head"])
    assert node.head() == source.head() and node.records("notes") == source.records("notes")
    assert node.get("/v1/blocks/4") == source.get("/v1/blocks/4")
    node.kill()
    return node.event("snapshot")["height"]


# The founder keeps a snapshot of version 1.  The second miner and witness writes new ones all the time.
founder, second = make_node("old/home").start("--alone", "--base-changes", 1), make_node("second")
writers = {Key("alice"): founder, Key("bob"): second}
founder.cli("contract", "register", ROOT / "scripts/bad_days/writes.jot")
founder.cli("roles", "Ada", "--give", "reads_notes")
second.cli("wallet", "new")
admit(second.cli("wallet", "token", "--name", "second", "--network", founder.network),
      "miner", "witness", "reads_notes")
for wallet in writers:
    admit(wallet.registration_request(wallet.name, network=founder.network), "writer")
wait_for("a snapshot", lambda: newest_snapshot(founder))
founder.kill(signal.SIGTERM)
founder.start("--alone", "--api-rate", 0, port=founder.port)
second.start("--api-rate", 0, "--base-changes", 50, link=founder.magnet)
known = founder.status()["height"]  # The second node reopens when it has validated the blocks before its snapshot.
wait_for_status(second, "the whole chain", lambda status: "history" not in status and status["height"] >= known)
wait_for_peers(founder, second)
wait_for("two witnesses", lambda: len(founder.get("/v1/state/finality/now")["voters"]) == 2, 60)

acknowledged, stop = [], threading.Event()
with ThreadPoolExecutor() as threads:
    results = threads.map(write_steadily, writers, writers.values())
    try:
        founder.cli("network", "params", "--protocol-version", 2)
        wait_for("the switch", lambda: time.sleep(1) or "next" not in founder.get("/v1/state/params"), 90)
        after_switch, written = founder.status()["height"], len(acknowledged)
        wait_for("a snapshot of version 2, and further writes",
                 lambda: newest_snapshot(second) > after_switch and len(acknowledged) > written + 10)
    finally:
        stop.set()
        list(results)  # raises the exception that has ended a thread
height = wait_until_idle([founder, second])["height"]
assert written > 10 and founder.get("/v1/network")["protocol_version"] == 2
assert any(is_follow_up(founder, number) for number in range(after_switch, height + 1))

for node in founder, second:
    assert {key: note["count"] for key, note in node.records("notes").items()} == dict.fromkeys(acknowledged, 1)
    wait_for("the private values", lambda node=node: json.loads(node.cli("state", "notes", "--json")) == {
        key: {"count": 1, "text": f"text of {key}"} for key in acknowledged})
    assert not node.status()["finality"]["evidence"] and not node.event("disconnected")
for command, old in facts["answers"]:
    if command[0] in ("state", "history"):
        added = {"actions": [{"name": old["action"]}]} if command[0] == "history" else {}
        new = json.loads(founder.cli(*command, "--json"))
        assert all(one["fate"] == "kept" for one in new.pop("fates", [])), command
        assert new == old | added, command
assert founder.get(f"/v1/blocks/{facts['head']['height']}")["id"] == facts["head"]["head"]
assert "Pending Name" in founder.cli("state", "students", "S002")
founder.cli("proof", "students/S001", "--disclose", "name", "--out", files / "new.proof")
for proof in "student.proof", "new.proof":
    assert "Zoë O'Neill" in jotchain("verify", files / proof, "--network", facts["network"])

second.kill(signal.SIGTERM)
assert not any(is_follow_up(founder, number) for number in range(4, join_from_snapshot("early", founder) + 1))
founder.kill()
shared = len(events_named(second, "snapshot_shared"))
second.start(port=second.port, mine=False)
wait_for("the snapshot to be offered again", lambda: len(events_named(second, "snapshot_shared")) > shared)
assert join_from_snapshot("late", second) > after_switch
