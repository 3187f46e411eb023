#!/usr/bin/python3
"""Measures an import of students with two private columns, in the command and the page, until all rows are final.

Each program creates its own network with the default parameters and settings.  One node mines.  A registrar uses a
second one, whose rates apply to him, and both nodes store the private values.  The time of the command includes
unlocking the wallet, and that of the page begins when the file is chosen.  The reference is a durable COPY of the same
file into a table with a primary key.  Each figure is the median of the rounds; an older program has only one."""
import argparse
import json
import pathlib
import statistics
import subprocess
import sys
import time
from collections.abc import Callable

parser = argparse.ArgumentParser(description=__doc__)
parser.add_argument("program", help="a release build of jotchain; it must be the first argument")
parser.add_argument("--before", help="an older jotchain")
parser.add_argument("--rows", type=int, default=20_000)
parser.add_argument("--rounds", type=int, default=3)
parser.add_argument("--only", choices=["command", "page"])
OPTIONS = parser.parse_args()

sys.path.append(str(pathlib.Path(__file__).resolve().parents[1] / "tests/support"))
import harness  # noqa: E402
from browser.devtools import Browser  # noqa: E402
from browser.importer import STUDENT_HEADER, ImportPage, list_students  # noqa: E402
from browser.office import IVO, READS  # noqa: E402
from postgres import Server  # noqa: E402

TARGET_SECONDS, TARGET_ROWS = 5, 20_000
FILE = harness.FOLDER / "students.csv"

Times = tuple[float, float]  # seconds until the preview, and until all rows are final


def start_network(name: str) -> list[harness.Node]:
    miner, office = harness.Node(f"{name} miner"), harness.Node(f"{name} office")
    miner.create_network(name, *IVO.registration(IVO.roles), *office.new_wallet(READS), difficulty=None).start()
    office.start("--member", link=miner.magnet, mine=False)
    harness.wait_for("both readers", lambda: all(
        (private := node.status()["private"])["members"] and private["is_current"] for node in (miner, office)))
    harness.wait_until_idle([miner, office])
    return [miner, office]


def time_command(node: harness.Node) -> Times:
    command = [harness.JOTCHAIN, "import", FILE, "--action", "register_student", "--yes", "--final", "--home", IVO.home,
               "--node", node.api, "--result", node.home / "result.csv"]
    begin = time.perf_counter()
    with subprocess.Popen(command, env=harness.ENV, stdout=subprocess.PIPE, text=True) as process:
        assert process.stdout
        lines = {line.partition(":")[0]: time.perf_counter() - begin for line in process.stdout}
    assert process.returncode == 0, lines
    return lines["Preview"], lines["Result"]


def time_page(node: harness.Node) -> Times:
    page = ImportPage(Browser(), node)
    begin = time.perf_counter()
    page.read("register_student", FILE)
    page.click("Check the rows")
    page.see(f"{OPTIONS.rows:,} rows are ready.")
    checked = time.perf_counter()
    page.save(OPTIONS.rows)
    page.see_no("not final", ".note")
    final = time.perf_counter()
    page.close()
    return checked - begin, final - begin


def measure(program: str, time_import: Callable[[harness.Node], Times], rounds: int) -> Times:
    harness.JOTCHAIN = program
    times = []
    for _ in range(rounds):
        nodes = start_network(str(time.monotonic_ns()))
        times.append(time_import(nodes[1]))
        for node in nodes:
            assert node.status()["private"]["values"] == 2 * OPTIONS.rows, node.status()["private"]
            node.kill()
    return statistics.median(preview for preview, _ in times), statistics.median(final for _, final in times)


def time_copy(server: Server) -> float:
    server.sql("DROP TABLE IF EXISTS students; CHECKPOINT;"
               "CREATE TABLE students (id text PRIMARY KEY, name text, born date, department text)")
    begin = time.perf_counter()
    server.sql(rf"\copy students FROM '{FILE}' (FORMAT csv, DELIMITER ';', HEADER)")
    return time.perf_counter() - begin


def time_sample() -> None:
    begin = time.perf_counter()
    times: dict[str, float] = {}
    command = [OPTIONS.program, "dev", "--sample", "--json"]
    with subprocess.Popen(command, env=harness.ENV, stdout=subprocess.PIPE) as dev:
        assert dev.stdout
        while "ready" not in times:
            event = json.loads(dev.stdout.readline())["event"]
            times[event] = time.perf_counter() - begin
        dev.terminate()
    print(f"jotchain dev --sample: ready after {times['ready']:.1f} s, "
          f"{times['imported'] - times['importing']:.1f} s of them for the data")


def main() -> None:
    FILE.write_text("\n".join([STUDENT_HEADER, *list_students("S", OPTIONS.rows)]) + "\n")
    server = Server()
    copy = statistics.median(time_copy(server) for _ in range(5))
    server.kill()
    print(f"{OPTIONS.rows:,} rows; the target for {TARGET_ROWS:,} is {TARGET_SECONDS} s. COPY: {copy:.3f} s")
    for name, time_import in ("command", time_command), ("page", time_page):
        if OPTIONS.only not in (None, name):
            continue
        preview, final = measure(OPTIONS.program, time_import, OPTIONS.rounds)
        print(f"{name}: preview after {preview:.1f} s, final after {final:.1f} s, {final / copy:.0f} times COPY",
              flush=True)
        if OPTIONS.before:
            old_preview, old_final = measure(OPTIONS.before, time_import, 1)
            print(f"  before: {old_preview:.1f} s and {old_final:.1f} s; ratio {final / old_final:.2f}", flush=True)
    if not OPTIONS.only:
        time_sample()


if __name__ == "__main__":
    main()
