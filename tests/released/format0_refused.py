"""Each command recognises a data directory of format 0, changes nothing, and says what to do.  So do those that read
its proofs and blocks."""
import json
import os
import re
import shutil
import subprocess

from archives import unpack
from releases.format0 import OLD
from harness import ENV, FOLDER, JOTCHAIN, Node, jotchain
from homes import hash_home

ADVICE = '"Networks of format 0" in OLDER_NETWORKS.md'
node = Node("old/ordinary")


def check_refused(*command):
    before = hash_home(node)
    output = node.cli(*command, code=1)
    assert "format 0" in output and ADVICE in output and "jotchain-migrate" in output, (command, output)
    assert "delete" not in output and hash_home(node) == before, (command, output)


def read_help_pages(*command):
    """Returns the help of a command and of all commands below it, by their words."""
    pages = {command: jotchain(*command, "--help") if command else jotchain("help", "--all")}
    for heading, text in re.findall(r"^(\S.*):\n((?:  .*\n)+)", pages[command] + "\n", re.MULTILINE):
        if heading not in ("Arguments", "Options", "Example"):
            for name in re.findall(r"^  ([a-z-]+) ", text, re.MULTILINE):
                pages |= read_help_pages(*command, name)
    return pages


def complete(command):
    """Adds a value for each required argument and option."""
    result = subprocess.run([JOTCHAIN, *command, "--home", node.home], env=ENV, capture_output=True, text=True,
                            timeout=120, check=False)
    missing = re.search(r"Missing (argument|option): (\S+)\.", result.stderr)
    return complete((*command, *[missing[2]] * (missing[1] == "option"), "1")) if missing else command


os.chdir(FOLDER)
untouched = hash_home(node)
commands = [command for command, page in read_help_pages().items() if "  --home " in page and command != ("verify",)]
assert {("node",), ("join",), ("backup",), ("wallet", "new"), ("chain", "pin"), ("status",)} <= set(commands)
for command in commands:
    check_refused(*complete(command))
assert ADVICE in jotchain("node", code=1, env=ENV | {"JOTCHAIN_HOME": str(node.home)})
assert hash_home(node) == untouched

for file in "grade.proof", "ordinary/registration_blocks.txt", "ordinary/segments/blocks-000001.txt":
    verdict = json.loads(jotchain("verify", OLD / file, "--json", code=1))
    assert not verdict["verified"] and "jotchain-migrate verify" in verdict["reason"], verdict
assert "is a proof of format 0" in jotchain("proof", "renew", OLD / "grade.proof", "--pin", "4." + "0" * 64, code=1)

# `verify` needs the directory only to learn which network the user trusts.
newer = unpack("eab3a6f", FOLDER / "newer")
check_refused("verify", newer / "student.proof")
node.cli("verify", newer / "student.proof", "--network", json.loads((newer / "facts.json").read_text())["network"])

# Release eab3a6f wrote format_version into such a directory, and advised to delete the genesis file.
(node.home / "format_version").write_text("1\n")
check_refused("node")
(node.home / "registration_blocks.txt").unlink()
check_refused("node")
shutil.rmtree(node.home / "segments")
check_refused("node")
