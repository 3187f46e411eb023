"""A start executes only the blocks above the saved state, and blocks.log drops the blocks of segments.  A node
rebuilds a deleted state, and one that conflicts with a pinned block.  A long rebuild shows its progress, serves
no old records, and can be stopped."""
import json
import shutil
import signal
import subprocess

from harness import ENV, JOTCHAIN, Node, fetch, fetch_torrent, wait_for, wait_for_same_head
from homes import SEGMENT_BLOCKS, build_final_chain, events_since_start, wait_until_saved, write_blocks
from supervisor import NotifySocket, check, wait_for_check

HEIGHT = 42
chain = build_final_chain(HEIGHT)
node = write_blocks(Node("node"), chain)


def start():
    node.start("--alone", "--base-changes", 5, mine=False)
    return events_since_start(node, "restored")[0]


def check_chain():
    assert node.status()["head"] == chain.tip.id
    for height in range(0, HEIGHT, 7):
        assert node.get(f"/v1/blocks/{height}")["id"] == chain.tip.ancestor(height).id
    wait_for("all segments to be offered", lambda: len(node.status()["files"]) == saved // SEGMENT_BLOCKS)
    fetch_torrent(f"{node.api}/v1/torrents/blocks-000000.torrent")


assert start()["saved"] == 0
saved = wait_until_saved(node)
log = node.home / "blocks.log"
wait_for("blocks.log to shrink", lambda: chain.lines[29][0] not in log.read_text())
wait_for("a base file", lambda: node.status()["storage"]["base"])
assert f"saved up to block {saved}, base file at block" in node.cli("status")

for signal_number in signal.SIGTERM, signal.SIGKILL:
    node.kill(signal_number)
    restored = start()
    assert (restored["saved"], restored["blocks"]) == (saved, HEIGHT - saved), restored
    check_chain()
wait_for("the check after the unclean exit", lambda: events_since_start(node, "files_checked"))

node.kill()
shutil.rmtree(node.home / "state")
assert start()["saved"] == 0 and wait_until_saved(node) == saved
check_chain()
assert not node.event("damaged")

# The operator pins a block of a branch that leaves the chain below the saved state.
branch = build_final_chain(30, fork_at=15)
other = write_blocks(Node("other"), branch).start(mine=False)
node.kill()
assert "not block" in node.cli("chain", "pin", f"6.{chain.tip.ancestor(5).id}", code=2)
node.cli("chain", "pin", f"16.{branch.tip.ancestor(16).id}")
node.start("--peer", f"127.0.0.1:{other.port}", mine=False)
assert wait_for_same_head([node, other])["head"] == branch.tip.id
assert wait_until_saved(node) == wait_until_saved(other)
assert len({(n.home / "segments/blocks-000001.txt").read_bytes() for n in (node, other)}) == 1
node.kill()
other.kill()

# This rebuild cannot finish: the node must not save, and it limits the unsaved blocks in memory.
large = build_final_chain(HEIGHT, transactions=26)
slow = write_blocks(Node("slow"), large)
systemd = NotifySocket("systemd")
slow.process = subprocess.Popen([JOTCHAIN, "node", "--home", slow.home, "--port", "-1", "--disk-reserve", str(1 << 30)],
                                env=ENV | systemd.environment, stdout=subprocess.DEVNULL)
wait_for("the API of the rebuilding node", (slow.home / "api.url").exists)
slow.api = (slow.home / "api.url").read_text().strip()
status = slow.status()
assert status["storage"]["rebuilt_percent"] < 100 and status["height"] < HEIGHT, status
assert "rebuilds its state" in slow.cli("status", code=1)
code, problem = fetch(f"{slow.api}/v1/blocks/1", retries=0)
assert code == 503 and "rebuilds" in json.loads(problem)["detail"], problem
wait_for_check(slow, "/healthz", 200, "rebuilds its state, and has done about")
code, reason = check(slow, "/readyz")
assert code == 503 and "rebuilds" in reason, reason
systemd.check_start_is_extended("Reading the blocks on the disk")
token = slow.cli("metrics-token", "create", "prometheus")
assert b"\njotchain_rebuild_progress_ratio 0" in fetch(f"{slow.api}/metrics", headers={"Authorization": f"Bearer {token}"})[1]
slow.kill(signal.SIGTERM)
assert slow.process.returncode == 0
assert slow.start("--read-model", "off", mine=False).status()["head"] == large.tip.id
