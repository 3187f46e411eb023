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
import os
import pathlib
import random
import shutil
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

sys.path.append(str(pathlib.Path(__file__).resolve().parents[1] / "tests/functional"))
import harness
from disclosures import join_sd_jwt, seal_value
from wallets import Wallet

ACTIONS, PAGE = 64, 50
CHANGED_RECORDS = 100  # all changes go to the first records, so that these have a history
SYLLABLES = "ma ri an zo el ka li no ber ta mi ro sa ün de vi lo chen ha ko".split()
WORDS = ["".join(parts).title() for parts in itertools.product(SYLLABLES, repeat=3)]
TYPED = ["m", "ma", "mar", "mari", "marian", "marian%20k", "marian%20ko"]
CLERK = Wallet("alice")


class Server:
    """A running node on a copy of a data directory."""

    def __init__(self, name, source, *arguments, program=OPTIONS.program):
        self.node = harness.Node(name)
        shutil.copytree(source.home, self.node.home, ignore=shutil.ignore_patterns("read_model.db*"))
        harness.JOTCHAIN = program
        self.node.start("--alone", "--api-rate", 0, *arguments)
        self.key = self.node.api_key()

    def close(self):
        self.node.kill()
        shutil.rmtree(self.node.home)

    def request(self, path, body=None):
        """Returns the status and the body.  Each request has a new connection."""
        headers = {"Content-Type": "application/sd-jwt"} if body else {}
        if path.startswith("/v1/private/"):
            headers["Authorization"] = f"Bearer {self.key}"
        with contextlib.closing(http.client.HTTPConnection(self.node.api.removeprefix("http://"), timeout=60)) as link:
            link.request("POST" if body else "GET", path, body, headers)
            response = link.getresponse()
            return response.status, response.read()

    def get(self, path):
        """Returns the body.  Repeats the request while the node is busy, so the measured times include that."""
        def answered():
            status, body = self.request(path)
            assert status in (200, 503), (path, body)
            return status == 200 and body
        return harness.wait_for(path, answered)

    def submit_all(self, action, batches):
        """Submits a transaction for each list of record numbers."""
        first = json.loads(self.get(f"/v1/wallets/{CLERK.signer.kid}"))["next_seq"]
        for seq, numbers in enumerate(batches, first):
            disclosures, now = [], int(time.time())
            token = CLERK.signer.sign("transaction+jwt", {
                "aud": self.node.network, "seq": seq, "iat": now - 60, "exp": now + 3_600,
                "actions": [make_action(action, number, disclosures) for number in numbers]})
            while (answer := self.request("/v1/tokens", join_sd_jwt(token, disclosures)))[0] == 503:
                time.sleep(0.05)  # too many transactions are pending
            assert answer[0] == 202, answer

    def add_records(self, action, numbers, per_transaction=ACTIONS):
        self.submit_all(action, (numbers[i:i + per_transaction] for i in range(0, len(numbers), per_transaction)))
        self.wait_until_stored()

    def wait_until_stored(self):
        harness.wait_for("all blocks", lambda: json.loads(self.get("/v1/status"))["pending"] == 0)
        harness.wait_for("the read model", lambda: self.request("/v1/collections")[0] != 503)

    def processor_seconds(self):
        fields = pathlib.Path(f"/proc/{self.node.process.pid}/stat").read_text().rpartition(")")[2].split()
        return (int(fields[11]) + int(fields[12])) / os.sysconf("SC_CLK_TCK")


def make_action(action, number, disclosures):
    kind = action.partition("_")[2]
    name = " ".join(random.choices(WORDS, k=2))
    return {"action": action, kind: {"id": f"K{number:07}", "department": f"D{number % 20}",
                                     "name": seal_value(name, disclosures) if kind == "student" else name}}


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
