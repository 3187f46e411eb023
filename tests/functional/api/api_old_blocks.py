"""The API gives the same answers before and after blocks are saved, a base file replaces their states, and the node
restarts.  Where it needs a read model or an old state that it lacks, it says so."""
# Threat: replay
import json

from harness import FOLDER, create_network, fetch, student, wait_for, wait_until_idle
from listeners import Listener

node, admin = create_network("old", 2, "--interval", "1")
OPTIONS = ("--alone", "--base-changes", "1", "--api-rate", "0")
node.start(*OPTIONS)


def submit(action):
    return json.loads(node.cli("submit", action, "--json"))


def ask(path):
    status, body = fetch(node.api + path, headers={"Authorization": f"Bearer {node.api_key()}"})
    return json.loads(body) if status == 200 else json.loads(body)["code"]


def read_answers(paths):
    """Leaves out the members that follow the newest block."""
    wait_for("private values", lambda: node.status()["private"]["is_current"])
    return {path: node.get(path, signed_in=True) | {"final": None, "height": None} for path in paths}


def read_events():
    query = f"blocks=true&collection=students&last_event_id={node.network}.0.0.0"
    return Listener(node, query).read_until("block", height=updated["height"])


def expect(answers):
    for path, answer in read_answers(answers).items():
        assert answer == answers[path], (path, answer, answers[path])
    assert read_events() == events


def restart(*options):
    node.kill()
    node.start(*OPTIONS, *options)


# Only the proposal has the token of a function that two admins have registered.
node.cli("roles", "peer 2", "--give", "admin", "--take", "miner")
source = FOLDER / "marks.jot"
source.write_text("""version 1;
collection marks: string;
action mark(id: string(1..9), text: string(1..12000)) gas 1_000_000 { marks[id] = text; }
action copy(id: string(1..9)) gas 1_000_000 { marks[id] = marks["first"]; }
""")
admin.cli("approve", node.cli("contract", "register", source).split()[-1], "--node", node.api)
open_change = node.cli("roles", "peer 2", "--give", "reads_grades").split()[-1]

added = submit(student(1, "Ada Byron"))
height, transaction = added["height"], f"/v1/transactions/{added['id']}"
always = read_answers([f"/v1/blocks/{height}", f"/v1/blocks/{added['block']}", "/v1/blocks/0", "/v1/functions",
                       f"/v1/blocks?from={height}", "/v1/functions/mark", f"{transaction}?height={height}"])
indexed = read_answers([transaction, f"/v1/records/students?at={height}", f"/v1/private/students?at={height}",
                        f"/v1/private/students/S001?at={height}", f"/v1/records/changes?at={height}"])
assert ask(f"/v1/state/students/S001?at={height}") == ask(f"/v1/state/wallets?at={height}") == "bad_request"
assert always["/v1/functions/mark"]["source"] == source.read_text()
updated = submit(student(1, "Ada Lovelace").replace("register_", "update_"))
indexed |= read_answers(["/v1/private/students/S001/history", "/v1/history/params/now", "/v1/private/students?q=love"])
events = read_events()
wait_until_idle([node])
for answers in (always, indexed):  # Nobody waits for a copy of the replaced name any more.
    for path in answers.keys() & {transaction, f"{transaction}?height={height}"}:
        answers[path]["private"] = "saved"
wait_for("the replaced name to need no copy", lambda: ask(transaction)["private"] == "saved")
always |= read_answers([f"/v1/succession?at={height}", f"/v1/proofs/{added['id']}?height={height}", "/v1/attention"])
indexed |= read_answers([f"/v1/proofs/{added['id']}"])
proof, proven = FOLDER / "old.proof", node.get("/v1/chain")["final"]["height"]
node.cli("proof", "students/S001", "-o", proof)

# A start restores the ids of the entries in the last 4 MiB of receipts.
node.cli("submit", json.dumps({"action": "mark", "id": "first", "text": "x" * 12_000}))
(FOLDER / "copies.csv").write_text("\n".join(["id", *map(str, range(360))]))
node.cli("import", FOLDER / "copies.csv", "--action", "copy", "--yes")
wait_until_idle([node])
wait_for("the saves", lambda: node.status()["storage"]["saved"] == node.get("/v1/chain")["final"]["height"])
wait_for("a new base", lambda: ask(f"/v1/proofs/students/S001?at={proven}") == "state_not_kept")
expect(always | indexed)
restart()
expect(always | indexed)
unknown = "/v1/transactions/" + "0" * 64
assert ask(unknown) == "not_found"

restart("--read-model", "off")
expect(always)
assert [ask(path) for path in (transaction, unknown, f"/v1/proofs/{added['id']}")] == ["not_indexed"] * 3
assert ask(f"/v1/private/students/S001?at={height}") == "state_not_kept"
assert "before you submit its actions again" in node.cli("resubmit", added["id"], code=1)
assert "reads_grades" in node.cli("proposals", open_change)
pin = "{height}.{id}".format(**node.get("/v1/chain")["final"])
node.cli("proof", "renew", proof, "--pin", pin, "-o", FOLDER / "new.proof")
assert node.cli("verify", FOLDER / "new.proof", "--pin", pin).startswith("VERIFIED")

(node.home / "read_model.db").unlink()
restart()
expect(indexed)
