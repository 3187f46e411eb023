"""record.py PROGRAM SOURCES RELEASE: writes the folder RELEASE, to which the tests hold all later commits.

PROGRAM is the program of the release, and SOURCES is a checkout of it."""
import json
import os
import pathlib
import shutil
import signal
import subprocess
import sys
import time

from archives import CERTIFICATE_SCRIPT, HERE, pack
from harness import ENV, FOLDER, Node, course, jotchain, student, wait_until_idle

sources, release = pathlib.Path(sys.argv[2]).resolve(), sys.argv[3]
(HERE / release).mkdir(exist_ok=True)

OUT = FOLDER / "out"
OUT.mkdir()
node = Node("out/home")
node.cli("wallet", "new", "--name", "Ada", "--recovery-sheet", OUT / "recovery_sheet.txt")
node.create_network("released", "--interval", 1, "--segment-blocks", 8)
node.start("--alone")
contracts = [shutil.copy(path, OUT) for path in (HERE / "library.jot", *sources.glob("contracts/*.jot"))]
node.cli("contract", "register", contracts[0])
actions = [json.loads(student(1, "Zoë O'Neill")), json.loads(course(1)),
           {"action": "enrol_student", "course": "C001", "student": "S001"},
           {"action": "issue_grade", "course": "C001", "student": "S001", "grade": "A-"},
           {"action": "set_certificate_site", "url": "https://certificates.example.edu", "name": "Example"},
           {"action": "add_book", "book": {"id": "B1", "title": "Faust", "tags": ["drama"]}}]
transaction = json.loads(node.cli("submit", "--final", "--json", json.dumps(actions)))["id"]
with open(OUT / "certificate.json", "w") as file:
    subprocess.run(["node", CERTIFICATE_SCRIPT, sources / "clients/js/src/node.js", "issue", node.api,
                    node.home / "wallet.jwe"], env=ENV, stdout=file, check=True)
wait_until_idle([node])
node.cli("site", OUT / "site", "--no-record")
(OUT / "site/index.html").unlink()  # it is large, and no later release reads it
node.cli("proof", "students/S001", "--disclose", "name", "--out", OUT / "student.proof")
node.cli("backup", OUT / "backup")
metrics_token = json.loads(node.cli("metrics-token", "create", "scraper", "--json"))["token"]

# These commands give the same answers as long as nobody mines.  The restart drops the votes that are in no block.
node.kill(signal.SIGTERM)
node.start("--member", mine=False, port=node.port)
commands = [("state", "students", "S001"), ("state", "grades"), ("state", "books"), ("history", "students", "S001"),
            ("tx", transaction), ("block", "4"), ("chain",), ("network", "params"), ("wallet", "show"),
            ("wallet", "list"), ("actions", "add_book"), ("verify", "student.proof")]
os.chdir(OUT)
answers = [[command, json.loads(node.cli(*command, "--json"))] for command in commands]
head = node.head()
node.cli("submit", "--no-wait", student(2, "Pending Name"))
node.kill(signal.SIGTERM)

compiled = {pathlib.Path(path).name: json.loads(jotchain("contract", "build", path, "--json")) for path in contracts}
(OUT / "facts.json").write_text(json.dumps({
    "time": int(time.time()), "network": node.network, "head": head, "answers": answers, "compiled": compiled,
    "metrics_token": metrics_token}))
pack(OUT, release)
