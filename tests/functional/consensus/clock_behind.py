"""A lone node that starts with a clock behind its last block keeps its blocks, pauses, and says why."""
import shutil

from harness import clock_ahead, course, create_network, wait_for

node, = create_network("behind", 1)
node.env = clock_ahead(3_600)  # so the clock of the machine is behind, but not behind the genesis
node.start("--alone").cli("submit", "--final", course(1))
final = node.status()["finality"]["final"]["height"]
node.cli("stop")
assert "no blocks from the future" in node.cli("chain", "drop-future", "--yes", code=1)

for has_state in True, False:
    if not has_state:
        shutil.rmtree(node.home / "state")
    node.start("--alone", environment=clock_ahead(0 if has_state else 3_000))
    status = node.status()
    assert status["finality"]["final"]["height"] >= final and "C001" in node.records("courses")
    *_, restored = (event for event in node.events() if event["event"] == "restored")
    assert not has_state or restored["saved"] >= final, "a clean stop saves the final state"
    assert "The node keeps its blocks" in status["advice"][0] and status["cannot_save"]["cause"] == "clock", status
    assert "is running" in node.cli("chain", "drop-future", code=2)
    node.cli("stop")

node.start("--alone", environment=clock_ahead(3_600)).cli("submit", "--final", course(2))
assert set(node.records("courses")) == {"C001", "C002"}
wait_for("the advice to end", lambda: node.status()["advice"] == [])
