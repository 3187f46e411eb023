"""With --tls-cert, torrents name the node as a web seed (BEP 19).  aria2 and libtorrent download files over HTTPS from
a node whose BitTorrent port they cannot reach."""
# Threat: served-file
import subprocess
import sys

from netns.nodes import HostedNode, build_chain
from certificates import Certificate, connect, request
from harness import ENV, FOLDER, create_network, jotchain, student, wait_for
from netns.namespaces import Host, Switch, run

NAME, API_PORT = "ledger.example.org", 8001
URL = f"https://{NAME}:{API_PORT}"
BY_LIBTORRENT = """
import sys
import libtorrent
file, folder = sys.argv[1:]
session = libtorrent.session({"listen_interfaces": "0.0.0.0:0", "enable_dht": False, "enable_lsd": False,
                              "enable_upnp": False, "enable_natpmp": False})
torrent = session.add_torrent({"ti": libtorrent.torrent_info(file), "save_path": folder})
while not torrent.status().is_seeding:
    session.wait_for_alert(200)
    session.pop_alerts()
"""
internet = Switch("203.0.113.0/24")
server, laptop = Host(internet), Host(internet)
(FOLDER / "hosts").write_text(f"127.0.0.1 localhost\n{server.line.address} {NAME}\n")
run(f"mount --bind {FOLDER}/hosts /etc/hosts")
root = Certificate("root")
certificate = Certificate("node", NAME, Certificate("intermediate", issuer=root))
ENV["SSL_CERT_FILE"] = str(root.path)
options = ("--api", server.line.address, "--api-port", API_PORT, "--api-name", NAME,
           "--tls-cert", certificate.path, "--tls-key", certificate.key)


def ask(path, method="GET", **headers):
    with laptop.entered():
        return request(connect(NAME, API_PORT, root.path), path, method, **headers)


def check_clients(file):
    path = f"/v1/torrents/{file.stem}"
    wait_for(path, lambda: ask(f"{path}.torrent").status == 200)
    torrent = FOLDER / "v2.torrent"
    torrent.write_bytes(ask(f"{path}.torrent").body)
    commands = {"aria2": ["aria2c", f"--ca-certificate={root.path}", "--seed-time=0", "--enable-dht=false",
                          "--async-dns=false", f"{URL}{path}.v1.torrent", "-d"],
                "libtorrent": [sys.executable, "-c", BY_LIBTORRENT, torrent]}
    for client, command in commands.items():
        with laptop.entered():
            subprocess.run([*command, FOLDER / client], check=True, timeout=300,
                           env={name: ENV[name] for name in ("HOME", "PATH", "SSL_CERT_FILE")})
        assert (FOLDER / client / file.name).read_bytes() == file.read_bytes(), client


node = HostedNode("node", server).store(build_chain(4, 25)).start(*options, listen="127.0.0.1")
node.cli("block", "export", 0, 6)
check_clients(node.home / "blocks.txt")

content = (node.home / "blocks.txt").read_bytes()
size, path = len(content), "/v1/files/blocks.txt"
assert size > 2 * 256 * 1024, "the node should have to send several pieces"
for text, begin, end in [("0-0", 0, 1), ("7-300000", 7, 300_001), ("9-", 9, size), ("-5", size - 5, size),
                         (f"-{size + 1}", 0, size), (f"1-{2**64 - 1}", 1, size)]:
    response = ask(path, Range=f"bytes={text}")
    assert response.status == 206 and response.body == content[begin:end], text
    assert response.headers["Content-Range"] == f"bytes {begin}-{end - 1}/{size}", text
for text in f"{size}-", f"{size}-{size}", "-0":
    response = ask(path, Range=f"bytes={text}")
    assert response.status == 416 and response.headers["Content-Range"] == f"bytes */{size}", text
for text in "", "bytes=-", "bytes=5-4", "bytes=0-,0-", "bytes=--1", "lines=0-1", f"bytes={2**64}-":
    response = ask(path, Range=text)
    assert response.status == 200 and response.body == content, text
assert ask(path, Range="bytes=0-0", If_Range='"old"').status == 200
assert ask(path, "HEAD").headers["Content-Length"] == str(size)
(node.home / "pending.txt").touch()
for name in "pending.txt", "blocks.log", "api.key", "..%2Fnode.key", "..%2Fnode%2Fblocks.txt", "blocks.txt%00":
    assert ask(f"/v1/files/{name}").status == 404, name
node.kill()

miner = HostedNode(create_network("segments", 1, "--segment-blocks", 4)[0].name, server)
miner.start("--alone", *options, listen="127.0.0.1", mine=True)
with laptop.entered():
    jotchain("submit", student(1), "--home", miner.home, "--node", URL)
    assert "Logged in" in jotchain("login", "--home", miner.home, "--node", URL)
assert "Logged in" in miner.cli("login")
check_clients(miner.home / "segments/blocks-000000.txt")

# A new node needs only the address of a torrent, because the tracker names the node as a peer.
miner.kill()
miner.start(*options)
assert miner.network in HostedNode("new", laptop).cli(
    "join", f"{URL}/v1/torrents/registration_blocks.torrent", "--only", "--listen", "0.0.0.0", "--no-lsd")
