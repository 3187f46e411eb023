"""Peers offer files to a node.  A malicious peer can only cause a download: the node accepts only known file names,
deletes files without valid blocks, and keeps its own files and torrents."""
# Threat: planted-file, false-offers
import os
import pathlib
import re
import subprocess

from harness import FOLDER, JOTCHAIN, Node, create_network, fetch, student, wait_for, wait_for_same_head
from hostile import HostilePeer

[node] = create_network("offers")
node.start()
genesis = node.home / "registration_blocks.txt"
incoming = node.home / "incoming"
FAR_AWAY = 10 ** 9


def files():
    """The files of the node, except those that it writes for its own blocks and peers."""
    return {str(path.relative_to(node.home)) for path in node.home.rglob("*")
            if path.name.removesuffix(".new") not in ("blocks.log", "votes.json", "peers.json", "protocol_version")
            and path.parent.name not in ("state", "private_index") and path.name != "state"}


def offer(*names, info_hash=None):
    """Members of the `hello` of a peer that claims a long chain and offers these files."""
    return {"height": FAR_AWAY, "work": b"\1" + bytes(15), "head": os.urandom(32),
            "files": [{"first": 0, "id": info_hash or os.urandom(32), "last": FAR_AWAY, "name": name}
                      for name in names]}


def start_seeding_peer(name, content):
    """Starts a peer that offers this file and can send it."""
    folder = FOLDER / "offered"
    folder.mkdir(exist_ok=True)
    (folder / name).write_bytes(content)
    program = pathlib.Path(JOTCHAIN).parent / "jotchain_seeding_peer"
    peer = subprocess.Popen([program, genesis, str(node.port), folder / name],
                            stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True)
    assert peer.stdout.readline() == "connected\n"
    return peer


# SQLite has other files while it creates the read model.  A list answers only afterwards.
wait_for("the read model", lambda: fetch(node.api + "/v1/collections")[0] == 200)
before = files()
torrents = len(node.status()["torrents"])

# A peer that offers a file with another name is disconnected.
for name in ("pinned.json", "segments", "incoming", "wallet.jwe", "a\x1b[2Jb"):
    HostilePeer(node, hello=offer(name)).wait_closed()
peer = start_seeding_peer("pinned.json", b"the peer's own content")
assert peer.stdout.readline() == "disconnected\n"
peer.communicate()
assert files() == before, files() ^ before

# A file without valid blocks is downloaded to a separate directory and deleted.
peer = start_seeding_peer("blocks.txt", b"x" * 3_000_000)
assert peer.stdout.readline() == "disconnected\n"
peer.communicate()
assert node.event("downloaded")
wait_for("the file to be deleted", lambda: not incoming.exists())
assert files() == before, files() ^ before

# Offers with the info-hash of the node's genesis file, or with one that begins in the same way.
network = node.get("/v1/network")
v2 = bytes.fromhex(re.search(r"btmh:1220([0-9a-f]{64})", network["magnet"])[1])
v1 = bytes.fromhex(re.search(r"btih:([0-9a-f]{40})", network["magnet_v1"])[1])
for info_hash in (v2, v2[:20] + bytes(12), v1 + bytes(12)):
    before_offer = len([e for e in node.events() if e["event"] == "downloading"])
    peer = HostilePeer(node, hello=offer("blocks.txt", info_hash=info_hash))
    wait_for("the download to begin", lambda: len([e for e in node.events() if e["event"]
                                                   == "downloading"]) > before_offer)
    wait_for("the node to stop this download", lambda: not node.status()["fetching"])
    peer.close()
    wait_for("its torrent to be removed, and no other", lambda: len(node.status()["torrents"]) == torrents)
    assert genesis.exists()
reader = Node("reader").start(link=node.magnet, mine=False)
wait_for_same_head([node, reader])


def status_with_reader():
    """The node measures its peers and torrents together, once per second.  So if it lists the reader, its list of
    torrents is from after the offers, too."""
    status = node.status()
    return status if f"127.0.0.1:{reader.port}" in [peer["address"] for peer in status["peers"]] else None


status = wait_for("the reader to be listed", status_with_reader)
assert len(status["torrents"]) == torrents, status["torrents"]
reader.kill()

# No peer has these files.  The node continues to work, and stops the downloads after some time.
peer = HostilePeer(node, hello=offer(*["blocks.txt"] * 16))
wait_for("the download to begin", lambda: node.status()["fetching"])
height = node.status()["height"]
node.cli("submit", student(1))
assert node.status()["height"] > height
wait_for("the downloads to be stopped", lambda: not node.status()["fetching"])
assert files() == before, files() ^ before
peer.close()
