"""The only witness of a network replaces its key twice.  Blocks continue to become final, because its node votes
with the old key until it has left the list of witnesses."""
import json
import os
import pathlib
import re
import subprocess

from harness import ENV, JOTCHAIN, Node, create_network, student, wait_for

founder, = create_network("keys", 1, "--interval", "1")
founder.start("--alone")
identity = json.loads(founder.cli("wallet", "show", "--json"))["id"]
PATH = f"{pathlib.Path(JOTCHAIN).resolve().parent}:{os.environ['PATH']}"


def new_key(name):
    """Creates a wallet file with another key.  Returns the file and the id of the key."""
    owner = Node(name)
    return owner.home / "wallet.jwe", json.loads(owner.cli("wallet", "new", "--json"))["id"]


def wallet_line():
    return next(line for line in founder.cli("wallet", "list").splitlines() if line.startswith(identity))


def check_that_key_votes(key, seq):
    """Waits until only this key votes, and until a new transaction is final."""
    wait_for("the new key to be the only voter",
             lambda: founder.get("/v1/state/finality/now")["voters"] == [key], 120)
    assert "is in the list of witnesses" in wallet_line() and "old key" not in wallet_line(), wallet_line()
    for file in ("previous.jwe", "previous_votes.json"):
        (founder.home / file).unlink()
    founder.kill()
    founder.start("--alone")
    assert "final after" in founder.cli("submit", "--final", student(seq))
    assert founder.status()["advice"] == [], founder.status()


assert "final after" in founder.cli("submit", "--final", student(1))

# The command prints what the operator must enter.
file, key = new_key("second")
early_file, _ = new_key("early")  # the old key votes only for a few seconds
output = founder.cli("wallet", "set-key", file)
assert "The old key must vote until it has left the list of witnesses" in output, output
assert "has replaced the key that the node uses" in founder.cli("status", code=1)
commands = re.findall(r"^  (.+)$", output, re.M)
assert len(commands) == 5, output
subprocess.run(["bash", "-ec", "\n".join(commands)], env={**ENV, "PATH": PATH}, check=True, timeout=60)
founder.start("--alone")
assert "its old key still votes" in wallet_line(), wallet_line()
assert "that old key still votes" in founder.cli("wallet", "set-key", early_file, code=1)
assert "final after" in founder.cli("submit", "--final", student(2))
check_that_key_votes(key, 3)

# With --install, it does the same itself.
file, key = new_key("third")
output = founder.cli("wallet", "set-key", file, "--install")
assert "is not running. Start it again as before." in output, output
assert founder.process.wait(60) == 0 and not file.exists()
founder.start("--alone")
assert "final after" in founder.cli("submit", "--final", student(4))
check_that_key_votes(key, 5)
