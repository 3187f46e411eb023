"""The second client and the program agree about files of real networks: the data directories of the
demo, a chain with all commands for wallets and parameters, and proofs. They refuse changed files by
the same rules."""
import base64
import json
import re
import subprocess

from harness import (ENV, FOLDER, JOTCHAIN, QUICK_DEMO, TESTS, Node, course, create_network, jotchain,
                     student, use_private_network, wait_for)
from chain import Chain  # in tests/second_client
from compose import Signer
from disclosures import seal_value
from encoding import canonical
from inprocess import run_python
from verify import add_blocks

use_private_network()

CLIENT = TESTS / "second_client/verify.py"


def verify(*files, code=0):
    result = subprocess.run(["/usr/bin/python3", CLIENT, *map(str, files)], capture_output=True,
                            text=True, timeout=120)
    assert result.returncode == code, (files, result.stdout, result.stderr)
    return result.stdout


def result_of(*files):
    """The result of the second client for the last file."""
    return json.loads(verify(*files).splitlines()[-1].split(" ", 1)[1])


def agree(file):
    """Both clients find the same last block and state in a file of blocks."""
    ours = result_of(file)
    theirs = json.loads(jotchain("verify", file, "--json", "--home", file.parent))
    assert ours["head"] == theirs["head"] and ours["height"] + 1 == theirs["blocks"], (file, ours)
    assert ours["state_root"] == theirs["state_root"], (file, ours, theirs)
    return ours


def rule_of(text, case):
    """The rule by which both clients refuse the text, or None if both accept it."""
    changed = FOLDER / "changed.txt"
    changed.write_text(text)
    ours = run_python(CLIENT, changed)
    theirs = subprocess.run([JOTCHAIN, "verify", changed], env=ENV, capture_output=True, text=True)
    assert theirs.returncode == 1 and ours.returncode <= 1, (case, ours, theirs)  # no trust file
    rules = [re.search(r"rule (\d\.\d\d)", client.stdout) for client in (ours, theirs)]
    rules = [found_rule and found_rule[1] for found_rule in rules]
    is_valid = ours.returncode == 0
    assert rules[0] == rules[1] and is_valid == (rules[0] is None), (case, ours, theirs)
    return rules[0]


def decoded(token):
    text = token.split(".")[1]
    return base64.urlsafe_b64decode(text + "=" * (-len(text) % 4)).decode()


def with_payload(token, payload):
    head, _, tail = token.split(".")
    text = base64.urlsafe_b64encode(payload.encode()).rstrip(b"=").decode()
    return ".".join((head, text, tail))


def stored_blocks(home):
    """The files that together contain all blocks of a node."""
    return home / "registration_blocks.txt", *sorted(home.glob("segments/blocks-*.txt")), home / "blocks.log"


assert verify(code=2) == "" and verify(FOLDER / "none.txt", code=2) == ""

# All files of blocks in the data directories of the demo.
jotchain(*QUICK_DEMO, "--json", "--folder", FOLDER / "demo", timeout=600)
directories = sorted((FOLDER / "demo").glob("peer*"))
assert len(directories) == 4, directories
for directory in directories:
    for file in directory.glob("*blocks.txt"):
        agree(file)
    assert result_of(*stored_blocks(directory))["height"] >= 9
text = (directories[0] / "blocks.txt").read_text()
lines = text.splitlines(keepends=True)
at = max(i for i, line in enumerate(lines) if '"nonce"' in decoded(line) and i < len(lines) - 1)
rules = set()
for name in ("height", "prev_hash", "iat", "difficulty", "work", "count", "root", "receipts_root",
             "state_root", "ledger_root", "history_root", "nonce"):
    payload = decoded(lines[at])
    place = re.search(f'"{name}":"?', payload).end()
    for octet in {"1": "2"}.get(payload[place], "1"), "\x01", "é":
        changed = with_payload(lines[at], payload[:place] + octet + payload[place + 1:])
        rules.add(rule_of(text.replace(lines[at], changed), name))
for place in range(0, len(lines[at + 1]), 83):
    octet = "A" if lines[at + 1][place] != "A" else "B"
    changed = lines[at + 1][:place] + octet + lines[at + 1][place + 1:]
    rules.add(rule_of(text.replace(lines[at + 1], changed), place))
rules.add(rule_of(text.replace(lines[at + 1], ""), "an entry is missing"))
rules.add(rule_of(text[:-1], "the last newline is missing"))
assert {"1.04", "3.02", "3.05", "3.06", "3.07", "3.08", "3.14", "3.22"} <= rules, rules

# Another network, with all commands for wallets and parameters, a contract and segments.
node, member = create_network("second", 2, "--segment-blocks", "3", "--interval", "1")
node.start("--alone")
member.start("--member", link=node.magnet, mine=False)
page = (TESTS.parent / "docs/REGISTERS.md").read_text().partition("\n## Writing actions\n")[2]
library = FOLDER / "library.jot"
library.write_text(re.search(r"```jot\n(.*?)```", page, re.S)[1])
node.cli("contract", "register", library)
book = {"action": "add_book", "book": {"id": "B1", "title": "Faust \U0001f4d6"}}
node.cli("submit", json.dumps(book))
member.cli("submit", '{"action":"lend_book","id":"B1"}')
member.cli("submit", '{"action":"return_book","id":"B1"}')
actions = [{"action": "add_course", "course": {"id": "C1", "name": "Ledgers", "department": "CS"}},
           json.loads(student(1)), {"action": "enrol_student", "course": "C1", "student": "S001"},
           {"action": "issue_grade", "course": "C1", "student": "S001", "grade": "A"}]
member.cli("submit", json.dumps(actions))
nft = {"id": "N1", "name": "Rare", "metadata": {"artist": "A", "creation_date": "now",
                                                "description": "\"\t"}}
node.cli("submit", json.dumps([{"action": "generate_nft", "nft": nft}, {
    "action": "vote_proposal", "proposal": {"id": "P1", "description": "d"}}]))
member_id = json.loads(member.cli("wallet", "show", "--json"))["id"]
node.cli("submit", json.dumps({"action": "transfer_nft", "id": "N1", "to": member_id}))
member.cli("submit", '{"action":"close_proposal","id":"P1"}')
node.cli("roles", member_id, "registrar", "witness")
other = Node("other")
other.cli("wallet", "new")
member.cli("wallet", "set-key", other.home / "wallet.jwe")
node.cli("network", "params", "--after", "400", "--set", "interval_seconds=2")
node.cli("submit", '{"action":"retire_function","name":"close_proposal"}')
sent = json.loads(node.cli("submit", student(2), "--json"))
node.cli("revoke", member_id)
wait_for("the last student to be final",
         lambda: node.get("/v1/state/finality/now")["final"] >= sent["height"], 120)
pin = json.loads(node.cli("network", "pin", "--json"))["pin"]
proofs = {name: node.cli("proof", *arguments) for name, arguments in {
    "record": ("students/S002",), "several": ("students/S999", f"wallets/{member_id}", "nfts/N1"),
    "earlier": ("students/S002", "--at", sent["height"]),
    "pinned": ("students/S999", "--at", "3", "--pin", f"{pin['height']}.{pin['id']}"),
    "receipt": ("--transaction", sent["id"])}.items()}
disclosed = node.cli("proof", "students/S002", "--disclose", "name")
numbers = iter(range(2, 100_000))  # a segment also needs its time, and ends only with a block
wait_for("three segments", lambda: (node.home / "segments/blocks-000002.txt").exists()
         or not node.cli("submit", course(next(numbers))))
height = node.status()["height"]
node.cli("block", "export", "0", str(height))
node.kill()
member.kill()
segments = sorted((node.home / "segments").glob("blocks-*.txt"))
ours = agree(node.home / "blocks.txt")
assert ours["height"] == height and ours["final"] >= sent["height"], ours
chain = Chain()
for count, segment in enumerate(segments, 1):  # both clients end each segment with the same block
    add_blocks(chain, segment.read_text(), None)
    assert (chain.last.segments.number, chain.last.segments.first) == (count, chain.last.height + 1), segment
assert len(segments) > 2 and result_of(*segments)["head"] == chain.last.id, segments
log = result_of(*stored_blocks(node.home))
assert log["height"] >= height, log

# Both clients accept the proofs, and refuse changed ones by the same rule.
signer = Signer.read(TESTS / "keys/alice.pem")
proof = FOLDER / "a.proof"
for name, token in proofs.items():
    proof.write_text(token + "\n")
    result = result_of(proof)
    known = ("--pin", result["start"]) if name == "pinned" else ("--network", node.network)
    theirs = json.loads(jotchain("verify", proof, "--json", *known))
    assert result["start"] == theirs["start"], (result, theirs)
    assert result.get("receipt") == theirs.get("receipt"), (result, theirs)
    records = sorted(result.get("records", []), key=lambda record: (record["collection"], record["key"]))
    assert records == theirs.get("records", []), (result, theirs)
    payload, rules = canonical(json.loads(decoded(token)) | {"iss": signer.kid, "jwk": signer.jwk}), []
    for word in ("network", "block", "finality", "voters", "key", "collection", "value", "path", "shared", "leaf",
                 "steps", "source", "target", "height", "restarts", "signatures", "keys", "final", "history", "index",
                 "gas", "entry", "entry_path", "iat"):
        if found_at := re.search(f'"{word}":[^0-9A-Za-z]*', payload):
            place = found_at.end()
            octet = "A" if payload[place] != "A" else "B"
            for octet in octet, str((int(payload[place], 36) + 1) % 8):
                changed = payload[:place] + octet + payload[place + 1:]
                rules.append(rule_of(signer.sign("proof+jwt", changed.encode()), (name, word)))
    assert "2.13" in rules, (name, rules)

# Both clients open a disclosure, and refuse one that is incomplete, repeated or of another value.
proof.write_text(disclosed + "\n")
records = result_of(proof)["records"]
assert records[0]["value"]["name"] == "John Doe", records
assert records == json.loads(jotchain("verify", proof, "--json", "--network", node.network))["records"]
token, disclosure, _ = disclosed.split("~")
forged = []
seal_value("Jane Doe", forged)
for text in disclosed[:-1], f"{disclosed}{disclosure}~", f"{token}~{forged[0]}~":
    proof.write_text(text)
    assert "rule 2.14" in verify(proof, code=1), text
    assert "rule 2.14" in jotchain("verify", proof, "--network", node.network, code=1), text
