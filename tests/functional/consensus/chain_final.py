"""The votes of witnesses make transactions final.  Two of three witnesses are enough, and a killed witness
continues after its restart.  Nodes accept only chains that contain the block in their magnet link, or the one
that `chain pin` has set."""
import hashlib
import json
import re
import subprocess

from harness import (ENV, FOLDER, JOTCHAIN, UNIVERSITY, Node, student, wait_for, wait_for_same_head,
                     wait_until_idle)

nodes = [Node(f"peer{i + 1}") for i in range(3)]
wallets = []
for node in nodes:
    token = FOLDER / f"{node.name}.token"
    node.id = json.loads(node.cli("wallet", "new", "--json", "--token", token, "--name",
                                  node.name))["id"]
    wallets += ["--wallet", f"{token}=miner,registrar,witness"] if node is not nodes[0] else []
founder, second, third = nodes
listener = Node("listener")
wallets += listener.new_wallet("registrar")
facts = json.loads(founder.cli("network", "create", "--json", *UNIVERSITY, "--name", "final", "--difficulty",
                               "256", "--interval", "1", "--single-admin", *wallets))
assert (facts["witnesses"], facts["offline_tolerated"], facts["malicious_tolerated"]) == (3, 1, 0), facts
founder.start("--alone")
for node in nodes[1:]:
    node.start(link=founder.magnet)
assert "x.final" not in founder.magnet, founder.magnet


def witness_count():
    return len(founder.get("/v1/state/finality/now")["witnesses"])


def lowest_final():
    return min(node.status()["finality"]["final"]["height"] for node in nodes)


# With its first vote, a wallet with the role witness becomes a candidate.  The other nodes then mine until it is
# in the list of witnesses.
wait_for("three witnesses", lambda: witness_count() == 3, 120)

output = second.cli("submit", "--final", student(1))
height = int(re.search(r"^in block (\d+) after", output, re.M)[1])
assert re.search(r"^final after \d+ s$", output.splitlines()[-1]), output
wait_for("the transaction to be final on all nodes", lambda: lowest_final() >= height, 60)
entry = second.get(f"/v1/blocks/{height}")["entries"][-1]["id"]
for node in nodes:
    assert node.get(f"/v1/transactions/{entry}")["final"] is True

# A killed witness still has its last vote on disk.  Without it, the votes of the others are enough.
third.kill()
last_vote = json.loads((third.home / "votes.json").read_text())
assert last_vote["target"] > last_vote["source"] >= 0, last_vote
assert "final after" in founder.cli("submit", "--final", student(2))
third.start()
output = third.cli("submit", "--final", student(3))
assert "final after" in output, output
assert third.status()["finality"]["witness"] == "votes", third.status()
wait_for("its next vote", lambda: json.loads((third.home / "votes.json").read_text())["target"]
         > last_vote["target"], 60)

# One of three witnesses is not enough.  `submit --final` says how many have voted, and stops waiting in time.
# It needs a second member that has the block.
listener.start("--member", link=founder.magnet, mine=False)
wait_for_same_head([founder, listener])
for node in (second, third):
    node.kill()
result = subprocess.run([JOTCHAIN, "submit", "--final", "--wait-final", "12", student(4), "--home",
                         founder.home], env=ENV, timeout=60, capture_output=True, text=True)
assert result.returncode == 4 and "The transaction is not final after 12 s" in result.stderr, result
assert "not final yet: 1 of 3 witnesses have voted" in result.stderr.splitlines(), result
listener.kill()
for node in (second, third):
    node.start(link=founder.magnet)
wait_until_idle(nodes)

# `chain` shows the head, the last justified and the last final block.
lines = dict(re.findall(r"^(final|justified|head) +(\d+\.[0-9a-f]{64})", founder.cli("chain"), re.M))
assert set(lines) == {"final", "justified", "head"}, lines
chain = json.loads(founder.cli("chain", "--json"))
final = chain["final"]
assert lines["final"] == f"{final['height']}.{final['id']}", (lines, chain)
assert int(chain["head"]["work"]) > 0 and chain["conflict"] is False, chain
assert founder.get(f"/v1/blocks/{final['height']}")["id"] == final["id"]

# A magnet link contains the last final block.  A node that joins with it accepts only chains with this block.
link = wait_for("a link with the final block", lambda: next(
    (m for m in [founder.get("/v1/network")["magnet"]] if lines["final"] in m), None))
assert link.endswith("&x.final=" + lines["final"]), link
reader = Node("reader").start(link=link, mine=False)
wait_for_same_head([founder, reader])
assert json.loads((reader.home / "pinned.json").read_text())["id"] == final["id"]
wrong_link = link[:-64] + hashlib.sha256(b"no such block").hexdigest()
misled = Node("misled").start(link=wrong_link, mine=False)
wait_for("the chain to be refused", lambda: (misled.status().get("last_refusal") or {}).get("name")
         == "below_final")
assert misled.status()["height"] < final["height"]

# `chain pin` replaces the wrong block.  The node must not run.
output = misled.cli("chain", "pin", lines["final"], code=2)
assert "Stop it first" in output, output
misled.kill()
assert "HEIGHT.ID" in misled.cli("chain", "pin", final["id"], code=2)
output = founder.cli("chain", "pin", lines["final"], code=2)
assert "Stop it first" in output and not (founder.home / "pinned.json").exists(), output
output = misled.cli("chain", "pin", lines["final"])
assert f"contain block {final['height']}. It does not have this block yet" in output, output
misled.start(link=wrong_link, mine=False)
wait_for_same_head([founder, misled])
reader.kill()
assert "not block" in reader.cli("chain", "pin", f"{final['height'] + 1}.{final['id']}", code=2)
