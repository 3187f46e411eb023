"""Carries out the chapters of the manual on backups, moves and lost passphrases, for the only witness of a
network.  Each command runs as it is written there, in a terminal."""
# Threat: old-backup, lost-passphrase
import atexit
import json
import os
import pathlib
import pty
import re
import shutil
import subprocess

from harness import ENV, FOLDER, JOTCHAIN, TESTS, Node, course, student, use_private_network, wait_for, wait_for_peers
from keyfiles import decrypt, find_recovery_code

use_private_network()

GUIDE = "".join((TESTS.parent / "docs" / page).read_text() for page in ("STORAGE.md", "KEYS.md"))
PATH = f"{pathlib.Path(JOTCHAIN).resolve().parent}:{os.environ['PATH']}"


def commands_of(chapter):
    text = GUIDE.partition(f"\n## {chapter}\n")[2].partition("\n## ")[0]
    return re.findall(r"```bash\n(.*?)```", text, re.S)


def run(commands, *answers, code=0):
    """Enters each answer after its prompt, and returns the output."""
    pid, terminal = pty.fork()
    if pid == 0:
        os.chdir(FOLDER)
        os.execvpe("bash", ["bash", "-ec", commands], {**ENV, "PATH": PATH})
    output, answers = b"", list(answers)
    try:
        while part := os.read(terminal, 65_536):
            output += part
            if answers and output.endswith(answers[0][0].encode()):
                os.write(terminal, answers.pop(0)[1].encode() + b"\n")
    except OSError:  # the commands have ended
        pass
    assert os.waitstatus_to_exitcode(os.waitpid(pid, 0)[1]) == code and not answers, output.decode()
    os.close(terminal)
    return output.decode()


def check_final(output, after):
    """Checks that the peer has a final block above this one, on the same chain.  Returns it."""
    assert "final after" in output, output
    wait_for("a new final block", lambda: peer.status()["finality"]["final"]["height"] > after["height"])
    assert not any("Two thirds" in advice for advice in peer.status()["advice"]), peer.status()
    return peer.status()["finality"]["final"]


for name in ("office", "new-office"):
    atexit.register(subprocess.run, [JOTCHAIN, "stop", "--home", FOLDER / name], capture_output=True)
office, peer = Node("office"), Node("peer")
office.cli("wallet", "import", TESTS / "keys/founder.pem", "--recovery-sheet", FOLDER / "sheet")
office.create_network("guide", "--interval", 1, *peer.new_wallet("registrar"))
(office.home / "jotchain.toml").write_text("# the settings of the office\n")
office.start()
peer.start("--member", link=office.magnet, mine=False)
wait_for_peers(office, peer)
office.cli("submit", student(1, "Zoë"))

_, backup, check, restore, start, submit = commands_of("Backup and restore")
run(backup)
run(check)
wait_for("the confirmed backup", lambda: "last" in office.status()["backups"])
final = check_final(office.cli("submit", "--final", course(1)), {"height": 0})
office.kill()
shutil.rmtree(office.home)

QUESTION = "can it never start again? (yes/no) "
assert "Nothing was restored" in run(restore, (QUESTION, "no"), code=1) and not office.home.exists()
run(restore, (QUESTION, "yes"))
assert "the settings of the office" in (office.home / "jotchain.toml").read_text()
assert "restored from a backup" in (output := run(start + submit))
final = check_final(output, final)
assert set(peer.records("courses")) == {"C001", "C100"}
wait_for("the name, which only the backup had",
         lambda: json.loads(office.cli("state", "students", "S001"))["name"] == "Zoë")

recover, = commands_of("A lost passphrase")
keys = decrypt(office.home / "private.jwe", ENV["JOTCHAIN_PASSPHRASE"])
NEW = ENV["JOTCHAIN_PASSPHRASE"] = "the new passphrase"
code = find_recovery_code((FOLDER / "sheet").read_text())
output = run(recover, ("Recovery code: ", "1234"), ("Recovery code: ", code),
             ("wallet.jwe: ", NEW), ("Repeat the passphrase: ", NEW))
assert find_recovery_code(output) != code and decrypt(office.home / "private.jwe", NEW) == keys

pack, unpack = commands_of("Moving a node")
final = peer.status()["finality"]["final"]
run(pack)
assert "There is no wallet" in office.cli("node", "--mine", code=2)
check_final(run(unpack), final)
wait_for("the course", lambda: "C101" in peer.records("courses"))
