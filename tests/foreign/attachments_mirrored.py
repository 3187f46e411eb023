"""aria2 mirrors an attached file of a closed network.  It gets only encrypted bytes, which another implementation
opens as SPEC describes.  Debian's libtorrent gets them with the magnet link, from a node that has no torrent loaded."""
import base64
import random

import libtorrent
from cryptography.hazmat.primitives.ciphers.aead import AESGCM

from attached import attach, download, operator, register_papers, upload, wait_for_files
from harness import FOLDER, create_network, fetch, run_aria2, wait_for

SEALED_BYTES = 65_536 + 16
content = random.Random(1).randbytes(200_000)
node, = create_network("closed", 1, closed=True)
node.start("--alone")
register_papers(node)
value = upload(node, content)
attach(node, "first", scans=[value])
wait_for_files(node, only_here=1)
path = f"/v1/files/{value['@file']}"
for ending in "", "/status", "/torrent":
    assert fetch(node.api + path + ending)[0] == 401, ending
assert download(node, value) == content

# A member hands the torrent to the mirror.
status, metadata = fetch(f"{node.api}{path}/torrent?version=1", headers=operator(node))
assert status == 200, metadata
(FOLDER / "a.torrent").write_bytes(metadata)
output = run_aria2(FOLDER / "a.torrent", FOLDER / "aria2")
mirrored = FOLDER / "aria2" / value["@file"]
assert mirrored.exists(), output
stored = mirrored.read_bytes()
cipher = AESGCM(base64.urlsafe_b64decode(value["key"] + "="))
chunks = [stored[at:at + SEALED_BYTES] for at in range(0, len(stored), SEALED_BYTES)]
assert content == b"".join(cipher.decrypt(number.to_bytes(11, "big") + bytes([number == len(chunks) - 1]), chunk, None)
                           for number, chunk in enumerate(chunks))

link = libtorrent.parse_magnet_uri(node.get(path + "/status")["magnet"])
link.save_path, link.trackers = str(FOLDER / "libtorrent"), []
node.kill()
node.start("--alone", port=node.port)
wait_for_files(node, only_here=1, torrents=0)
session = libtorrent.session({"listen_interfaces": "127.0.0.1:0", "enable_dht": False, "enable_lsd": False,
                              "enable_upnp": False, "enable_natpmp": False, "enable_outgoing_utp": False,
                              "min_reconnect_time": 1, "max_failcount": 100})
torrent = session.add_torrent(link)
fetched = FOLDER / "libtorrent" / value["@file"]
wait_for("libtorrent", lambda: torrent.status().is_seeding and fetched.exists() and fetched.read_bytes() == stored)
