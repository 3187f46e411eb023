"""A node neither mines nor votes across a jump of its clock, unless a member or its operator confirms the time."""
# Threat: clock-jump
import os
import shutil

from harness import ENV, FOLDER, preloading, course, create_network, wait_for, wait_for_peers, wait_until_idle
from supervisor import check

DAY = 86_400
YEAR = 365 * DAY
witness, member = create_network("jump", 2, "--interval", 1)


def set_clock(node, seconds):
    path = FOLDER / f"{node.name}.skipped"
    path.touch()
    os.truncate(path, seconds)
    node.env = {**ENV, **preloading("skip_time"), "SKIPPED_SECONDS": str(path)}


def expect_pause(node):
    """Lets the node run for some ticks, in which it would mine a block with the wrong time."""
    wait_for("the pause", lambda: "clock_jump" in node.status())
    before = node.status()
    wait_for("some ticks", lambda: node.status()["clock_jump"]["clock"] > before["clock_jump"]["clock"] + 2)
    assert node.status()["height"] == before["height"]
    assert "If it is right, run `jotchain resume`" in node.cli("status", code=1)
    assert check(node, "/readyz")[0] == 503


def expect_work(number):
    wait_for("the end of the pause", lambda: "clock_jump" not in witness.status())
    assert "final after" in witness.cli("submit", "--final", course(number))


for each in witness, member:
    set_clock(each, 0)
witness.start("--alone")
member.start("--member", link=witness.magnet, mine=False)
wait_for_peers(witness, member)
witness.cli("submit", course(1))
wait_until_idle([witness, member])

# The clock is a year ahead for some seconds, while a member with the right time is connected.
set_clock(witness, YEAR)
expect_pause(witness)
assert "clock of this node has jumped" in witness.cli("submit", course(2), code=1)
set_clock(witness, 0)
expect_work(2)
wait_until_idle([witness, member])

# A pending transaction does not expire in such seconds.
witness.kill()
member.cli("submit", "--no-wait", course(3))
set_clock(member, YEAR)
expect_pause(member)
member.kill()
expect_pause(member.start("--member", mine=False))
assert member.status()["pending"] == 1
member.kill()

# A restart does not confirm a jump, but the operator does.
witness.start("--alone", port=witness.port)
set_clock(witness, 2 * DAY)
expect_pause(witness)
witness.kill()
assert "start it first" in witness.cli("resume", code=2)
expect_pause(witness.start("--alone", port=witness.port))
assert "may mine and vote again" in witness.cli("resume")
expect_work(4)
assert "nothing to resume" in witness.cli("resume", code=2)

# After months without a node, the first member that returns confirms the time.
witness.kill()
for each in witness, member:
    set_clock(each, 200 * DAY)
expect_pause(witness.start("--alone", port=witness.port))
member.start("--member", mine=False)
expect_work(5)
wait_until_idle([witness, member])

# The operator has confirmed a wrong time.  docs/OPERATIONS.md says how to give up the final blocks from the future.
member.kill()
set_clock(witness, 200 * DAY + YEAR)
expect_pause(witness)
witness.cli("resume")
expect_work(6)
set_clock(witness, 200 * DAY)
wait_for("the advice", lambda: "Blocks from the future" in str(witness.status()["advice"]))
witness.cli("stop")
assert "add --yes" in witness.cli("chain", "drop-future", code=2)
witness.cli("chain", "drop-future", "--yes")
witness.start("--alone", "--vote-without-history", port=witness.port)
expect_work(7)
assert {"C005", "C007"} <= set(witness.records("courses")) and "C006" not in witness.records("courses")

# They stay away when their time has come, and the state is rebuilt.
witness.cli("stop")
shutil.rmtree(witness.home / "state")
set_clock(witness, 201 * DAY + YEAR)
witness.start("--alone", port=witness.port)
assert "C007" in witness.records("courses") and "C006" not in witness.records("courses")
