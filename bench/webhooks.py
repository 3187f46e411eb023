#!/usr/bin/python3
"""Measures a network of four nodes without a webhook, with one, and with one whose receiver is down.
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
from concurrent.futures import ThreadPoolExecutor, wait
from typing import Any, NamedTuple

from peers_tool import LoadError
from peers_tool.networks import FLOOD_RATE, PENDING_MAX, TUNED

from load_tool.command import measure, run
from load_tool.nodes import wait_until
from load_tool.usage import Usage, read_heap_kib

WALLETS = 200
CHANGES = 40_000
STEADY_RATE = 500  # after a flood, the heap would depend more on the longest queue than on the webhook
ROW = "{:52}{:>10}{:>10}{:>8}  {}"


class Flood(NamedTuple):
    final_per_second: float
    delivered_per_second: float
    delivery_us: float
    ledger_us: float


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


def add_webhook(node: Any, port: int) -> None:
    node.run_command("webhook", "add", "bench", f"http://127.0.0.1:{port}/")
    wait_until("the node has the webhook", lambda: "webhooks" in node.status())


def send_load(nodes: list[Any], tokens: Any, options: argparse.Namespace) -> Any:
    result = measure(nodes, tokens, options)
    if result["failures"]:
        raise LoadError(" ".join(result["failures"]))
    return result


def measure_flood(port: int | None, nodes: list[Any], tokens: Any, options: argparse.Namespace) -> Flood:
    node = nodes[0]
    if port:
        add_webhook(node, port)
    start, before = time.monotonic(), Usage(node)
    result = send_load(nodes, tokens, options)
    final = node.status()["finality"]["final"]["height"]
    if port:
        wait_until("all changes are delivered", lambda: node.status()["webhooks"][0]["height"] >= final)
    delivery_us = Usage(node).describe_since(before, result["final"])["threads_us"].get("webhook", 0)
    ledger_us = sum(each["cpu_us"] - each["threads_us"].get("webhook", 0) for each in result["nodes"])
    return Flood(result["final"] / result["seconds_until_all_final"], result["final"] / (time.monotonic() - start),
                 delivery_us, ledger_us)


def measure_outage(port: int, nodes: list[Any], tokens: Any, options: argparse.Namespace) -> list[list[float]]:
    """Returns the median MiB of heap of two nodes that do not mine, for each quarter of the load.  The first of them
    has the webhook."""
    add_webhook(nodes[1], port)
    samples: list[list[float]] = []
    with ThreadPoolExecutor(1) as executor:
        load = executor.submit(send_load, nodes, tokens, options)
        while wait([load], timeout=0.5).not_done and len(samples) < 2 * options.seconds:
            samples.append([read_heap_kib(node) / 1_024 for node in nodes[1:3]])
        load.result()
    if not nodes[1].status()["webhooks"][0].get("problem"):
        raise LoadError("The webhook has not failed.")
    size = len(samples) // 4
    return [[statistics.median(column) for column in zip(*samples[quarter * size:][:size], strict=True)]
            for quarter in range(4)]


def print_row(title: str, new: float, old: float, target: float) -> None:
    is_met = new / old >= target if target < 1 else new / old <= target
    print(ROW.format(title, f"{new:,.1f}", f"{old:,.1f}", f"{new / old:.2f}",
                     f"at {'least' if target < 1 else 'most'} {target:g}: {'met' if is_met else 'missed'}"))


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("program")
    parser.add_argument("--rounds", type=int, default=5, choices=range(1, 10), help="whose median counts (default: 5)")
    options = parser.parse_args()
    runs: list[list[Flood]] = [[], []]
    with (tempfile.TemporaryDirectory(dir=pathlib.Path(options.program).resolve().parent) as folder,
          reserve_port() as up, reserve_port() as down, run_receiver(folder, up)):
        common = [f"--program={options.program}", f"--folder={folder}/network", *TUNED, f"--wallets={WALLETS}",
                  "--read-model=off", f"--pending-max={PENDING_MAX}", "--max-lag=120", "--grace=120"]
        flood, steady = ([*common, f"--rate={rate}", f"--seconds={CHANGES // rate}"]
                         for rate in (FLOOD_RATE, STEADY_RATE))
        try:
            for _ in range(options.rounds):
                for figures, port in zip(runs, (None, up), strict=True):
                    figures.append(run(flood, functools.partial(measure_flood, port)))
            quarters = run(steady, functools.partial(measure_outage, down))
        except LoadError as error:
            print(error, file=sys.stderr)
            return 3
    plain, working = (Flood(*(statistics.median(column) for column in zip(*figures, strict=True))) for figures in runs)
    print(ROW.format("", "webhook", "none", "ratio", "target"))
    print_row("final transactions per second", working.final_per_second, plain.final_per_second, 0.9)
    for number, (failing, other) in enumerate(quarters, 1):
        print_row(f"MiB of heap while up to {number * CHANGES // 4:,} changes wait", failing, other, 1.1)
    print("Ratio of each round:", *(f"{new.final_per_second / old.final_per_second:.2f}"
                                    for old, new in zip(*runs, strict=True)))
    print(f"From the first transaction to the last delivery, {working.delivered_per_second:,.0f} arrived per second.")
    print(f"A delivery took {working.delivery_us:.0f} µs of CPU, and its transaction {working.ledger_us:.0f} µs on all "
          "nodes together.")
    return 0


if __name__ == "__main__":
    sys.exit(main())
