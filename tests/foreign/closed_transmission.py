"""Transmission mirrors an encrypted file of a closed network.  It refuses peers on loopback, so the node gets another
address in the namespace of the test."""
import atexit
import json
import subprocess

from netns import nodes  # noqa: F401  (moves this test into its own namespaces)
from closed import encrypted_files, reveals
from harness import FOLDER, course, create_network, fetch, wait_for
from netns.namespaces import run

ADDRESS, MARKER = "10.77.0.1", "Marker of a public member"

run("ip link set lo up")
run(f"ip address add {ADDRESS}/24 dev lo")
founder, = create_network("closed", 1, closed=True)
founder.start("--alone", "--listen", "0.0.0.0", "--api", "0.0.0.0")
height = json.loads(founder.cli("submit", "--json", course(1).replace("Ledgers", MARKER)))["height"]
founder.cli("block", "export", 0, height)
name, = wait_for("the encrypted file", lambda: encrypted_files(founder))
tracker = founder.api.replace("http://127.0.0.1", ADDRESS)
torrent = fetch(f"{founder.api}/v1/torrents/{name}.v1.torrent", headers={"Host": tracker})[1]
(FOLDER / "file.torrent").write_bytes(torrent)
(FOLDER / "settings.json").write_text('{"utp-enabled": false, "dht-enabled": false, "port-forwarding-enabled": false}')
original, copy = founder.home / f"encrypted/{name}.bin", FOLDER / f"{name}.bin"
clients: list[subprocess.Popen[bytes]] = []


def is_mirrored() -> bool:
    """transmission-cli sometimes crashes at its start."""
    if not clients or clients[-1].poll() is not None:
        assert len(clients) < 5
        clients.append(subprocess.Popen(["transmission-cli", "-g", FOLDER, "-w", FOLDER, FOLDER / "file.torrent"],
                                        stdin=subprocess.DEVNULL, stdout=subprocess.DEVNULL))
        atexit.register(clients[-1].kill)
    return copy.exists() and copy.read_bytes() == original.read_bytes()


wait_for("the mirror", is_mirrored)
assert reveals((founder.home / "blocks.txt").read_bytes(), MARKER) and not reveals(copy.read_bytes(), MARKER)
