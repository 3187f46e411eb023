"""The commands that change the protocol version name the miners that may not follow, and ask.  A plan of version 2
shows its time."""
import json
import re
import subprocess

from harness import ENV, JOTCHAIN, Node, wait_for

SWITCH = "network", "params", "--protocol-version", "2", "--after", "1000"
UNSEEN = "cannot see which program they run: second."
founder, second, modern = Node("founder"), Node("second"), Node("modern")
founder.create_network("test", "--interval", 1, "--miner-spacing", 2, *second.new_wallet("admin,miner"), protocol=1)
founder.start("--alone", "--api-rate", 0)


def run(owner, *arguments, answer="", node=founder):
    """Runs a command with the wallet of `owner`."""
    result = subprocess.run([JOTCHAIN, *arguments, "--home", owner.home, "--node", node.api], env=ENV, input=answer,
                            capture_output=True, text=True, timeout=300, check=False)
    return result.returncode, result.stdout + result.stderr


for answer, expected in ("", 2), ("n\n", 1):
    code, output = run(founder, *SWITCH, answer=answer)
    assert code == expected and UNSEEN in output and "nothing was submitted" in output, output
assert founder.get("/v1/state/changes") == {} and founder.status()["pending"] == 0

code, output = run(founder, *SWITCH, answer="y\n")
assert code == 0, output
for text in UNSEEN, "miner_spacing above 1 excludes follow-up blocks", "checkpoint_interval stays 4", "Proposed.":
    assert output.count(text) == 1, (text, output)
change, = founder.get("/v1/state/changes")
code, output = run(second, "approve", change)
assert code == 2 and output.count(UNSEEN) == 1 and "--yes" in output, output

# When the node sees that all of them are ready, the command does not ask.
second.start("--member", link=founder.magnet, mine=False)
wait_for("the program of the second miner", lambda: UNSEEN not in json.dumps(founder.get("/v1/attention")))
code, output = run(second, "approve", change)
assert code == 0 and re.search(r"New parameters of the network apply from block \d+ on\.", output), output
second.kill()
assert run(founder, *SWITCH, "--yes")[0] == 0
code, output = run(founder, "network", "params", "--protocol-version", "1")
assert code == 0 and "Cancel the planned switch to protocol version 2." in output, output
founder.kill()

modern.with_wallet_of(founder).create_network(founder="founder").start("--alone")
START = r"from \d{4}-\d\d-\d\dT[\d:]{8}Z on, but not before block \d+"
modern.cli("network", "params", "--set", "interval_seconds=3", "--after", 1000)
output = modern.cli("network", "params", "--set", "interval_seconds=4", "--after", 1000)
assert re.search(f"Another change is planned {START}", output), output
assert re.search(rf"^interval_seconds +2 \({START}: 4\)$", modern.cli("network", "params"), re.M)
assert "cannot go back" in modern.cli("network", "params", "--protocol-version", 1, code=1)
output = run(modern, "status", node=modern)[1]
assert re.search(r"^protocol +version 4\nleader +founder \(", output, re.M), output
