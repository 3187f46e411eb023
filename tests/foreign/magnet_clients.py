"""Other BitTorrent clients download the genesis file with only a magnet link.  Transmission uses the v1 link, which
contains the tracker of the node.  Debian's libtorrent uses the v2 link, which contains the address of the node.
Each client runs in its own network namespace."""
import atexit
import hashlib
import json
import os
import pathlib
import re
import shutil
import signal
import subprocess
import sys

from harness import ENV, FOLDER, JOTCHAIN, create_network, wait_for

MISSING = 77
TOOLS = ("ip", "transmission-cli")
BY_LIBTORRENT = """
import sys
import libtorrent
folder, link = sys.argv[1:]
session = libtorrent.session({"listen_interfaces": "0.0.0.0:6881"})
parameters = libtorrent.parse_magnet_uri(link)
parameters.save_path = folder
torrent = session.add_torrent(parameters)
while not torrent.status().is_seeding:
    session.wait_for_alert(200)
    session.pop_alerts()
"""


def skip(why):
    print("skipped:", why)
    sys.exit(MISSING)


if os.geteuid() != 0:
    skip("network namespaces need root")
for tool in TOOLS:
    if not shutil.which(tool):
        skip(f"{tool} is not installed")
if subprocess.run(["/usr/bin/python3", "-c", "import libtorrent"], capture_output=True).returncode:
    skip("python3-libtorrent is not installed")

spaces, running = [], []


def ip(*words):
    result = subprocess.run(["ip", *words], capture_output=True, text=True, timeout=20)
    assert result.returncode == 0, (words, result.stderr)


def tidy_up():
    for process in running:
        process.kill()
        process.wait(20)
    for name in spaces:
        subprocess.run(["ip", "netns", "delete", name], capture_output=True, timeout=20)


atexit.register(tidy_up)
signal.signal(signal.SIGTERM, lambda *_: sys.exit(1))


def space(role):
    name = f"jot{os.getpid()}{role}"
    result = subprocess.run(["ip", "netns", "add", name], capture_output=True, text=True, timeout=20)
    if result.returncode:
        skip(f"cannot create a network namespace: {result.stderr.strip()}")
    spaces.append(name)
    ip("-n", name, "link", "set", "lo", "up")
    return name


def cable(hub, other, number):
    """Connects two network namespaces."""
    ip("-n", hub, "link", "add", f"e{number}", "type", "veth", "peer", "name", "e0", "netns", other)
    for name, end, address in ((hub, f"e{number}", 1), (other, "e0", 2)):
        ip("-n", name, "address", "add", f"10.77.{number}.{address}/24", "dev", end)
        ip("-n", name, "link", "set", end, "up")


def inside(name, *command, log):
    """Starts a program in a network namespace.  `ip` replaces itself by the program, so the process ids are equal."""
    process = subprocess.Popen(["ip", "netns", "exec", name, *map(str, command)], env=ENV,
                               stdin=subprocess.DEVNULL, stdout=log, stderr=log)
    running.append(process)
    return process


node_space, transmission_space, libtorrent_space = space("n"), space("t"), space("l")
cable(node_space, transmission_space, 1)
cable(node_space, libtorrent_space, 2)

founder = create_network("clients")[0]
founder.log = open(FOLDER / "founder.log", "a")
founder.process = inside(node_space, JOTCHAIN, "node", "--home", founder.home, "--listen", "0.0.0.0",
                         "--api", "0.0.0.0", "--json", log=founder.log)
ready = wait_for("the node to be ready", lambda: founder.event("ready"), 60)
result = subprocess.run(["ip", "netns", "exec", node_space, JOTCHAIN, "network", "show", "--json", "--home",
                         founder.home], env=ENV, capture_output=True, text=True, timeout=60)
assert result.returncode == 0, result.stderr
facts = json.loads(result.stdout)
assert facts["id"] == ready["network"] and facts["magnet"] == ready["magnet"]
trackers = re.findall(r"&tr=([^&]+)", facts["magnet_v1"])
assert len(trackers) == 2 and "&tr=" not in facts["magnet"], facts

genesis = (founder.home / "registration_blocks.txt").read_bytes()
# By default, Transmission first tries uTP, and stops that some time after the first UDP packet has arrived.  Here none
# arrives, because there is no DHT.
conf = FOLDER / "transmission.conf"
conf.mkdir()
(conf / "settings.json").write_text('{"utp-enabled": false}')
(FOLDER / "by_libtorrent.py").write_text(BY_LIBTORRENT)


def check_download(client, space, link, *command):
    folder = FOLDER / client
    folder.mkdir()
    file = folder / "registration_blocks.txt"
    log = open(FOLDER / f"{client}.log", "a")
    process = inside(space, *command, folder, link, log=log)
    restarts = 0

    def is_complete():
        nonlocal process, restarts
        has_exited = process.poll() is not None
        complete = file.exists() and file.read_bytes() == genesis
        if has_exited and not complete:
            # transmission-cli sometimes crashes at the start.  It also exits if it looks at the torrent during the
            # pause that follows the arrival of the metadata.
            assert client == "transmission" and restarts < 4, pathlib.Path(log.name).read_text()
            restarts += 1
            process = inside(space, *command, folder, link, log=log)
        return complete

    try:
        wait_for(f"{client} to download {link}", is_complete, 90)
    except AssertionError:
        print(pathlib.Path(log.name).read_text().replace("\r", "\n")[-2000:])
        raise
    # The id of the network is the hash of its first block, so the file can be checked with it.
    first = file.read_bytes().split(b"\n", 1)[0]
    assert hashlib.sha256(first).hexdigest() == facts["id"]
    assert facts["id"] in founder.cli("verify", file)


assert facts["magnet_v1"].startswith("magnet:?xt=urn:btih:")
check_download("transmission", transmission_space, facts["magnet_v1"], "transmission-cli", "-g", conf, "-w")
assert facts["magnet"].startswith("magnet:?xt=urn:btmh:1220")
check_download("libtorrent", libtorrent_space, facts["magnet"], "/usr/bin/python3", FOLDER / "by_libtorrent.py")
