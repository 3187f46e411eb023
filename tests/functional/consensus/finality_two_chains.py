"""Both nodes notice that the other has another final chain, and any block of that chain serves as a pin."""
import signal

from harness import TESTS, Node, wait_for
from histories import wait_for_status
from homes import build_final_chain, wait_until_saved, write_blocks

right = write_blocks(Node("right"), build_final_chain(41, fork_at=15))
right.cli("wallet", "import", TESTS / "keys/founder.pem")
right.start("--member", mine=False)

# The first different block is 15.  The short chain is final up to 20, and the long one up to 52.
for name, length, pin in ("at_final", 25, 20), ("above_final", 25, 36), ("longer", 57, 41):
    wrong = write_blocks(Node(name), build_final_chain(length)).start("--peer", f"127.0.0.1:{right.port}", mine=False)
    for node in wrong, right:
        wait_for("the advice", lambda node=node: "other final blocks from block 15 on" in str(node.status()["advice"]))
    advice = wrong.cli("status", code=1)
    assert "catching up" not in advice and f"chain pin 15.{right.get('/v1/blocks/15')['id']}" in advice, advice

    block = right.get(f"/v1/blocks/{pin}")["id"]
    assert block in right.cli("block", pin)
    wait_until_saved(wrong)
    wrong.kill(signal.SIGTERM)
    wrong.cli("chain", "pin", f"{pin}.{block}")
    wrong.start("--peer", f"127.0.0.1:{right.port}", mine=False)
    wait_for_status(wrong, "the pinned chain", lambda status: status["head"] == right.status()["head"])
    wait_for("the end of the advice", lambda: "two final chains" not in str(right.status()["advice"]))
    wrong.kill()
    assert wrong.start(mine=False).head() == right.head()
    wrong.kill()
