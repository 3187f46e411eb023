#!/usr/bin/python3
"""bench/import.py PROGRAM [ROWS]: measures imports on a network with default parameters, and the sample data.
One node mines and votes, and a second one also stores the private values."""
import json
import pathlib
import subprocess
import sys
import time

sys.path.append(str(pathlib.Path(__file__).resolve().parents[1] / "tests/support"))
from harness import ENV, FOLDER, JOTCHAIN, Node, wait_for
from wallets import Wallet

ROWS = int(sys.argv[2]) if len(sys.argv) > 2 else 10_000


def start(*arguments):
    return subprocess.Popen([JOTCHAIN, *arguments], env=ENV, stdout=subprocess.PIPE, text=True)


def measure_import(node, prefix, rows, faulty=0, is_repeated=False):
    """Returns the seconds from the start to the preview, and from there until all rows are in blocks and final."""
    file = FOLDER / f"{prefix}.csv"
    bad = {rows * (i + 1) // (faulty + 1) for i in range(faulty)}
    file.write_text("id,name,born,department\n" + "".join(
        f"{prefix}{i:05},Zoë O'Neil {i},{'unknown' if i in bad else '2004-02-29'},Physics\n" for i in range(rows)))
    begin = time.perf_counter()
    with start("import", file, "--action", "register_student", "--yes", "--final", "--home", node.home) as process:
        lines = [(line, time.perf_counter()) for line in process.stdout]
    assert f" {rows - faulty} {'unchanged' if is_repeated else 'new'}" in lines[-1][0], lines
    preview, *later = (at for line, at in lines if line.startswith("Preview") or " after " in line)
    return preview - begin, *(at - preview for at in later)


reader, first, second = Wallet("alice"), Node("first"), Node("second")
first.cli("wallet", "new")
first.cli("network", "create", "--name", "bench", "--single-admin", *reader.registration("reads_students"))
second.cli("wallet", "import", reader.file)
first.start()
second.start("--member", link=first.magnet, mine=False)
wait_for("the second node", lambda: first.status()["private"]["members"])

for name in "ABC":  # the time of a block is random
    check, blocks, final = measure_import(first, name, 480)
    print(f"480 rows: preview after {check:.1f} s; from the answer, in blocks after {blocks:.1f} s, final after {final:.1f} s")
check, blocks, final = measure_import(first, "L", ROWS, faulty=3)
print(f"{ROWS:,} rows, 3 of them faulty: preview after {check:.1f} s; from the answer, in blocks after {blocks:.1f} s, "
      f"final after {final:.1f} s; {ROWS / blocks:,.0f} rows per second, {ROWS / (check + blocks):,.0f} with the check")
print(f"the same file again: recognised after {measure_import(first, 'L', ROWS, 3, True)[0]:.1f} s")
first.kill()
second.kill()

started = time.perf_counter()
with start("dev", "--sample", "--json") as dev:
    times = {}
    while "ready" not in times:
        event = json.loads(dev.stdout.readline())["event"]
        times[event] = time.perf_counter() - started
    dev.terminate()
print(f"jotchain dev --sample: ready after {times['ready']:.1f} s, {times['imported'] - times['importing']:.1f} s of them for the data")
