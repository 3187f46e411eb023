#!/usr/bin/python3
"""Measures lists, search and history over HTTP while 100 changes per second arrive, and the processor time that the
read model adds to a transaction.  The node and this script share the cores of the machine."""
import argparse
import contextlib
import http.client
import itertools
import json
import math
import multiprocessing
import pathlib
import random
import signal
import sys
import time
import urllib.parse

parser = argparse.ArgumentParser(description=__doc__)
parser.add_argument("program", help="a release build of jotchain; it must be the first argument")
parser.add_argument("old", nargs="?", help="a jotchain from before the read model, for comparison")
parser.add_argument("--sizes", type=int, nargs="*", default=[1_000, 100_000, 1_000_000], help="numbers of records")
parser.add_argument("--students", type=int, default=100_000, help="number of records with a private name")
parser.add_argument("--transactions", type=int, default=2_000, help="for the processor time")
parser.add_argument("--seconds", type=float, default=10, help="of requests for each size")
OPTIONS = parser.parse_args()

sys.path.append(str(pathlib.Path(__file__).resolve().parents[1] / "tests/support"))
import harness
from record_server import ACTIONS, CLERK, Server

PAGE = 50
CHANGED_RECORDS = 100  # all changes go to the first records, so that these have a history
TYPED = ["m", "ma", "mar", "mari", "marian", "marian%20k", "marian%20ko"]


@contextlib.contextmanager
def changes_arriving(server, action):
    """Another process submits ten transactions per second, each with ten changes.  Prints the rate that it reached."""
    context = multiprocessing.get_context("fork")
    stop, changes, begin = context.Event(), context.Value("i"), time.monotonic()

    def batches():
        while not stop.wait(max(0, begin + changes.value / 100 - time.monotonic())):
            yield [(changes.value + i) % CHANGED_RECORDS for i in range(10)]
            changes.value += 10

    height = json.loads(server.get("/v1/status"))["height"]
    process = context.Process(target=server.submit_all, args=(action, batches()), daemon=True)
    process.start()
    yield
    rate = changes.value / (time.monotonic() - begin)
    stop.set()
    process.join()
    assert process.exitcode == 0
    print(f"  meanwhile {rate:.0f} changes per second, {json.loads(server.get('/v1/status'))['height'] - height} blocks")


def time_request(server, path):
    """Returns milliseconds."""
    begin = time.perf_counter()
    server.get(path)
    return 1000 * (time.perf_counter() - begin)


def measure(server, title, action, requests, seconds):
    """Sends the requests in turn.  The first of each kind is shown separately, because it may create an index."""
    print(f"{title:54}{'first ms':>10}{'p50 ms':>10}{'p99 ms':>10}{'requests':>10}", flush=True)
    with changes_arriving(server, action):
        first = {name: time_request(server, paths[0]) for name, paths in requests.items()}
        samples = {name: [] for name in requests}
        until = time.monotonic() + seconds
        for turn in itertools.count():
            for name, paths in requests.items():
                samples[name].append(time_request(server, paths[turn % len(paths)]))
            if time.monotonic() > until:
                break
        for name, times in samples.items():
            p50, p99 = (sorted(times)[math.ceil(share * len(times)) - 1] for share in (0.5, 0.99))
            print(f"  {name:52}{first[name]:10.1f}{p50:10.1f}{p99:10.1f}{len(times):10}", flush=True)


def list_requests(server, path, size):
    """A list with fewer than 500 pages has its last page measured."""
    path += f"?limit={PAGE}"
    page = min(500, size // PAGE)
    previous = json.loads(server.get(f"{path}&offset={(page - 2) * PAGE}"))
    assert previous["total"] == size, previous["total"]
    return {"first page": [path],
            f"page {page}, by offset": [f"{path}&offset={(page - 1) * PAGE}"],
            f"page {page}, after the page before": [f"{path}&after={urllib.parse.quote(previous['next'], safe='')}"],
            "search while typing": [f"{path}&q={text}" for text in TYPED],
            "sort by name": [f"{path}&sort=name", f"{path}&sort=-name"]}


def compare(server, kind, size, path, old_path):
    """The old program gets a copy of the same chain.  Its clients page, search and sort the whole collection."""
    history = {"history": [f"/v1/history/{kind}s/K{number:07}" for number in range(CHANGED_RECORDS)]}
    title, action = f"{size:,} {kind}s{', private names' if kind == 'student' else ''}", f"update_{kind}"
    measure(server, title, action, list_requests(server, path, size) | history, OPTIONS.seconds)
    if not OPTIONS.old:
        return
    server.wait_until_stored()
    server.node.process.send_signal(signal.SIGSTOP)
    with contextlib.closing(Server("old", server.node, program=OPTIONS.old)) as old:
        try:
            measure(old, f"{title}, old program", action,
                    {"any page, search or sort: the whole collection": [old_path]} | history, OPTIONS.seconds / 4)
        except (OSError, http.client.HTTPException) as error:
            print(f"  The old program has not answered: {error!r}")
    server.node.process.send_signal(signal.SIGCONT)


def measure_processor_time(genesis):
    """The time is that of the whole node: HTTP, signatures, contracts, mining at a low difficulty, and the disk."""
    cases = {1: OPTIONS.transactions, ACTIONS: max(1, OPTIONS.transactions // 10)}
    results = {}
    for mode in "off", "on":
        with contextlib.closing(Server(mode, genesis, "--read-model", mode)) as server:
            server.wait_until_stored()
            first = 0
            for actions, count in cases.items():
                before = server.processor_seconds()
                server.add_records("add_course", range(first, first + actions * count), actions)
                results[mode, actions] = 1000 * (server.processor_seconds() - before) / count
                first += actions * count
    print(f"{'processor time for each transaction, --read-model':54}{'off, ms':>10}{'on, ms':>10}{'ratio':>10}")
    for actions, count in cases.items():
        off, on = results["off", actions], results["on", actions]
        print(f"  {f'{count:,} transactions, actions in each: {actions}':52}{off:10.2f}{on:10.2f}{on / off:10.2f}")


def main():
    random.seed(1)
    genesis, = harness.create_network("bench", 1, "--interval", 1, *CLERK.registration("registrar"))
    if OPTIONS.transactions:
        measure_processor_time(genesis)
    if OPTIONS.students:
        with contextlib.closing(Server("students", genesis)) as server:
            server.add_records("register_student", range(OPTIONS.students))
            compare(server, "student", OPTIONS.students, "/v1/private/students", "/v1/private/students")
    with contextlib.closing(Server("courses", genesis)) as server:
        for present, size in itertools.pairwise([0, *sorted(OPTIONS.sizes)]):
            server.add_records("add_course", range(present, size))
            compare(server, "course", size, "/v1/records/courses", "/v1/state/courses")


main()
