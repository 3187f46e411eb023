"""Runs nodes on the files that a release has written, and compares their answers with the recorded ones."""
import json
import os
import pathlib
import subprocess
import time

from archives import CERTIFICATE_SCRIPT, ROOT
from harness import ENV, FOLDER, Node, clock_ahead, fetch
from jotchain.encoding import to_base64url
from keyfiles import find_recovery_code, write_line
from signin import call

WEBHOOK_ADDRESS = ("127.0.54.1", 18054)  # of the recorded webhook; no other test uses it
VOUCHED = "--authority-cert=root.pem", "--require-stamp", "--witness-policy=witnesses.policy", "--require-witnesses"
TEN_YEARS = 10 * 365 * 86_400


def contains(new, old):
    """An answer may gain members."""
    if isinstance(old, dict):
        return isinstance(new, dict) and all(name in new and contains(new[name], old[name]) for name in old)
    if isinstance(old, list):
        return isinstance(new, list) and len(new) == len(old) and all(map(contains, new, old))
    return new == old


def begin_recording():
    """Makes a new folder the working directory, and returns a node whose data directory is `home` in it."""
    (FOLDER / "out").mkdir()
    os.chdir(FOLDER / "out")
    return Node("out/home")


def write_recovery_code(node):
    """Gives the wallet a recovery sheet, and writes its code to the file `recovery_code`."""
    node.cli("wallet", "passwd", "--new-passphrase-file", write_line("same", ENV["JOTCHAIN_PASSPHRASE"]),
             "--recovery-sheet", FOLDER / "sheet")
    pathlib.Path("recovery_code").write_text(find_recovery_code((FOLDER / "sheet").read_text()) + "\n")


def download_backup(node):
    status, file = fetch(node.api + "/v1/backup", b"{}",
                         {"Authorization": f"Bearer {node.api_key()}", "Content-Type": "application/json"})
    receipt = {"bytes": len(file), "end": to_base64url(file[-16:])}
    assert status == call(node, "/v1/backup/receipt", node.api_key(), receipt)[0] == 200
    return file


def run_certificate_script(*arguments, sources=ROOT):
    """Runs certificate.mjs with the library of a checkout, and returns its JSON."""
    return json.loads(subprocess.check_output(
        ["node", CERTIFICATE_SCRIPT, sources / "clients/js/src/node.js", *arguments], env=ENV))


def make_node(folder, facts, later=0):
    node = Node(str(folder.relative_to(FOLDER)))
    node.env = clock_ahead(facts["time"] + 60 + later - int(time.time()))
    return node


def ask(node, command):
    """Returns the answer to a command, or a list if it prints several objects."""
    answers = json.loads("[" + node.cli(*command, "--json").replace("}\n{", "},{") + "]")
    return answers[0] if len(answers) == 1 else answers


def check_answers(node, answers):
    for command, old in answers:
        new = ask(node, command)
        assert contains(new, old), (command, new, old)
