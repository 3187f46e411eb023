#!/usr/bin/python3
"""bench/notarise.py PROGRAM [FILES [KIB]]: compares `jotchain notarise` of a folder with `sha256sum` of its files plus
`jotchain submit --final` of one transaction.  The default is 10,000 files of 64 KiB, which are in the page cache."""
import os
import pathlib
import statistics
import subprocess
import sys
import time
from collections.abc import Callable

sys.path.append(str(pathlib.Path(__file__).resolve().parents[1] / "tests/support"))
from harness import FOLDER, create_network

RUNS, RATIO_MAX = 5, 2
FILES = int(sys.argv[2]) if len(sys.argv) > 2 else 10_000
KIB = int(sys.argv[3]) if len(sys.argv) > 3 else 64


def measure(work: Callable[[], object]) -> float:
    begin = time.perf_counter()
    work()
    return time.perf_counter() - begin


folder = FOLDER / "files"
folder.mkdir()
names = [str(number) for number in range(FILES)]
for name in names:
    (folder / name).write_bytes(os.urandom(KIB * 1024))
os.sync()
(node,) = create_network("bench", 1, "--template", "notary")
node.start("--alone")


def measure_run(number: int) -> tuple[float, float, float]:
    return (measure(lambda: subprocess.run(["sha256sum", *names], cwd=folder, stdout=subprocess.DEVNULL, check=True)),
            measure(lambda: node.cli("submit", "--final", "record_batch", f"root={os.urandom(32).hex()}")),
            measure(lambda: node.cli("notarise", folder, "-o", FOLDER / f"{number}.proof")))


runs = [measure_run(number) for number in range(RUNS)]
hashing, finality, notarising = (statistics.median(run[part] for run in runs) for part in range(3))
assert f"({FILES} in all)" in node.cli("verify", folder, "--proof", FOLDER / "0.proof")
print(f"{FILES:,} files of {KIB} KiB, median of {RUNS}: notarise {notarising:.2f} s; sha256sum {hashing:.2f} s, submit "
      f"--final {finality:.2f} s; ratio {notarising / (hashing + finality):.2f} (target: at most {RATIO_MAX})")
