#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""Measures a student's list under a reading right that follows a reference, on the only node of a closed network.

A full reader gets the same rows by a filter.  The two take turns, and the times are medians of whole requests."""
import argparse
import pathlib
import statistics
import sys
import time
from collections.abc import Iterable

RATIO_MAX = 2
SOURCE = """contract school version 1;
collection students { key id: string(1..9); account?: wallet unique; create by admin; }
collection results keep history {
    key id: int; student: ref students; state: string("open", "final"); grade: private decimal(1);
    feedback?: private string(1..99);
    create, erase by admin;
    read by student if student.account == caller && state == "final";
    read feedback by student if student.account == caller;
}"""
parser = argparse.ArgumentParser(description=__doc__)
parser.add_argument("program", help="a release build of jotchain; it must be the first argument")
parser.add_argument("--rows", type=int, default=100_000)
parser.add_argument("--students", type=int, default=500)
parser.add_argument("--requests", type=int, default=101, help="for each median")
OPTIONS = parser.parse_args()

sys.path.append(str(pathlib.Path(__file__).resolve().parents[1] / "tests/support"))
import harness  # noqa: E402
from jotchain import Client  # noqa: E402
from wallets import Key  # noqa: E402

from register_tool.command_cost import measure_command  # noqa: E402

Query = dict[str, object]
FILTER: Query = {"where.student": "S0"}
LISTS: dict[str, Query] = {"by key": {}, "sorted by grade": {"sort": "grade"}}


def fill(node: harness.Node, table: str, header: str, lines: Iterable[str]) -> None:
    file = harness.FOLDER / f"{table}.csv"
    file.write_text("\n".join([header, *lines]))
    measure_command("import", file, "--action", table, "--yes", "--final", "--home", node.home)


def measure(*readers: tuple[Client, Query]) -> list[float]:
    """Returns the milliseconds of each."""
    times: list[list[float]] = [[] for _ in readers]
    for _ in range(OPTIONS.requests):
        pages = []
        for own, (client, query) in zip(times, readers, strict=True):
            begin = time.perf_counter()
            pages.append(client.request("/v1/private/results", query | {"limit": 1000}))
            own.append(time.perf_counter() - begin)
        assert all(page["records"] and page["private"] == pages[0]["private"] for page in pages)
    return [1000 * statistics.median(own) for own in times]


def main() -> None:
    node = harness.Node("node")
    node.create_network("School", *Key("alice").registration("student"), key="founder", founder="Anna",
                        template="none", closed=True, difficulty=None)
    node.start("--alone", "--api-rate", 0)
    (harness.FOLDER / "school.jot").write_text(SOURCE)
    node.cli("contract", "register", harness.FOLDER / "school.jot")
    node.cli("roles", "Anna", "--give", "reads_results")
    full, student = (Client(node.api, network=node.network, retry_seconds=900) for _ in range(2))
    full.sign_in(Key("founder"))
    student.sign_in(Key("alice"))
    account = student.request("/v1/rights")["wallet"]
    fill(node, "students", "id,account", (f"S{row},{'' if row else account}" for row in range(OPTIONS.students)))
    fill(node, "results", "id,student,state,grade",
         (f"{row},S{row % OPTIONS.students},{'open' if row % OPTIONS.students % 7 else 'final'},{1 + row % 3}.3"
          for row in range(OPTIONS.rows)))
    print(f"{OPTIONS.rows:,} results of {OPTIONS.students} students")
    ratios = []
    for label, query in LISTS.items():
        filtered, ruled = measure((full, query | FILTER), (student, query))
        ratios.append(ruled / filtered)
        print(f"filter and path, {label}: {filtered:.1f} and {ruled:.1f} ms, ratio {ratios[-1]:.2f}", flush=True)
    sys.exit(max(ratios) > RATIO_MAX)


main()
