#!/usr/bin/python3
"""Measures what attached files cost, and prints the ratios with their targets.  It needs an idle machine, and free
space for four times the large file."""
import argparse
import hashlib
import http.client
import json
import os
import pathlib
import re
import signal
import statistics
import sys
import threading
import time
from collections.abc import Callable
from typing import Any, NamedTuple

import libtorrent

sys.path.append(str(pathlib.Path(__file__).resolve().parents[1] / "tests/support"))
from attached import download, operator, stored_path, wait_for_files
from harness import FOLDER, Node, cache_passphrase_keys, fetch, wait_for, wait_until_idle
from wallets import Wallet, post

CONTRACT = """contract papers version 1;
collection papers: { scan: SCAN };
action put_paper(id: string(1..20), scan: SCAN) { papers[id] = { scan }; }
"""
NO_FILE = "{ other: string(64..64), size: int, sha256: string(64..64), type: string(1..127), name: string(1..255) }"
ACTIONS = 64  # in one transaction
ROW = "{:44}{:>10}{:>12}{:>8}  {}"
# As in the node.
SETTINGS = {"listen_interfaces": "127.0.0.1:0", "enable_dht": False, "enable_lsd": False, "enable_upnp": False,
            "enable_natpmp": False, "enable_outgoing_utp": False, "out_enc_policy": 2, "in_enc_policy": 2}
CLERK = Wallet("alice")


class Idle(NamedTuple):
    start_seconds: float
    cpu_percent: float
    memory_mb: float


def memory_mb(node: Node) -> float:
    """Leaves out mapped files, whose pages belong to the cache of the kernel."""
    return int(re.findall(r"RssAnon:\s+(\d+)", pathlib.Path(f"/proc/{node.process.pid}/status").read_text())[0]) / 1000


def cpu_seconds(node: Node) -> float:
    tasks = pathlib.Path(f"/proc/{node.process.pid}/task").glob("*/schedstat")
    return sum(int(task.read_text().split()[0]) for task in tasks) / 1e9


def create_node(name: str, *options: str) -> Node:
    node = Node(name)
    node.cli("wallet", "new")
    node.cli("network", "create", "--name", name, "--single-admin", "--difficulty", 256,
             *CLERK.registration("registrar"), *options)
    return node


def start_with_contract(node: Node, scan: str) -> None:
    (FOLDER / "papers.jot").write_text(CONTRACT.replace("SCAN", scan))
    node.start("--alone", "--api-rate", 0)
    node.cli("contract", "register", FOLDER / "papers.jot")


def put_papers(node: Node, first: int, values: list[dict[str, Any]]) -> None:
    actions = ({"action": "put_paper", "id": str(first + i), "scan": value} for i, value in enumerate(values))
    answer = post(node, *CLERK.sign(node, *actions))
    assert answer["status"] == "pending", answer


def seconds_until(is_done: Callable[[], object]) -> float:
    begin = time.monotonic()
    while not is_done():
        assert time.monotonic() - begin < 3_600, "The transfer does not end."
        time.sleep(0.005)
    return time.monotonic() - begin


def upload_large(node: Node, megabytes: int) -> dict[str, Any]:
    connection = http.client.HTTPConnection(node.api.removeprefix("http://"))
    connection.request("POST", "/v1/files", (os.urandom(10 ** 6) for _ in range(megabytes)), {
        **operator(node), "Content-Type": "application/octet-stream", "Content-Length": str(megabytes * 10 ** 6)})
    value: dict[str, Any] = json.load(connection.getresponse())
    assert "@file" in value, value
    return value


def time_libtorrent(torrent: bytes, source: pathlib.Path) -> float:
    """Like a node, the seed checks each piece when it is first requested, and the receiver syncs the file."""
    seed, receiver = libtorrent.session(SETTINGS), libtorrent.session(SETTINGS)
    info = libtorrent.torrent_info({name: value for name, value in libtorrent.bdecode(torrent).items()
                                    if name != b"announce"})
    seeded = seed.add_torrent({"ti": info, "save_path": str(source.parent),
                               "flags": libtorrent.torrent_flags.seed_mode})
    seconds_until(lambda: seeded.status().is_seeding)
    link = libtorrent.parse_magnet_uri(f"{libtorrent.make_magnet_uri(info)}&x.pe=127.0.0.1:{seed.listen_port()}")
    link.save_path, link.flags = str(FOLDER / "libtorrent"), libtorrent.torrent_flags.paused
    begin = time.monotonic()
    fetched = receiver.add_torrent(link)
    fetched.resume()
    seconds_until(lambda: fetched.status().is_seeding)
    with (FOLDER / "libtorrent" / source.name).open("rb") as file:
        os.fsync(file.fileno())
    return time.monotonic() - begin


def measure_transfer(megabytes: int) -> list[bool]:
    second = Node("second")
    first = create_node("first", *second.new_wallet("registrar"))
    start_with_contract(first, "file(2 GiB)")
    nodes = [first, second.start("--member", link=first.magnet, mine=False)]
    wait_until_idle(nodes)
    before = [memory_mb(node) for node in nodes]
    extra, is_over = [0.0], threading.Event()

    def watch_memory() -> None:
        while not is_over.wait(0.05):
            extra.append(max(memory_mb(node) - own for node, own in zip(nodes, before, strict=True)))

    watcher = threading.Thread(target=watch_memory, daemon=True)
    watcher.start()
    value = upload_large(first, megabytes)
    put_papers(first, 0, [value])
    seconds = seconds_until(stored_path(second, value).exists)
    is_over.set()
    watcher.join()
    torrent = fetch(f"{first.api}/v1/files/{value['@file']}/torrent")[1]
    for node in nodes:
        node.kill()
    alone = time_libtorrent(torrent, stored_path(first, value))
    print(ROW.format(f"{megabytes:,} MB, from submit to the second disk", "jotchain", "libtorrent", "ratio", "target"))
    print(ROW.format("  MB per second", f"{megabytes / seconds:.0f}", f"{megabytes / alone:.0f}",
                     f"{alone / seconds:.2f}", "0.7 or more"))
    print(ROW.format("  extra memory of a node, with the upload, MB", f"{max(extra):.0f}", "", "", "under 100"))
    return [alone / seconds >= 0.7, max(extra) < 100]


def measure_idle(count: int, has_files: bool, seconds: int) -> Idle:
    """The files are placed as by a restore, so the node also scrubs them all the time."""
    node = create_node(f"{'with' if has_files else 'without'}{count}")
    values = []
    for number in range(count):
        content = f"{number:1000}".encode()
        root = hashlib.sha256(content).hexdigest()
        values.append({"@file" if has_files else "other": root, "size": len(content), "sha256": root,
                       "type": "text/plain", "name": f"{number}.txt"})
        if has_files:
            stored_path(node, values[-1]).parent.mkdir(parents=True, exist_ok=True)
            stored_path(node, values[-1]).write_bytes(content)
    start_with_contract(node, "file" if has_files else NO_FILE)
    for first in range(0, count, ACTIONS):
        put_papers(node, first, values[first:first + ACTIONS])
        wait_for("room in the pool", lambda: node.status()["pending"] < 32)
    height = wait_until_idle([node])["height"]
    wait_for("the read model", lambda: node.status()["read_model"]["height"] >= height, 300)
    wait_for_files(node, only_here=count if has_files else 0)
    time.sleep(count / 2_000 if has_files else 0)  # the node reviews each new file once, 2,560 per second
    starts = []
    for _ in range(5):
        node.kill(signal.SIGTERM)
        begin = time.monotonic()
        node.start("--alone")
        if has_files:
            download(node, values[-1])
        starts.append(time.monotonic() - begin)
    time.sleep(seconds / 4)
    used = cpu_seconds(node)
    time.sleep(seconds)
    result = Idle(statistics.median(starts), 100 * (cpu_seconds(node) - used) / seconds, memory_mb(node))
    node.kill()
    return result


def compare_idle(count: int, seconds: int) -> list[bool]:
    pairs = list(zip(measure_idle(count, True, seconds), measure_idle(count, False, seconds), strict=True))
    print(ROW.format(f"{count:,} records", "files", "no files", "ratio", "target"))
    for name, (files, plain) in zip(("start, s", "idle processor, %", "memory, MB"), pairs, strict=True):
        print(ROW.format("  " + name, f"{files:.2f}", f"{plain:.2f}", f"{files / plain:.2f}", "2 or less"))
    return [files <= 2 * plain for files, plain in pairs]


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("program")
    parser.add_argument("--megabytes", type=int, default=1_000, help="of the large file; 0 leaves it out")
    parser.add_argument("--counts", type=int, nargs="*", default=[10_000, 100_000], help="of small files")
    parser.add_argument("--idle-seconds", type=int, default=20)
    options = parser.parse_args()
    cache_passphrase_keys()  # opening the wallet would hide the rest of a start
    results = measure_transfer(options.megabytes) if options.megabytes else []
    for count in options.counts:
        results += compare_idle(count, options.idle_seconds)
    return 0 if all(results) else 1


if __name__ == "__main__":
    sys.exit(main())
