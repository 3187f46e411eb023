"""`jotchain status` and the metrics name a leader that adds no block, until another miner takes over.  The miner that
then rests is healthy.  src/core/api/status/advice/leader_advice_test.cpp has the other cases."""
import re

from harness import Node, course, create_network, wait_for, wait_for_peers, wait_until_idle


def metric(node: Node, name: str) -> float:
    return float(re.findall(rf"^jotchain_{name} (\S+)$", node.cli("metrics"), re.M)[0])


founder, other = create_network("led", 2, "--interval", 1)
founder.start("--alone")
other.start("--member", link=founder.magnet, mine=False)
wait_for_peers(founder, other)
founder.cli("submit", course(1))
wait_until_idle([founder, other])
assert (metric(founder, "leading"), metric(other, "leading"), metric(other, "leader_late")) == (1, 0, 0)

founder.cli("stop")
founder.start("--vote", mine=False, port=founder.port)
wait_for_peers(founder, other)
other.cli("submit", course(2), "--no-wait")
wait_for("the advice", lambda: "The leader founder is late" in " ".join(other.status()["advice"]), 60)
assert "no other miner has taken over" in other.cli("status", code=1)
assert metric(other, "leader_late") == 1 <= metric(other, "leader_failures")

other.cli("stop")
other.start(port=other.port)
wait_for("the block of the other miner", lambda: "C002" in founder.records("courses"))
wait_until_idle([founder, other])
founder.cli("stop")
founder.start(port=founder.port)
wait_for_peers(founder, other)
assert (metric(other, "leading"), metric(founder, "leading"), metric(founder, "mining")) == (1, 0, 0)
assert founder.status()["advice"] == [], founder.status()
