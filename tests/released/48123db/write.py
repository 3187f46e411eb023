"""write.py PROGRAM: writes files.tar.xz with the program of release 48123db.

`ordinary` is a data directory with the built-in contracts and library.jot.  `unusual` is the same one later, with
unusual.jot and replaced keys.  NAME.json has the records and wallets that the old node showed."""
import json
import pathlib
import shutil
import signal
import sys

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1]))
import archives
import harness

harness.check_answer = lambda *_: None
harness.ENV["JOTCHAIN_PASSPHRASE"] = "short"  # later releases refuse it for new wallets
HERE, OUT = archives.HERE / "48123db", harness.FOLDER / "out"
ROLES = {"bob": "admin,registrar", "carol": "miner,teacher", "dave": "librarian", "erin": "", "frank": "admin"}
KEYS = {"wallet": "founder", "dave_2": "grace", "erin_2": "alice"} | {name: name for name in ROLES}
node = harness.Node("home")


def submit(*actions, wallet="wallet"):
    node.cli("submit", "--wallet", wallet, json.dumps(actions))


def is_idle():
    status = node.status()
    return not status["finality"]["finishing"] and not status["waiting"]


def save(name):
    harness.wait_for("finality", is_idle)
    shown = {"records": node.get("/v1/state"), "wallets": node.get("/v1/state/wallets"), "network": node.network}
    node.kill(signal.SIGTERM)
    (OUT / f"{name}.json").write_text(json.dumps(shown))
    shutil.copytree(node.home, OUT / name)


OUT.mkdir()
for name, key in KEYS.items():
    node.cli("wallet", "import", harness.TESTS / f"keys/{key}.pem", "--wallet", name)
registrations = []
for name, roles in ROLES.items():
    (token := harness.FOLDER / name).write_text(node.cli("wallet", "token", "--wallet", name, "--name", name))
    registrations += ["--wallet", f"{token}={roles}" if roles else token]
node.cli("network", "create", "--name", "Old Ü", "--founder", "Ada", "--interval", 1, "--difficulty", 256,
         "--segment-blocks", 8, *registrations)
node.start("--alone")
for first in range(0, 256, 64):
    submit(*(json.loads(harness.student(number, f'Zoë "{number}"')) for number in range(first, first + 64)))
submit(json.loads(harness.course(1)), {"action": "enrol_student", "course": "C001", "student": "S001"}, wallet="bob")
submit({"action": "issue_grade", "course": "C001", "student": "S001", "grade": "A-"}, wallet="carol")
artwork = {"id": "N1", "name": "Art", "metadata": {"artist": "E", "creation_date": "2024", "description": "blue"}}
submit({"action": "vote_proposal", "proposal": {"id": "P1", "description": "More"}},
       {"action": "generate_nft", "nft": artwork}, wallet="erin")
node.cli("contract", "register", HERE / "library.jot")
submit({"action": "add_book", "book": {"id": "B1", "title": "Faust", "tags": []}},
       {"action": "add_book", "book": {"id": "B2", "title": "Emma", "tags": ["novel"], "year": 1815}},
       {"action": "lend_book", "id": "B1"}, wallet="dave")
node.cli("revoke", "frank")
harness.wait_for("finality", is_idle)
node.cli("proof", "grades", "C001/S001", "--at", "final", "--out", OUT / "grade.proof")
save("ordinary")

node.start("--alone", port=node.port)
node.cli("contract", "register", HERE / "unusual.jot")
submit({"action": "issue_certificate", "student": "S001"}, {"action": "log_change", "id": "X"},
       {"action": "write_notes", "part": "x" * 5000}, {"action": "retire_function", "name": "close_proposal"})
for name in "dave", "erin":
    node.cli("wallet", "set-key", node.home / f"{name}_2.jwe", "--wallet", name)
harness.wait_for("finality", is_idle)
node.cli("proof", "notes", "number", "--out", OUT / "later.proof")
save("unusual")
archives.pack(OUT, "48123db")
