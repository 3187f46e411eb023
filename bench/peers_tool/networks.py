"""Measures networks of jotchain with the parts of scripts/load.  All nodes vote, and one of them mines."""
import argparse
import contextlib
import functools
import hashlib
import http.client
import json
import math
import pathlib
import statistics
import time
from typing import Any, NamedTuple

from load_tool import LoadError
from load_tool.command import run
from load_tool.nodes import TIMEOUT_SECONDS

from . import disk_use
from .figures import NODES, OPEN_REQUESTS, VALUE_BYTES, LoneWrites, Throughput, measure_lone_writes

NEWEST = 0  # in place of a protocol version: the one that the program gives a new network
DEFAULT = "--interval=2", "--difficulty=0"
TUNED = ("--interval=1", "--difficulty=256", "--set=block_entries_max=14000", "--set=block_bytes_max=16777216",
         "--set=block_gas_max=1000000000")
FLOOD_RATE = 20_000  # more than the nodes can take, so they set the pace
PENDING_MAX = 4_000  # keeps them from accepting more than blocks can hold
WAIT = "?wait=final&timeout=20"


class SteadyLoad(NamedTuple):
    p99_seconds: float  # until final on all nodes
    heap_mib: float  # the most of the average node


def time_write(nodes: list[Any], tokens: Any, number: int) -> float:
    """The nodes take turns.  A write ends when each node has answered that it is final."""
    token = tokens.read(number)
    path = f"/v1/transactions/{hashlib.sha256(token).hexdigest()}{WAIT}"
    with contextlib.ExitStack() as stack:
        clients = []
        for node in nodes[number % NODES:] + nodes[:number % NODES]:
            connection = http.client.HTTPConnection("127.0.0.1", node.ready["api"], timeout=TIMEOUT_SECONDS)
            stack.callback(connection.close)
            connection.connect()
            clients.append((connection, {"Authorization": node.authorization}))
        (writer, credential), *watchers = clients
        for connection, headers in watchers:
            connection.request("GET", path, headers=headers)
        time.sleep(0.05)  # lets the nodes read these requests
        start = time.monotonic()
        writer.request("POST", f"/v1/tokens{WAIT}", token, credential | {"Content-Type": "application/jwt"})
        for connection, headers in clients:
            while not (answer := json.loads(connection.getresponse().read())).get("final"):
                if answer.get("status") not in ("pending", "in_block") or time.monotonic() > start + TIMEOUT_SECONDS:
                    raise LoadError(f"A transaction did not become final: {answer}")
                connection.close()  # it may have been idle for too long
                connection.request("GET", path, headers=headers)
        seconds = time.monotonic() - start
    return seconds


class Network:
    """Prepares its folder at the first measurement.  Each measurement starts from a new copy of it."""

    def __init__(self, program: str, folder: pathlib.Path, version: int, parameters: tuple[str, ...],
                 transactions: int) -> None:
        """`transactions` is the most that a measurement will need."""
        self._transactions = transactions
        self._arguments = [f"--program={program}", f"--folder={folder}", f"--protocol-version={version}", *parameters,
                           f"--nodes={NODES}", f"--wallets={OPEN_REQUESTS}", f"--size={VALUE_BYTES}", "--max-lag=120",
                           "--grace=120"]

    def measure_lone(self, count: int) -> LoneWrites:
        def measure(nodes: list[Any], tokens: Any, _: argparse.Namespace) -> LoneWrites:
            return measure_lone_writes(functools.partial(time_write, nodes, tokens), [n.pid for n in nodes], count)

        result: LoneWrites = run(self._prepare(1, count, "on"), measure)
        return result

    def measure_throughput(self, count: int, read_model: str) -> Throughput:
        """The time runs until the last transaction is final on all nodes, and in their read models."""
        rate = min(FLOOD_RATE, count)
        result = self._run_load([*self._prepare(rate, count // rate, read_model), f"--pending-max={PENDING_MAX}"])
        seconds = result["seconds_until_all_final"] + (result["read_model_lag_seconds"] or 0)
        return Throughput(result["final"] / seconds, NODES * result["cpu_us"], result["tool_cpu_us"],
                          tuple(node["threads_us"]["loop"] for node in result["nodes"]))

    def measure_steady_load(self, rate: int, count: int) -> SteadyLoad:
        result = self._run_load(self._prepare(rate, max(1, count // rate), "off"))
        return SteadyLoad(result["seconds_until"]["final"]["p99"],
                          statistics.mean(node["peak_heap_mib"] for node in result["nodes"]))

    def measure_disk(self, rate: int, seconds: int) -> disk_use.DiskUse:
        arguments = self._prepare(rate, disk_use.WARM_UP_SECONDS + seconds + disk_use.LAG_SECONDS_MAX, "off")
        result: disk_use.DiskUse = run(arguments, functools.partial(disk_use.measure_disk, seconds=seconds))
        return result

    def _prepare(self, rate: int, seconds: int, read_model: str) -> list[str]:
        """Returns the arguments of a run."""
        thousands = math.ceil(max(self._transactions, rate * seconds) / 1_000)
        run([*self._arguments, "--prepare", "--rate=1000", f"--seconds={thousands}"])
        return [*self._arguments, f"--rate={rate}", f"--seconds={seconds}", f"--read-model={read_model}"]

    @staticmethod
    def _run_load(arguments: list[str]) -> Any:
        result = run(arguments)
        if result["failures"]:
            raise LoadError(" ".join(result["failures"]))
        return result
