"""A node finds and repairs a damaged byte in each of its files, even while it runs.  It refuses no block and blames
no peer.  It stops if the damage returns again and again."""
# Threat: damaged-node-files
import hashlib
import http.client
import pathlib
import shutil

from harness import FOLDER, Node, wait_for
from homes import build_final_chain, events_since_start, wait_until_saved, write_blocks

OPTIONS = ("--base-changes", 30, "--read-model", "off")
peer = write_blocks(Node("peer"), build_final_chain(27, transactions=1)).start(*OPTIONS, mine=False)
node = write_blocks(Node("node"), build_final_chain(26, transactions=1))
node.start(*OPTIONS, mine=False)
wait_until_saved(node)
wait_for("a base file", lambda: node.status()["storage"]["base"])
wait_for("blocks.log to shrink", lambda: (node.home / "blocks.log").read_text().startswith("# offset"))
node.kill()
# Another base may be due.  A start begins that switch before it checks the files.
node.start(*OPTIONS, mine=False)
wait_for("the check of all files", lambda: events_since_start(node, "files_checked"))
wait_for("the switch", lambda: not events_since_start(node, "switching") or events_since_start(node, "switched"))
node.kill()
INTACT = pathlib.Path(shutil.copytree(node.home, FOLDER / "intact"))


def damage(name):
    with open(node.home / name, "r+b") as file:
        content = file.read()
        file.seek(len(content) // 2)
        file.write(bytes([content[len(content) // 2] ^ 1]))


def reset():
    node.kill()
    shutil.rmtree(node.home)
    shutil.copytree(INTACT, node.home)


def is_repaired():
    try:
        status = node.status()
    except (OSError, http.client.HTTPException):  # the node is reopening
        return False
    storage = status["storage"]
    return status["head"] == peer.status()["head"] and not storage["damaged"] and "rebuilt_percent" not in storage


def is_intact(name):
    return (node.home / name).exists() and (node.home / name).read_bytes() == (INTACT / name).read_bytes()


files = [INTACT / "blocks.log", *sorted(INTACT.glob("state/*")), *sorted(INTACT.glob("segments/blocks-000000.*"))]
# The timing of the saves decides whether a previous base exists.  A node deletes a damaged one without a report.
base = max(int(file.stem.removeprefix("base-")) for file in INTACT.glob("state/base-*"))
files = [file for file in files if not file.match("base-*") or file.stem == f"base-{base}"]
for name in (str(file.relative_to(INTACT)) for file in files if file.is_file() and file.stat().st_size):
    reset()
    damage(name)
    node.start(*OPTIONS, "--peer", f"127.0.0.1:{peer.port}", mine=False)
    if "torrent" not in name:
        wait_for(f"the damage of {name} to be found", lambda: events_since_start(node, "damaged"))
    if name.startswith("segments"):
        wait_for(f"{name} to be replaced", lambda: is_intact(name))
        assert events_since_start(node, "restored")[-1]["saved"] > 0, "the state must stay"
    wait_for(f"the repair of {name}", is_repaired)
    assert "last_refusal" not in node.status()
assert not node.event("disconnected")

# Without its state and with a damaged segment, the node pauses until a peer has sent the blocks.
reset()
shutil.rmtree(node.home / "state")
damage("segments/blocks-000001.txt")
node.start(*OPTIONS, mine=False)
assert events_since_start(node, "incomplete") and node.status()["storage"]["damaged"] == ["segments/blocks-000001.txt"]
peer.kill()
peer.start("--peer", f"127.0.0.1:{node.port}", mine=False)
wait_for("the missing blocks", lambda: is_repaired() and is_intact("segments/blocks-000001.txt"))
wait_for("the end of the pause", lambda: not (node.home / "missing_blocks").exists())

# The pause survives a restart, although blocks.log is intact by then.  The operator can end it.
chain = build_final_chain(26)
alone = write_blocks(Node("alone"), chain)
log = alone.home / "blocks.log"
log.write_text(log.read_text().replace(chain.lines[18][0], chain.lines[18][0].swapcase()))
for _ in range(2):
    assert alone.start(mine=False).status()["storage"]["damaged"] == ["blocks.log"]
    wait_until_saved(alone)
    alone.kill()
(alone.home / "missing_blocks").rename(alone.home / "missing_blocks.ignored")
assert not alone.start(mine=False).status()["storage"]["damaged"]
alone.kill()

# A node does not wait for an invalid block or its descendants.
chain = build_final_chain(6)
invalid = chain.block(state_root="1" * 64)
chain.lines += [invalid, chain.block(height=8, prev_hash=hashlib.sha256(invalid[0].encode()).hexdigest())]
refusing = write_blocks(Node("refusing"), chain).start(mine=False)
assert refusing.status()["height"] == 6 and not refusing.event("incomplete")
refusing.kill()

# The running node repairs itself three times, on the same ports.
reset()
shutil.rmtree(node.home / "state")
node.start(mine=False)
for repairs in range(4):
    wait_for("the node to reopen", lambda: len(events_since_start(node, "reopened")) == repairs)
    wait_until_saved(node)
    status = node.get("/v1/status", signed_in=True)
    assert (status["storage"]["repairs"], status["swarm_port"], status["height"]) == (repairs, node.port, 26), status
    damage("state/log-0")
wait_for("the node to stop", lambda: node.process.poll() == 3)
assert "Check the disk and the memory" in pathlib.Path(node.log.name).read_text()
