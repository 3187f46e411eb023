"""`jotchain status` does not ask a node that runs with --vote alone to mine.  It says so if the node cannot vote."""
from netns.nodes import create_members
from harness import wait_for
from netns.namespaces import Host, Switch

internet = Switch("203.0.113.0/24")
witness, miner = create_members(Host(internet), Host(internet))
witness.start("--vote")
miner.start("--vote", link=witness.magnet)
wait_for("a peer", lambda: witness.status()["ready_peers"])
wait_for("the witness to report no problem", lambda: not witness.status()["advice"])
witness.cli("status")
advice = miner.cli("status", code=1)
assert "cannot vote: its wallet does not have the role witness" in advice and "--mine" not in advice, advice
