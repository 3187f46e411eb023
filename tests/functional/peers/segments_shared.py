"""Every node writes the same segment files, and blocks contain their info-hashes.  New nodes download them, and
aria2c can use their v1 torrents.  After a restart, a node keeps intact segments and replaces damaged ones."""
import hashlib
import itertools

from harness import (FOLDER, create_network, download_with_aria2, fetch_torrent, student, wait_for,
                     wait_for_peers, wait_for_same_head, wait_until_idle)
from hostile import bdecode

BLOCKS = 6  # in a segment
nodes = create_network("segments", 3, "--segment-blocks", BLOCKS)
founder, second, third = nodes
founder.start()
second.start(link=founder.magnet)
wait_for_peers(founder, second)


def name(number, ending="txt"):
    return f"blocks-{number:06}.{ending}"


def segment(node, number):
    path = node.home / "segments" / name(number)
    return path.read_bytes() if path.exists() else b""


def named_segments(node):
    """Height and info-hash for each block that names a segment."""
    heights = range(node.status()["height"] + 1)
    blocks = [node.get(f"/v1/blocks/{height}") for height in heights]
    return [(b["height"], b["segment"]) for b in blocks if "segment" in b]


def v2_hash(torrent):
    at = torrent.index(b"4:info") + 6
    _, end = bdecode(torrent, at)
    return hashlib.sha256(torrent[at:end]).hexdigest()


def add_student_until_two_segments():
    """A segment also needs its time, so no number of transactions is enough on every machine."""
    founder.cli("submit", student(next(numbers)))
    wait_until_idle([founder, second])
    return len(named_segments(founder)) >= 2


numbers = itertools.count(1)
wait_for("blocks that name two segments", add_student_until_two_segments)
assert named_segments(founder) == named_segments(second)
(height, first_id), (_, second_id) = named_segments(founder)[:2]
assert height > BLOCKS

for node in (founder, second):
    wait_for("two segments", lambda n=node: len(n.status()["files"]) >= 2)
    for number, named_id in enumerate((first_id, second_id)):
        torrent = (node.home / "segments" / name(number, "torrent")).read_bytes()
        assert v2_hash(torrent) == named_id
        assert v2_hash(fetch_torrent(f"{node.api}/v1/torrents/{name(number, 'torrent')}")) == named_id
for number in (0, 1):
    assert segment(founder, number) == segment(second, number)
genesis = (founder.home / "registration_blocks.txt").read_bytes()
assert segment(founder, 0).startswith(genesis)
tokens = [line for line in (segment(founder, 0) + segment(founder, 1)).splitlines()]
ids = {hashlib.sha256(line).hexdigest() for line in tokens}
for height in range(2 * BLOCKS):
    assert founder.get(f"/v1/blocks/{height}")["id"] in ids, height

third.start(link=founder.magnet)
wait_for_same_head(nodes, 60)
downloads = [d["name"] for d in third.status()["downloads"]]
assert downloads[:3] == ["registration_blocks.txt", name(0), name(1)], downloads
wait_for("the new node to save both segments", lambda: len(third.status()["files"]) >= 2)
for number in (0, 1):
    assert segment(third, number) == segment(founder, number)
assert (name(0), first_id) in [(f["name"], f["id"]) for f in third.status()["files"]]

output = download_with_aria2(f"{third.api}/v1/torrents/{name(0, 'v1.torrent')}", FOLDER / "aria2")
assert (FOLDER / "aria2" / name(0)).read_bytes() == segment(founder, 0), output

# The node does not write the intact file again.  It replaces the damaged one.
second.kill()
intact, damaged = (second.home / "segments" / name(number) for number in (0, 1))
before = intact.stat()
content = damaged.read_bytes()
damaged.write_bytes(content[:100] + b"!" + content[101:])
second.start()
wait_for("the damaged file to be replaced", lambda: damaged.read_bytes() == content)
assert (intact.stat().st_ino, intact.stat().st_mtime_ns) == (before.st_ino, before.st_mtime_ns)
wait_for("both files to be shared", lambda: {(name(0), first_id), (name(1), second_id)}
         <= {(f["name"], f["id"]) for f in second.status()["files"]})
assert any(name(1) in e["text"] and e["event"] == "damaged" for e in second.events()
           if "text" in e), "the log does not mention the damage"
