"""A new node starts from a snapshot, unless it has joined with --full.  It refuses false snapshots."""
# Threat: false-snapshot, stalled-snapshot
import atexit
import os
import pathlib
import re
import subprocess

from harness import (ENV, FOLDER, JOTCHAIN, Node, course, create_network, read_events, wait_for,
                     wait_for_same_head)
from snapshots import OPTIONS, get_offer, make_snapshot, wait_for_base

founder, member = create_network("snapshots", 2, "--interval", 1)
founder.start("--alone", *OPTIONS)
make_snapshot(founder)
base, offer = wait_for_base(founder), get_offer(founder)
link_with_pin = founder.cli("network", "link")
assert "x.final" in link_with_pin and "x.final" not in founder.magnet


def start_liar(name, content, false_offer):
    """Returns a peer that seeds this content as the snapshot, and a link that names only this peer."""
    folder = FOLDER / f"liar_{name}"
    folder.mkdir()
    (folder / base.name).write_bytes(content)
    (folder / "offer").write_bytes(false_offer)
    liar = subprocess.Popen([pathlib.Path(JOTCHAIN).parent / "jotchain_seeding_peer",
                             founder.home / "registration_blocks.txt", "--snapshot", folder / base.name,
                             folder / "offer"], stdin=subprocess.PIPE, stdout=subprocess.PIPE)
    atexit.register(liar.kill)
    return liar, re.sub(r"&x\.pe=[^&]*", "", founder.magnet) + f"&x.pe=127.0.0.1:{int(liar.stdout.readline())}"


def check_refused(name, content, false_offer, reason):
    liar, link = start_liar(name, content, false_offer)
    node = Node(name).start(link=link, mine=False)
    assert re.search(reason, node.event("snapshot_refused")["text"]), node.events()
    assert node.event("no_snapshot") and not list(node.home.glob("snapshot*"))
    node.kill()
    liar.kill()


# A false record, a false length, a false proof and silence lead to the validation of all blocks.
content = base.read_bytes()
check_refused("record", content.replace(b"Ledgers", b"Forgery", 1), offer, "record")
check_refused("length", content + bytes(100_000), offer, "larger than allowed")
check_refused("proof", content, offer.replace(b'"restarts":0', b'"restarts":1'), "proof is false")
if os.environ.get("JOT_LONG_TESTS"):
    check_refused("silence", content, b"", "does not answer")

# A node that is killed during the download begins again, without the link.
killed = Node("killed")
with open(FOLDER / "first_start.log", "w") as log:
    killed.process = subprocess.Popen([JOTCHAIN, "join", link_with_pin, "--home", killed.home, "--port", "-1",
                                       "--json", "--download-limit", "100"], env=ENV, stdout=log)
wait_for("the download", lambda: any(event["event"] == "snapshot_progress" for event in read_events(log.name)))
killed.kill()
killed.start(mine=False)
wait_for_same_head([founder, killed])
assert not (killed.home / "snapshot.download").exists()
killed.kill()

# The data directory remembers --full.  Such a node writes the same base file.
full = Node("full")
full.cli("join", founder.magnet, "--only", "--full", "--port", -1)
full.start(*OPTIONS, mine=False)
assert wait_for_base(full).read_bytes() == content
assert full.event("snapshot_shared")["id"] == founder.event("snapshot_shared")["id"]
assert not full.event("snapshot_progress")

# A restart does not hash the file again.
torrent, = (full.home / "state" / "torrents").iterdir()
written = torrent.stat().st_mtime_ns
full.kill()
full.start(*OPTIONS, mine=False)
wait_for("the file to be seeded again", lambda: sum(e["event"] == "snapshot_shared" for e in full.events()) == 2)
assert torrent.stat().st_mtime_ns == written
full.kill()

# `node` after `join --only` starts from the snapshot.  The pin of the link lies above it.
member.cli("join", link_with_pin, "--only", "--port", -1)
member.start(*OPTIONS, mine=False)
assert base.name == f"base-{member.event('snapshot')['height']}"
wait_for_same_head([founder, member])
assert member.records("courses") == founder.records("courses")
member.cli("submit", course(900))
wait_for("the course to reach the founder", lambda: "C900" in founder.records("courses"))
