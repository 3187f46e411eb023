#!/usr/bin/python3
"""Measures nodes with many records of one private value each: the heap, the start, a backup, a restore and joining.
With --before, an older program does the same in a network of its own, except for replacing the values."""
import argparse
import functools
import json
import os
import pathlib
import random
import re
import shutil
import signal
import subprocess
import sys
import time
from collections.abc import Callable

parser = argparse.ArgumentParser(description=__doc__)
parser.add_argument("program", help="a release build of jotchain; it must be the first argument")
parser.add_argument("--before", help="an older jotchain")
parser.add_argument("--records", type=int, default=1_000_000)
parser.add_argument("--replacements", type=int, default=3, help="how often each value is replaced")
parser.add_argument("--only-heap", action="store_true", help="leave out the backup and the joining nodes")
parser.add_argument("--idle-seconds", type=int, default=35,
                    help="before a figure of the heap; a node returns free memory within the default of 35")
OPTIONS = parser.parse_args()

sys.path.append(str(pathlib.Path(__file__).resolve().parents[1] / "tests/support"))
import harness  # noqa: E402
from wallets import Wallet  # noqa: E402

from register_tool.record_server import CLERK, Server  # noqa: E402

FEW_RECORDS = min(10_000, OPTIONS.records // 2)
PATIENCE_SECONDS = 7_200
LIST = "/v1/private/students?limit=25"
OUTSIDER, READER = Wallet("bob"), Wallet("carol")
Figures = dict[str, float]


def read_heap(pid: int) -> float:
    """Returns MiB.  Mapped files do not count, because the kernel can drop them."""
    found = re.search(r"RssAnon:\s*(\d+)", pathlib.Path(f"/proc/{pid}/status").read_text())
    return int(found[1]) / 1024 if found else 0


def read_idle_heap(node: harness.Node) -> float:
    time.sleep(OPTIONS.idle_seconds)
    return read_heap(node.process.pid)


def watch(name: str, pid: int, is_done: Callable[[], object]) -> Figures:
    """Returns the time until the process is done, and its largest heap."""
    begin, peak = time.monotonic(), 0.0
    while True:
        peak = max(peak, read_heap(pid))
        if is_done():
            return {f"{name}, s": time.monotonic() - begin, f"{name}, most MiB": peak}
        assert time.monotonic() < begin + PATIENCE_SECONDS, name
        time.sleep(0.1)


def watch_command(name: str, *arguments: object) -> Figures:
    process = subprocess.Popen([harness.JOTCHAIN, *map(str, arguments)], env=harness.ENV, stdout=subprocess.DEVNULL)
    figures = watch(name, process.pid, lambda: process.poll() is not None)
    assert process.returncode == 0, arguments
    return figures


def write(server: Server, action: str, numbers: range) -> None:
    server.submit_all(action, (numbers[i:i + 64] for i in range(0, len(numbers), 64)))
    harness.wait_until_idle([server.node], PATIENCE_SECONDS)
    harness.wait_for("the search", lambda: server.request(LIST + "&q=mar")[0] == 200, PATIENCE_SECONDS)


def restart(server: Server) -> tuple[float, float]:
    """Returns the seconds until the node lists records with their values, and until it searches them."""
    server.node.kill(signal.SIGTERM)
    begin = time.monotonic()
    server.node.launch("--alone", "--api-rate", 0, port=server.node.port)
    harness.wait_for("the start", lambda: server.node.event("ready", server.node.launch_offset), PATIENCE_SECONDS)
    server.key = server.node.wait_until_ready().api_key()

    def wait_for_answer(path: str) -> float:
        harness.wait_for(path, lambda: server.request(path)[0] == 200, PATIENCE_SECONDS)
        return time.monotonic() - begin
    return wait_for_answer(LIST), wait_for_answer(LIST + "&q=mar")


def join(name: str, wallet: Wallet, source: harness.Node) -> harness.Node:
    node = harness.Node(f"{source.name}-{name}")
    node.cli("wallet", "import", wallet.file)
    return node.launch("--member", link=source.magnet, mine=False)


def watch_newcomer(name: str, node: harness.Node, height: int, values: int) -> Figures:
    @functools.cache
    def find_api() -> str:
        return str(node.wait_until_ready().api)

    def has_caught_up() -> bool:
        try:
            status = json.loads(harness.fetch(find_api() + "/v1/status")[1])
        except OSError:  # it reopens its files after it has validated the history
            return False
        return bool(status.get("read_model", {}).get("height", -1) >= height and "history" not in status
                    and status.get("private", {}).get("values") == values)
    return watch(name, node.process.pid, has_caught_up)


def measure_newcomers(source: harness.Node, outsider: harness.Node) -> Figures:
    height = source.status()["height"]
    figures = watch_newcomer("catching up without the role", outsider.launch("--member", mine=False), height, 0)
    figures["heap without the role, MiB"] = read_idle_heap(outsider)
    outsider.kill()
    reader = join("reader", READER, source)
    figures |= watch_newcomer("joining as a reader", reader, height, OPTIONS.records)
    reader.kill()
    for node in outsider, reader:
        shutil.rmtree(node.home)
    return figures


def measure_backup(source: harness.Node) -> Figures:
    backup, restored = harness.FOLDER / "backup", harness.FOLDER / "restored"
    figures = watch_command("backup", "backup", backup, "--home", source.home)
    figures |= watch_command("restore", "restore", backup, "--home", restored, "--old-node-is-gone")
    for folder in backup, restored:
        shutil.rmtree(folder)
    return figures


def measure(name: str, program: str, replacements: int) -> Figures:
    random.seed(1)
    harness.JOTCHAIN = program
    genesis = harness.Node(f"{name}-genesis").create_network(
        "bench", *CLERK.registration("registrar"), *OUTSIDER.registration("registrar"),
        *READER.registration("reads_students"))
    server = Server(name, genesis)
    outsider = join("outsider", OUTSIDER, server.node).wait_until_ready()
    figures = {"empty heap without the role, MiB": read_idle_heap(outsider),
               "empty heap of a reader, MiB": read_heap(server.node.process.pid)}
    outsider.kill()
    write(server, "register_student", range(FEW_RECORDS))
    figures[f"start with {FEW_RECORDS:,} records, s"] = restart(server)[0]
    write(server, "register_student", range(FEW_RECORDS, OPTIONS.records))
    figures["start, s"], figures["start until a private search, s"] = restart(server)
    figures["heap of a reader, MiB"] = heap = read_idle_heap(server.node)
    figures["  for each value, bytes"] = (heap - figures["empty heap of a reader, MiB"]) * 2**20 / OPTIONS.records
    if not OPTIONS.only_heap:
        figures |= measure_backup(server.node) | measure_newcomers(server.node, outsider)
    print(f"{name}: {figures}", file=sys.stderr, flush=True)
    for _ in range(replacements):
        write(server, "update_student", range(OPTIONS.records))
    if replacements:
        figures[f"heap after {replacements} replacements, MiB"] = read_idle_heap(server.node)
        figures["start after them, s"] = restart(server)[0]
        figures["heap after that start, MiB"] = read_idle_heap(server.node)
    server.close()
    return figures


def main() -> None:
    now = measure("now", os.path.abspath(OPTIONS.program), OPTIONS.replacements)
    before = measure("before", OPTIONS.before, 0) if OPTIONS.before else {}
    print(f"{f'{OPTIONS.records:,} records':42}{'now':>9}" + (f"{'before':>9}{'ratio':>7}" if before else ""))
    for name, figure in now.items():
        compared = f"{before[name]:9.1f}{figure / before[name]:7.2f}" if name in before else ""
        print(f"{name:42}{figure:9.1f}{compared}")


main()
