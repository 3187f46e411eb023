"""The files of a closed network are encrypted.  aria2 mirrors them, and a member rebuilds a node from that mirror
although one file is damaged.  Snapshots, the repair of a segment, backups and `replicate` work."""
# Threat: closed-files
import hashlib
import json
import signal

from closed import encrypted_files, mirror_with_aria2, reveals
from cryptography.hazmat.primitives.ciphers import Cipher, algorithms, modes
from harness import FOLDER, Node, course, create_network, wait_for, wait_until_idle
from histories import events_named, wait_for_status
from postgres import Server, start_replicate

MARKER = "Marker of a public member"
BASES = "--base-changes", 5

founder, rebuilt, late = create_network("closed", 3, "--segment-blocks", 3, "--interval", 1, closed=True)

# Before its first block, the founder's backup is the only other copy of blocks 1 and 2.
founder.cli("backup", FOLDER / "first")
first = Node("first_restored")
first.cli("restore", FOLDER / "first", "--old-node-is-gone")
assert first.start(mine=False).status()["height"] == 2
first.kill()

founder.start("--alone", *BASES)
numbers = iter(range(1, 1_000))


def add_course_until_enough() -> bool:
    founder.cli("submit", course(next(numbers)).replace("Ledgers", MARKER))
    return len(founder.status()["files"]) >= 3 and len(events_named(founder, "snapshot_shared")) >= 2


wait_for("three segments and a snapshot", add_course_until_enough)
head = wait_until_idle([founder])


def encrypt(name: str) -> tuple[str, bytes]:
    """Returns the name and the content of the encrypted segment, as SPEC describes them."""
    plain = (founder.home / "segments" / name).read_bytes()
    key = hashlib.sha256(f"jotchain file key\n{name}\n".encode() + plain).digest()
    return (hashlib.sha256(b"jotchain file name\n" + key).hexdigest()[:32],
            Cipher(algorithms.AES(key), modes.CTR(bytes(16))).encryptor().update(plain))


segments = dict(encrypt(f"blocks-00000{number}.txt") for number in range(3))
wait_for("the encrypted segments", lambda: segments.keys() <= set(encrypted_files(founder)))
mirror = FOLDER / "mirror"
mirror_with_aria2(founder, mirror, list(segments))
assert {path.stem: path.read_bytes() for path in mirror.glob("*.bin")} == segments
assert any(reveals(path.read_bytes(), MARKER) for path in (founder.home / "segments").glob("*.txt"))
assert not any(reveals(content, MARKER) for content in segments.values())

# The intact files of the mirror are used, and the damaged one comes from the peer.
damaged = mirror / f"{list(segments)[1]}.bin"
damaged.write_bytes(damaged.read_bytes()[:-1] + bytes([damaged.read_bytes()[-1] ^ 1]))
rebuilt.start("--full", "--mirror", mirror, link=founder.magnet, mine=False)
wait_for("the rebuilt node", lambda: rebuilt.head() == founder.head())
downloads = {download["name"]: download["bytes"] for download in rebuilt.status()["downloads"]}
assert downloads["blocks-000000.txt"] == downloads["blocks-000002.txt"] == 0 < downloads["blocks-000001.txt"], downloads
assert damaged.name in rebuilt.event("encrypted_file")["text"]
wait_for("the same encrypted files", lambda: segments.keys() <= set(encrypted_files(rebuilt)))

# A damaged segment, a damaged encrypted copy and a lost genesis file are replaced.
rebuilt.kill(signal.SIGTERM)
segment, copy = rebuilt.home / "segments/blocks-000001.txt", rebuilt.home / f"encrypted/{next(iter(segments))}.bin"
original = segment.read_bytes()
segment.unlink()
copy.write_bytes(b"damaged")
(rebuilt.home / "registration_blocks.txt").unlink()
rebuilt.start(mine=False)
assert rebuilt.magnet.split("&")[0] == founder.magnet.split("&")[0]
wait_for("the segment", lambda: segment.exists() and segment.read_bytes() == original)
wait_for("the copy", lambda: copy.stem in encrypted_files(rebuilt) and copy.read_bytes() == segments[copy.stem])

# A newcomer starts from the snapshot, and validates the history behind it.
late.start(*BASES, link=founder.magnet, mine=False)
assert late.event("snapshot"), late.events()
wait_for("the history", lambda: late.event("history_validated"))
wait_for_status(late, "all blocks", lambda status: status["height"] >= head["height"])
late.kill()

# The certificate site is written from another member's node.
founder.cli("submit", "set_certificate_site", "url=https://certificates.example", "name=Registry")
wait_until_idle([founder, rebuilt])
assert "0 valid" in rebuilt.cli("site", FOLDER / "site", "--node", founder.api)

# A backup becomes a node that replicates.
rebuilt.kill(signal.SIGTERM)
rebuilt.cli("backup", FOLDER / "backup")
restored = Node("restored")
restored.cli("restore", FOLDER / "backup", "--old-node-is-gone")
server = Server()
start_replicate(restored, server.url)
wait_for("the copy in PostgreSQL", lambda: MARKER in json.dumps(server.rows("SELECT * FROM jotchain.records")))
restored.cli("replicate", "--to", server.url, "--check")
