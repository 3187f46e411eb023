#!/usr/bin/python3
"""Measures an open and a closed network of four nodes, one after the other, and prints the ratios with their targets.
It needs an idle machine for about three minutes."""
import argparse
import pathlib
import shutil
import sys
import tempfile
import time
from typing import Any, NamedTuple

from peers_tool import LoadError
from peers_tool.networks import FLOOD_RATE, PENDING_MAX, TUNED

from load_tool.command import measure, run
from load_tool.nodes import Node, wait_until

SEGMENT_BYTES = 2 << 20  # so that most blocks of a short run are in files
ROW = "{:42}{:>10}{:>10}{:>8}  {}"


class Figures(NamedTuple):
    per_second: float
    newcomer_seconds: float
    disk_mib: float


def time_newcomer(node: Node, source: Node) -> float:
    """Empties the data directory of the node except for its keys, and lets it validate all blocks again."""
    node.stop()
    for path in node.home.iterdir():
        if path.is_dir():
            shutil.rmtree(path)
        elif path.suffix != ".jwe":
            path.unlink()
    height = source.status()["height"]
    start = time.monotonic()
    node.start("join", source.ready["magnet"], "--full", "--member", "--read-model", "off")
    wait_until("the newcomer has all blocks", lambda: node.status()["height"] >= height)
    return time.monotonic() - start


def measure_network(nodes: list[Any], tokens: Any, options: argparse.Namespace) -> Figures:
    result = measure(nodes, tokens, options)
    if result["failures"]:
        raise LoadError(" ".join(result["failures"]))
    seconds = time_newcomer(nodes[-1], nodes[0])
    nodes[0].stop()
    size = sum(path.stat().st_size for path in nodes[0].home.rglob("*") if path.is_file())
    return Figures(result["final"] / result["seconds_until_all_final"], seconds, size / 2**20)


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("program")
    parser.add_argument("--transactions", type=int, default=40_000, help="for each network (default: 40000)")
    parser.add_argument("--wallets", type=int, default=200, help="wallets that send them (default: 200)")
    options = parser.parse_args()
    if options.transactions < 1 or options.wallets < 1:
        parser.error("--transactions and --wallets must be at least 1.")
    rate = min(FLOOD_RATE, options.transactions, 100 * options.wallets)
    arguments = [f"--program={options.program}", *TUNED, f"--set=segment_bytes_max={SEGMENT_BYTES}", f"--rate={rate}",
                 f"--seconds={options.transactions // rate}", f"--wallets={options.wallets}", "--read-model=off",
                 f"--pending-max={PENDING_MAX}", "--max-lag=120", "--grace=120"]
    with tempfile.TemporaryDirectory(dir=pathlib.Path(options.program).parent) as folder:
        try:
            plain = run([*arguments, f"--folder={folder}/open"], measure_network)
            closed = run([*arguments, f"--folder={folder}/closed", "--closed"], measure_network)
        except LoadError as error:
            print(error, file=sys.stderr)
            return 3
    print(ROW.format("", "closed", "open", "ratio", "target"))
    rows = ("final transactions per second", 0.9), ("seconds of a newcomer", 1.25), ("MiB in a data directory", 2)
    for (title, target), new, old in zip(rows, closed, plain, strict=True):
        is_met = new / old >= target if target < 1 else new / old <= target
        print(ROW.format(title, f"{new:,.1f}", f"{old:,.1f}", f"{new / old:.2f}",
                         f"at {'least' if target < 1 else 'most'} {target:g}: {'met' if is_met else 'missed'}"))
    return 0


if __name__ == "__main__":
    sys.exit(main())
