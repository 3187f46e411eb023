"""`jotchain dev` registers a contract whenever its file is saved.  A contract that does not compile or fails
its tests changes nothing.  At the end, the command deletes its files."""
import atexit
import contextlib
import json
import os
import pathlib
import re
import signal
import subprocess
import time

from harness import (ENV, FOLDER, JOTCHAIN, TESTS, Node, fetch, is_running, jotchain, read_events,
                     wait_for)

TEMPORARY = FOLDER / "temporary"  # where `dev` creates its data directories
TEMPORARY.mkdir()
TUTORIAL = (TESTS.parent / "docs/REGISTERS.md").read_text().partition("\n## Writing actions\n")[2]
LIBRARY = re.search(r"^```jot\n(.*?)^```$", TUTORIAL, re.M | re.S)[1].replace("contract library ", "")
FILE = FOLDER / "library.jot"


class Dev:
    def __init__(self, *arguments):
        self.log = open(FOLDER / f"dev_{time.monotonic_ns()}.log", "w")
        self.events_read = 0
        self.process = subprocess.Popen([JOTCHAIN, "dev", "--json", *map(str, arguments)],
                                        env={**ENV, "TMPDIR": str(TEMPORARY)}, cwd=FOLDER,
                                        stdout=self.log, stderr=self.log)
        atexit.register(self.process.kill)  # its node ends with it

    def output(self):
        return pathlib.Path(self.log.name).read_text()

    def event(self, *names):
        """Waits for the next event with one of these names, and skips the others."""
        def look():
            has_ended = self.process.poll() is not None  # checked first, so that no last event is missed
            for event in read_events(self.log.name)[self.events_read:]:
                self.events_read += 1
                if event["event"] in names:
                    return event
            assert not has_ended, self.output()
            return None
        return wait_for(f"{names} in\n{self.output()}", look, 60)

    def ready(self):
        self.facts = self.event("ready")
        self.api, self.home = self.facts["api"], pathlib.Path(self.facts["home"])
        self.nodes = [int(p) for p in pathlib.Path(
            f"/proc/{self.process.pid}/task/{self.process.pid}/children").read_text().split()]
        assert len(self.nodes) == 1, self.nodes
        return self

    def get(self, path):
        status, body = fetch(self.api + path)
        assert status == 200, (path, status, body)
        return json.loads(body)

    def cli(self, *arguments, code=0):
        """Runs a command after the `export` line that `dev` has printed."""
        env = {**ENV, "JOTCHAIN_HOME": str(self.home),
               "JOTCHAIN_PASSPHRASE": self.facts["passphrase"]}
        result = subprocess.run([JOTCHAIN, *arguments], env=env, capture_output=True, text=True,
                                timeout=60, stdin=subprocess.DEVNULL)
        assert result.returncode == code, f"{arguments}\n{result.stdout}{result.stderr}"
        return result.stdout + result.stderr

    def act(self, who, action, code=0, **arguments):
        return self.cli("submit", "--wallet", who, json.dumps({"action": action, **arguments}),
                        code=code)

    def end(self, number=signal.SIGINT):
        self.process.send_signal(number)
        assert self.process.wait(30) == 0, self.output()


def sockets(pid):
    """Local addresses of the listening TCP sockets and the UDP sockets, in the format of /proc."""
    inodes = set()
    for file in pathlib.Path(f"/proc/{pid}/fd").iterdir():
        with contextlib.suppress(FileNotFoundError):  # the node has closed this file in the meantime
            if found := re.fullmatch(r"socket:\[(\d+)\]", os.readlink(file)):
                inodes.add(found[1])
    local = set()
    for table in ("tcp", "tcp6", "udp", "udp6"):
        path = pathlib.Path(f"/proc/{pid}/net/{table}")
        for row in path.read_text().splitlines()[1:] if path.exists() else []:
            field = row.split()
            if field[9] in inodes and (table.startswith("udp") or field[3] == "0A"):
                local.add(field[1].rpartition(":")[0])
    return local


def edit_contract(*changes):
    """Replaces each (old, new) text in the contract, and saves the file."""
    text = FILE.read_text()
    for old, new in changes:
        assert text.count(old) == 1, old
        text = text.replace(old, new)
    FILE.write_text(text)


# Wrong options are errors, and the command has created nothing.
FILE.write_text(LIBRARY)
for wrong, words in [(["missing.jot"], "cannot be read"),
                     (["--wallet", "admin"], "name admin. This wallet always exists"),
                     (["--wallet", "../x"], "NAME=ROLE"), (["--wallet", "x=A"], "NAME=ROLE"),
                     (["--wallet", "x", "--wallet", "x"], "two wallets"),
                     (["--wallet", "x=admin"], "only the wallet admin can have the role admin"),
                     (["--home", FOLDER], "is not empty")]:
    assert words in jotchain("dev", *wrong, code=2), wrong
assert not list(TEMPORARY.iterdir())

# Control-C during the start.
dev = Dev(FILE)
wait_for("a data directory", lambda: list(TEMPORARY.iterdir()))
dev.end()
assert not list(TEMPORARY.iterdir()), dev.output()

# The actions of the contracts are registered, and wallets can call them.
subprocess.run([JOTCHAIN, "contract", "new", "notes"], cwd=FOLDER, env=ENV, check=True,
               stdout=subprocess.DEVNULL)
dev = Dev(FILE, "notes.jot", "--wallet", "lena=librarian", "--wallet", "bob", "--wallet",
          "carl=clerk,reader").ready()
assert [(w["name"], w["roles"]) for w in dev.facts["wallets"]] == [
    ("admin", ["admin", "miner", "witness"]),
    ("lena", ["librarian"]), ("bob", []),
    ("carl", ["clerk", "reader"])], dev.facts
ids = {w["name"]: w["id"] for w in dev.facts["wallets"]}
assert all(pathlib.Path(w["file"]).is_file() for w in dev.facts["wallets"])
assert dev.home.parent == TEMPORARY and dev.home.stat().st_mode & 0o777 == 0o700
assert sockets(dev.nodes[0]) == {"0100007F"}, sockets(dev.nodes[0])
first = [dev.event("registered") for _ in range(3)]
assert [(e["name"], e["version"]) for e in first] == [
    ("add_book", 1), ("lend_book", 1), ("return_book", 1)], first
hint = dev.event("try")["text"]
assert hint.startswith("Try: jotchain submit --wallet lena '{\"action\":\"add_book\""), hint
assert dev.event("registered")["name"] == "notes"
for name, who in ids.items():
    assert dev.cli("wallet", "show", "--wallet", name).startswith(f"id {who}\n"), name

output = dev.act("lena", "add_book", book={"id": "B1", "title": "Faust"})
assert "Added book" in output, output
assert "add_book: admin or librarian" in dev.act("bob", "add_book", 1,
                                                 book={"id": "B2", "title": "Faust II"})
assert "eve.jwe. Create one with" in dev.act("eve", "lend_book", 2, id="B1")
dev.act("bob", "lend_book", id="B1")
assert dev.get("/v1/state/books/B1")["reader"] == ids["bob"]
assert "this book is lent (lend_book version 1" in dev.act("carl", "lend_book", 1, id="B1")

# After a change, only the changed action gets a new version.
FILE.write_text(FILE.read_text().replace("this book is lent", "somebody reads this book"))
event = dev.event("registered", "unchanged")
assert (event["event"], event["name"], event["version"]) == ("registered", "lend_book", 2), event
functions = dev.get("/v1/state/functions")
assert [functions[n]["version"] for n in ("add_book", "lend_book", "return_book", "notes")] == [
    1, 2, 1, 1], functions
refused = dev.act("carl", "lend_book", 1, id="B1")
assert "somebody reads this book (lend_book version 2" in refused, refused
# The source in the token has version 2, so anyone can compile it to the registered program.
assert "version 2;" in dev.get("/v1/functions/lend_book")["source"]
assert "lend_book version 2" in dev.cli("contract", "verify", "lend_book")

# An error in the source is shown with its position, and the old version remains.
edit_contract(("require(exists(books[id])", "require(exist(books[id])"))
event = dev.event("refused", "registered")
line = FILE.read_text()[:FILE.read_text().index("exist(books")].count("\n") + 1
assert event["event"] == "refused", event
assert f"library.jot:{line}:13: error: unknown function `exist`" in event["text"], event
assert "\n" + " " * 14 + "^" in event["text"], event
assert "somebody reads this book" in dev.act("carl", "lend_book", 1, id="B1")
edit_contract(("require(exist(books[id])", "require(exists(books[id])"))
assert dev.event("refused", "registered", "unchanged")["event"] == "unchanged"

# A contract that fails its tests is not registered, although it compiles.
RIGHT, WRONG = 'expect books["B1"] == { id: "B1", title: "Faust" };', 'expect !exists(books["B1"]);'
edit_contract(('emit("Returned book", { id });', 'emit("Gave back", { id });'), (RIGHT, WRONG))
event = dev.event("tests_failed", "registered", "unchanged")
assert event["event"] == "tests_failed", event
assert "FAILED  a book has one reader at a time" in event["text"], event
assert dev.get("/v1/state/functions")["return_book"]["version"] == 1
edit_contract((WRONG, RIGHT))
event = dev.event("tests_failed", "registered", "unchanged")
assert (event["event"], event["name"], event["version"]) == ("registered", "return_book", 2), event
assert "Gave back" in dev.act("bob", "return_book", id="B1")

# A new action, a version from the author, and a file that the editor replaces.
other = FOLDER / "other.jot"
other.write_text(FILE.read_text().replace("version 1;", "version 7;")
                 + "action burn(id: string(1..20)) by admin { delete books[id]; }\n")
os.replace(other, FILE)
event = dev.event("registered")
assert (event["name"], event["version"]) == ("burn", 7), event
dev.act("admin", "burn", id="B1")
assert fetch(dev.api + "/v1/state/books/B1")[0] == 404

# A `contract` gets a new version as a whole.
NOTES = FOLDER / "notes.jot"
NOTES.write_text(NOTES.read_text() + "action clear(id: string(1..32)) { delete notes_items[id]; }\n")
assert [(e["name"], e["version"]) for e in (dev.event("registered"), dev.event("registered"))] == [
    ("notes", 2), ("clear", 2)]
assert "The contract notes version 2 matches its source" in dev.cli("contract", "verify", "notes")
NOTES.write_text(NOTES.read_text().partition("action clear")[0])
assert dev.event("registered")["version"] == 3 and "retired" in dev.get("/v1/state/functions/clear")

# The wallet of the node gets the role to read a new collection with private values.
FILE.write_text(FILE.read_text() + """collection phones: { number: private string; };
action set_phone(number: private string(1..20)) { phones["desk"] = { number }; }
""")
assert "reads_phones" in dev.event("roles", "refused")["text"], dev.output()
dev.event("registered")
dev.act("bob", "set_phone", number="555 0100")
assert json.loads(dev.cli("state", "phones", "desk")) == {"number": "555 0100"}

# Control-C stops the node and deletes the files.  The difficulty has not increased.
assert dev.get("/v1/status")["difficulty"] == 256, dev.get("/v1/status")
# After many blocks in a row, a leader's time can be ahead by kLeaderAheadSeconds + 1, but no more.
assert dev.get("/v1/status")["head_age"] >= -4, dev.get("/v1/status")
dev.end()
assert json.loads(dev.output().splitlines()[-1])["event"] == "stopped"
assert not list(TEMPORARY.iterdir()) and not is_running(dev.nodes[0])

# A data directory from --home remains, and `jotchain node` can use it.  If the node dies, `dev` ends;
# with --keep, its files remain.
dev = Dev("notes.jot", "--home", FOLDER / "kept").ready()
assert [w["name"] for w in dev.facts["wallets"]] == ["admin", "alice", "bob"], dev.facts
assert dev.facts["wallets"][1]["roles"] == [], dev.facts
dev.event("registered")
dev.end(signal.SIGTERM)
node = Node("kept").start("--alone", "--passphrase-file", FOLDER / "kept" / "passphrase")
dev.act("bob", "notes", item={"id": "1", "text": "still here"})
assert node.get("/v1/state/notes_items/1")["owner"] == dev.facts["wallets"][2]["id"]
node.kill(signal.SIGTERM)
dev = Dev("notes.jot", "--keep").ready()
dev.event("registered")
os.kill(dev.nodes[0], signal.SIGKILL)
assert dev.process.wait(30) == 3 and "The node has ended: signal 9, Killed." in dev.output(), dev.output()
assert list(TEMPORARY.iterdir()) == [dev.home]

# The message is the same if the node dies while `dev` waits for its answer.
dev = Dev("notes.jot").ready()
dev.event("registered")
os.kill(dev.nodes[0], signal.SIGSTOP)
with open(FOLDER / "notes.jot", "a") as contract:
    contract.write("\n")
dev.event("tests_passed")
os.kill(dev.nodes[0], signal.SIGKILL)
assert dev.process.wait(30) == 3 and "The node has ended: signal 9, Killed." in dev.output(), dev.output()
