"""A node notices that a member has another final chain, and leaves its own as docs/OPERATIONS.md describes."""
import signal

from harness import TESTS, Node, wait_for, wait_for_same_head
from homes import build_final_chain, wait_until_saved, write_blocks

right = write_blocks(Node("right"), build_final_chain(41, fork_at=15))
right.cli("wallet", "import", TESTS / "keys/founder.pem")
right.start("--member", mine=False)
wrong = write_blocks(Node("wrong"), build_final_chain(25)).start("--peer", f"127.0.0.1:{right.port}", mine=False)
wait_for("the advice", lambda: "may have two final chains" in str(wrong.status()["advice"]))
assert "catching up" not in wrong.cli("status", code=1)

final = wrong.status()["finality"]["final"]
block = right.get(f"/v1/blocks/{final['height']}")["id"]
assert block != final["id"] and block in right.cli("block", final["height"])
wait_until_saved(wrong)
wrong.kill(signal.SIGTERM)
wrong.cli("chain", "pin", f"{final['height']}.{block}")
wrong.start("--peer", f"127.0.0.1:{right.port}", mine=False)
assert wait_for_same_head([wrong, right])["height"] == 41
