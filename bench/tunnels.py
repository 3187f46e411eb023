#!/usr/bin/python3
"""Compares two nodes that are connected through HTTPS and Caddy with two that are connected directly.

Both networks are closed and on loopback.  In each, the first node mines, and both vote.  The second one has dialled,
and gets the writes.  The networks take turns, and each figure is a median."""
import argparse
import contextlib
import json
import pathlib
import re
import statistics
import sys
import time

sys.path.append(str(pathlib.Path(__file__).resolve().parents[1] / "tests/support"))
from attached import operator
from caddy import run_caddy
from certificates import Certificate
from harness import ENV, FOLDER, Node, course, fetch, wait_for, wait_until_idle

from files_tool.transfers import CLERK, register_contract, time_transfer, upload_large

ROW = "{:32}{:>10}{:>12}{:>8}  {}"
OPTIONS = "--api-rate", "0", "--file-quota", "100000"


def put_behind_caddy(node: Node, stack: contextlib.ExitStack) -> str:
    """Returns a link that has only the node's origin."""
    site = Certificate("site", "127.0.0.1", authority := Certificate("authority"))
    ENV["SSL_CERT_FILE"] = str(authority.path)
    (folder := FOLDER / "caddy").mkdir()
    origin = stack.enter_context(run_caddy(f"tls {site.path} {site.key}\nreverse_proxy {node.api}", folder, "https"))
    node.kill()
    node.start("--alone", *OPTIONS, "--api-port", node.api.rpartition(":")[2], "--api-proxy", "--api-origin", origin,
               "--api-origin", node.api)
    return re.sub(r"&x\.pe=[^&]+", "", node.magnet)


def start_network(way: str, stack: contextlib.ExitStack) -> list[Node]:
    first, second = Node(f"{way}_first"), Node(f"{way}_second")
    first.create_network(way, *CLERK.registration("registrar"), *second.new_wallet("witness,registrar"), closed=True)
    first.start("--alone", *OPTIONS)
    link = put_behind_caddy(first, stack) if way == "https" else first.magnet
    second.start("--member", "--vote", *OPTIONS, link=link, mine=False)
    register_contract(first)
    wait_for("two voters", lambda: first.status()["finality"]["voters"] == 2)
    wait_until_idle([first, second])
    assert {site.get("way", way) for site in second.get("/v1/sites")["sites"]} == {way}
    return [first, second]


def time_write(nodes: list[Node], number: int) -> float:
    token, _ = CLERK.sign(nodes[1], json.loads(course(number)))
    headers = {**operator(nodes[1]), "Content-Type": "application/jwt"}
    begin = time.monotonic()
    answer = json.loads(fetch(f"{nodes[1].api}/v1/tokens?wait=final", token.encode(), headers)[1])
    seconds = time.monotonic() - begin
    assert answer["final"], answer
    wait_until_idle(nodes)
    time.sleep(0.3)
    return seconds


def print_row(name: str, pairs: list[list[float]], target: str) -> None:
    direct, tunnelled = (statistics.median(pair[way] for pair in pairs) for way in (0, 1))
    print(ROW.format(name, f"{direct:.1f}", f"{tunnelled:.1f}", f"{tunnelled / direct:.2f}", target))


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("program", help="a release build of jotchain; it must be the first argument")
    parser.add_argument("--writes", type=int, default=40)
    parser.add_argument("--megabytes", type=int, default=1_000, help="of the file (default: 1000)")
    parser.add_argument("--rounds", type=int, default=3, help="of files")
    options = parser.parse_args()
    with contextlib.ExitStack() as stack:
        networks = [start_network(way, stack) for way in ("direct", "https")]
        writes = [[1000 * time_write(nodes, number) for nodes in networks] for number in range(options.writes)]
        speeds = [[options.megabytes / time_transfer(first, second, upload_large(first, options.megabytes))
                   for first, second in networks] for _ in range(options.rounds)]
    print(ROW.format("", "direct", "tunnelled", "ratio", "target"))
    print_row("lone write until final, ms", writes, "1.3 or less")
    print_row("file, MB per second", speeds, "0.5 or more")


if __name__ == "__main__":
    main()
