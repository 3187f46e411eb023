#!/usr/bin/python3
"""Measures searches in public and in private names.  With --before, an older program gets a copy of the same chain, and
the two answer in turn.  The target is a ratio of at most 1 for the searches in which both find the same records."""
import argparse
import contextlib
import itertools
import json
import pathlib
import random
import statistics
import sys
import time
import urllib.parse

parser = argparse.ArgumentParser(description=__doc__)
parser.add_argument("program", help="a release build of jotchain; it must be the first argument")
parser.add_argument("--before", help="an older jotchain that has a read model")
parser.add_argument("--records", type=int, default=100_000, help="number of courses, and of students")
parser.add_argument("--rounds", type=int, default=40, help="requests for each search")
OPTIONS = parser.parse_args()

sys.path.append(str(pathlib.Path(__file__).resolve().parents[1] / "tests/support"))
import harness  # noqa: E402
from record_server import CLERK, WORDS, Server  # noqa: E402

LISTS = {"public": "/v1/records/courses", "private": "/v1/private/students"}
OTHER_SYLLABLES = ["и ва на пе тро ол га ми ла".split(), "山 田 太 郎 花 子 中 村 明".split()]
SEARCHES = ["m", "ma", "mar", "marian", "marian k", "marian ko", "ünde", "k00001", "nothing", "ива", "山田", "太郎"]


def time_search(server: Server, path: str) -> float:
    """Returns milliseconds."""
    begin = time.perf_counter()
    server.get(path)
    return 1000 * (time.perf_counter() - begin)


def compare(servers: list[Server], kind: str) -> None:
    print(f"{f'{OPTIONS.records:,} {kind} names':28}{'found':>8}{'p50 ms':>9}{'before':>8}{'p50 ms':>9}{'ratio':>8}")
    comparable = []
    for search in SEARCHES:
        path = f"{LISTS[kind]}?limit=25&q={urllib.parse.quote(search)}"
        found = [json.loads(server.get(path))["total"] for server in servers]
        times: list[list[float]] = [[] for _ in servers]
        for _ in range(OPTIONS.rounds):
            for index in random.sample(range(len(servers)), len(servers)):
                times[index].append(time_search(servers[index], path))
        medians = [statistics.median(own) for own in times]
        columns = "".join(f"{count:8}{median:9.2f}" for count, median in zip(found, medians, strict=True))
        print(f"  {search:26}{columns}" + (f"{medians[0] / medians[1]:8.2f}" if OPTIONS.before else ""), flush=True)
        if OPTIONS.before and found[0] == found[1]:
            comparable.append(medians)
    if comparable:
        now, before = map(sum, zip(*comparable, strict=True))
        print(f"  {'all with the same result':34}{now:9.2f}{before:17.2f}{now / before:8.2f}")


def main() -> None:
    random.seed(1)
    for syllables in OTHER_SYLLABLES:
        WORDS.extend("".join(parts).title() for parts in itertools.product(syllables, repeat=3))
    version = ["--protocol-version", "1"] if OPTIONS.before else []  # the older program must open the network
    genesis, = harness.create_network("bench", 1, "--interval", 1, *version, *CLERK.registration("registrar"))
    programs = {"now": OPTIONS.program} | ({"before": OPTIONS.before} if OPTIONS.before else {})
    with contextlib.ExitStack() as stack:
        source = stack.enter_context(contextlib.closing(Server("source", genesis)))
        for action in "add_course", "register_student":
            source.add_records(action, range(OPTIONS.records))
        harness.wait_until_idle([source.node])
        source.node.kill()
        servers = []
        for name, program in programs.items():
            servers.append(stack.enter_context(contextlib.closing(Server(name, source.node, program=program))))
            servers[-1].wait_until_stored()
            servers[-1].get(LISTS["private"])
            seconds = servers[-1].processor_seconds()
            print(f"{name}: {seconds:.1f} s of the processor to start and to index all records", flush=True)
        for kind in LISTS:
            compare(servers, kind)


main()
