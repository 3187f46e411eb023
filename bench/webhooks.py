#!/usr/bin/python3
"""Measures a network of four nodes without a webhook, with one on its first node, and with one whose receiver is down.
The receiver is nginx.  It needs an idle machine for about ten minutes."""
import argparse
import contextlib
import functools
import pathlib
import shutil
import socket
import statistics
import subprocess
import sys
import tempfile
import time
from collections.abc import Iterator
from typing import Any, NamedTuple

from peers_tool import LoadError
from peers_tool.networks import FLOOD_RATE, PENDING_MAX, TUNED

from load_tool.command import measure, run
from load_tool.nodes import wait_until
from load_tool.usage import read_heap_kib

WALLETS = 200
SETTLE_SECONDS = 10  # in which a node saves its blocks and returns their memory
ROW = "{:52}{:>10}{:>10}{:>8}  {}"


class Figures(NamedTuple):
    final_per_second: float
    delivered_per_second: float
    heap_mib: float


@contextlib.contextmanager
def reserve_port() -> Iterator[int]:
    """The socket does not listen, so connections are refused unless nginx uses the port."""
    with socket.socket() as reservation:
        reservation.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEADDR, 1)
        reservation.bind(("127.0.0.1", 0))
        yield reservation.getsockname()[1]


@contextlib.contextmanager
def run_receiver(folder: str, port: int) -> Iterator[None]:
    paths = " ".join(f"{kind}_temp_path {kind};" for kind in ("client_body", "proxy", "fastcgi", "uwsgi", "scgi"))
    pathlib.Path(folder, "nginx.conf").write_text(f"""daemon off; master_process off; pid nginx.pid; events {{}}
        http {{ access_log off; {paths} server {{ listen 127.0.0.1:{port}; return 204; }} }}""")
    program = shutil.which("nginx") or "/usr/sbin/nginx"
    with subprocess.Popen([program, "-p", folder, "-c", "nginx.conf", "-e", "stderr"]) as process:
        try:
            yield
        finally:
            process.kill()


def measure_network(port: int | None, is_up: bool, nodes: list[Any], tokens: Any,
                    options: argparse.Namespace) -> Figures:
    node = nodes[0]
    if port:
        node.run_command("webhook", "add", "bench", f"http://127.0.0.1:{port}/")
        wait_until("the node has the webhook", lambda: "webhooks" in node.status())
    start = time.monotonic()
    result = measure(nodes, tokens, options)
    if result["failures"]:
        raise LoadError(" ".join(result["failures"]))
    final = node.status()["finality"]["final"]["height"]
    if is_up:
        wait_until("all changes are delivered", lambda: node.status()["webhooks"][0]["height"] >= final)
    delivered = result["final"] / (time.monotonic() - start) if is_up else 0
    time.sleep(SETTLE_SECONDS)
    return Figures(result["final"] / result["seconds_until_all_final"], delivered, read_heap_kib(node) / 1_024)


def print_row(title: str, new: float, old: float, target: float) -> None:
    is_met = new / old >= target if target < 1 else new / old <= target
    print(ROW.format(title, f"{new:,.1f}", f"{old:,.1f}", f"{new / old:.2f}",
                     f"at {'least' if target < 1 else 'most'} {target:g}: {'met' if is_met else 'missed'}"))


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("program")
    parser.add_argument("--rounds", type=int, default=3, choices=range(1, 10), help="whose median counts (default: 3)")
    options = parser.parse_args()
    runs: list[list[Figures]] = [[], [], []]
    with (tempfile.TemporaryDirectory(dir=pathlib.Path(options.program).resolve().parent) as folder,
          reserve_port() as up, reserve_port() as down, run_receiver(folder, up)):
        arguments = [f"--program={options.program}", f"--folder={folder}/network", *TUNED, f"--rate={FLOOD_RATE}",
                     "--seconds=2", f"--wallets={WALLETS}", "--read-model=off", f"--pending-max={PENDING_MAX}",
                     "--max-lag=120", "--grace=120"]
        try:
            for _ in range(options.rounds):
                for figures, port in zip(runs, (None, up, down), strict=True):
                    figures.append(run(arguments, functools.partial(measure_network, port, port == up)))
        except LoadError as error:
            print(error, file=sys.stderr)
            return 3
    plain, working, failing = (Figures(*(statistics.median(column) for column in zip(*figures, strict=True)))
                               for figures in runs)
    print(ROW.format("", "webhook", "none", "ratio", "target"))
    print_row("final transactions per second", working.final_per_second, plain.final_per_second, 0.9)
    print_row(f"MiB of heap while {2 * FLOOD_RATE:,} changes wait", failing.heap_mib, plain.heap_mib, 1.1)
    print(f"From the first transaction to the last delivery, {working.delivered_per_second:,.0f} arrived per second.")
    return 0


if __name__ == "__main__":
    sys.exit(main())
