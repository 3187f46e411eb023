#!/usr/bin/python3
"""Measures how fast an attached file reaches a second node on loopback, and compares that with libtorrent alone.
It needs an idle machine, and free space for four times the file."""
import argparse
import os
import pathlib
import re
import sys
import threading
import time

import libtorrent

sys.path.append(str(pathlib.Path(__file__).resolve().parents[1] / "tests/support"))
from attached import stored_path
from harness import FOLDER, Node, fetch, wait_until_idle

from files_tool.transfers import CLERK, register_contract, seconds_until, time_transfer, upload_large

ROW = "{:44}{:>10}{:>12}{:>8}  {}"
# As in the node.
SETTINGS = {"listen_interfaces": "127.0.0.1:0", "enable_dht": False, "enable_lsd": False, "enable_upnp": False,
            "enable_natpmp": False, "enable_outgoing_utp": False, "out_enc_policy": 2, "in_enc_policy": 2}


def memory_mb(node: Node) -> float:
    """Leaves out mapped files, whose pages belong to the cache of the kernel."""
    return int(re.findall(r"RssAnon:\s+(\d+)", pathlib.Path(f"/proc/{node.process.pid}/status").read_text())[0]) / 1000


def start_nodes() -> list[Node]:
    first, second = Node("first"), Node("second")
    first.create_network("files", *CLERK.registration("registrar"), *second.new_wallet("registrar"))
    first.start("--alone", "--api-rate", 0)
    register_contract(first)
    nodes = [first, second.start("--member", link=first.magnet, mine=False)]
    wait_until_idle(nodes)
    return nodes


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


def measure_transfer(megabytes: int) -> None:
    first, second = nodes = start_nodes()
    before = [memory_mb(node) for node in nodes]
    extra, is_over = [0.0], threading.Event()

    def watch_memory() -> None:
        while not is_over.wait(0.05):
            extra.append(max(memory_mb(node) - own for node, own in zip(nodes, before, strict=True)))

    watcher = threading.Thread(target=watch_memory, daemon=True)
    watcher.start()
    value = upload_large(first, megabytes)
    seconds = time_transfer(first, second, value)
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


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("program", help="a release build of jotchain; it must be the first argument")
    parser.add_argument("--megabytes", type=int, default=1_000, help="of the file (default: 1000)")
    measure_transfer(parser.parse_args().megabytes)


if __name__ == "__main__":
    main()
