"""The clock of a miner is an hour ahead, so other nodes refuse its blocks.  `submit` does not report a
transaction as confirmed if only this node has its block.  When the node sees blocks of another miner, it stops
mining and says why."""
import itertools
import subprocess

from harness import (JOTCHAIN, clock_ahead, create_network, student, wait_for, wait_for_peers,
                     wait_for_same_head)

founder, second = create_network("clock", 2)
founder.start("--alone")
second.env = clock_ahead(3600)
second.start(link=founder.magnet)
wait_for_peers(founder, second)


def submit(node, number, *arguments):
    return subprocess.run([JOTCHAIN, "submit", student(number), "--home", node.home, *arguments],
                          env=node.env, capture_output=True, text=True, timeout=60)


# No other node accepts the block with this transaction.
result = submit(second, 1, "--wait", "5")
assert result.returncode == 4 and "in block" not in result.stdout, result

numbers = itertools.count(10)


def has_noticed():
    """The node needs blocks of three different seconds."""
    founder.cli("submit", student(next(numbers)))
    return second.status()["clock_error"] > 3500


wait_for("the second node to notice that its clock is wrong", has_noticed)
# It believes the follow-up blocks of a leader only when the witnesses have ignored some blocks of its own.
wait_for("the second node to stop mining", lambda: not second.status()["mining"])
status = second.status()
assert "ahead" in status["advice"][0], status
result = subprocess.run([JOTCHAIN, "status", "--home", second.home], env=second.env, text=True,
                        capture_output=True, timeout=30)
assert result.returncode == 1 and "clock" in result.stderr and "ahead" in result.stderr, result
assert any("ahead of the clocks of the other miners" in event.get("text", "")
           for event in second.events()), second.events()
result = submit(second, 8, "--no-wait")
assert result.returncode == 0 and "warning: The clock of this machine" in result.stderr, result
assert founder.status()["clock_error"] == 0, founder.status()

# With the right clock, the node continues on the chain of the other miner.
second.kill()
second.env = founder.env
# Its own last blocks may be gone already, because the founder's have replaced them.
result = subprocess.run([JOTCHAIN, "chain", "drop-future", "--yes", "--home", second.home], env=second.env, text=True,
                        capture_output=True, timeout=120)
assert result.returncode == 0 or "no blocks from the future" in result.stderr, result
second.start(link=founder.magnet)
second.cli("submit", student(9))
state = wait_for_same_head([founder, second])
assert founder.get("/v1/state/students/S009") and second.status()["clock_error"] == 0, state
