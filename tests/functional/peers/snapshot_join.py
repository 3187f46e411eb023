"""A new node starts from a snapshot, unless it has joined with --full.  It refuses false snapshots."""
# Threat: false-snapshot, stalled-snapshot
import atexit
import os
import pathlib
import re
import subprocess

from harness import FOLDER, JOTCHAIN, Node, wait_for
from histories import complete_source, events_named, make_founder, make_source, submit_note, wait_until_stuck
from hostile import HostilePeer

ONE_BASE = ("--base-changes", "120")  # the chain has too few changes for a second one


def wait_for_base(node, starts=1):
    """Returns the path of the base file, when the node has offered it after this number of starts."""
    wait_for(f"{node.name} to offer a snapshot", lambda: len(events_named(node, "snapshot_shared")) >= starts)
    return node.home / "state" / f"base-{node.event('snapshot_shared')['height']}"


source = make_source("source")
base = wait_for_base(source)
asker = HostilePeer(source)
asker.send("get_snapshot", **{"start": 0, "from": 0})
offer = asker.receive("snapshot", 300)["bytes"]
asker.close()


def start_liar(name, content, false_offer):
    """Returns a peer that seeds this content as the snapshot, and a link that names only this peer and no pin."""
    folder = FOLDER / f"liar_{name}"
    folder.mkdir()
    (folder / base.name).write_bytes(content)
    (folder / "offer").write_bytes(false_offer)
    liar = subprocess.Popen([pathlib.Path(JOTCHAIN).parent / "jotchain_seeding_peer",
                             source.home / "registration_blocks.txt", "--snapshot", folder / base.name,
                             folder / "offer"], stdin=subprocess.PIPE, stdout=subprocess.PIPE)
    atexit.register(liar.kill)
    return liar, re.sub(r"&x\.(pe|final)=[^&]*", "", source.magnet) + f"&x.pe=127.0.0.1:{int(liar.stdout.readline())}"


def check_refused(name, content, false_offer, reason):
    liar, link = start_liar(name, content, false_offer)
    node = Node(name).start(link=link, mine=False)
    assert re.search(reason, node.event("snapshot_refused")["text"]), node.events()
    assert node.event("no_snapshot") and not (node.home / "snapshot").exists()
    node.kill()
    liar.kill()


# A false record, a false length, a false proof and silence lead to the validation of all blocks.
content = base.read_bytes()
check_refused("record", content.replace(b"alice", b"alize", 1), offer, "record does not match")
check_refused("length", content + bytes(100_000), offer, "larger than allowed")
check_refused("proof", content, offer.replace(b'"restarts":0', b'"restarts":1'), "proof is false")
if os.environ.get("JOT_LONG_TESTS"):
    check_refused("silence", content, b"", "does not answer")

# `node` after `join --only` starts from the snapshot, which lies below the pin of the link.  The source lacks a
# segment, so the node reads and submits before it has the history.
member = make_founder("member")
member.cli("join", source.magnet, "--only", "--port", -1)
member.start(mine=False)
assert member.event("snapshot")["height"] < int(re.search(r"x\.final=(\d+)", source.magnet)[1])
wait_until_stuck(member)
assert member.head() == source.head() and member.records("notes") == {"k": "50"}
submit_note(member)
wait_for("the transaction to reach the source", lambda: source.status()["pending"])
member.kill()
complete_source(source)

# A node that is killed during the download begins again, without the link.
killed = Node("killed").launch("--download-limit", 100, *ONE_BASE, link=source.magnet, mine=False)
wait_for("the download", lambda: killed.event("snapshot_progress"))
killed.kill()
killed.start(*ONE_BASE, mine=False)
wait_for("a start from the snapshot",
         lambda: any(event["event"] == "history_started" for event in killed.events()))
assert not (killed.home / "snapshot.download").exists()

# The data directory remembers --full.  Both nodes write the same base file.
full = Node("full")
full.cli("join", source.magnet, "--only", "--full", "--port", -1)
full.start(*ONE_BASE, mine=False)
assert not full.event("snapshot_progress")
assert wait_for_base(full).read_bytes() == wait_for_base(killed).read_bytes()
assert full.event("snapshot_shared")["id"] == killed.event("snapshot_shared")["id"]

# A restart does not hash the file again.
torrent, = (full.home / "state" / "torrents").iterdir()
written = torrent.stat().st_mtime_ns
full.kill()
full.start(*ONE_BASE, mine=False)
wait_for_base(full, starts=2)
assert torrent.stat().st_mtime_ns == written
