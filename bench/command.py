#!/usr/bin/python3
"""Measures the time from the start of `jotchain submit` until it has reported a final transaction, and has ended.  All
variants take turns with one node.  With --before, an older program is one of them."""
import argparse
import itertools
import pathlib
import resource
import statistics
import subprocess
import sys
import time
from collections.abc import Callable

parser = argparse.ArgumentParser(description=__doc__)
parser.add_argument("program", help="a release build of jotchain; it must be the first argument")
parser.add_argument("--before", help="an older jotchain")
parser.add_argument("--rounds", type=int, default=11, help="commands of each variant")
OPTIONS = parser.parse_args()

sys.path.append(str(pathlib.Path(__file__).resolve().parents[1] / "tests/support"))
from harness import ENV, Node  # noqa: E402

TARGET_MS = 100
PAUSE_SECONDS = 0.3  # so that each write is a lone one
NUMBERS = itertools.count()


def measure(command: list[str]) -> tuple[float, float]:
    """Returns the time and the processor time of the command, in milliseconds."""
    time.sleep(PAUSE_SECONDS)
    used, begin = sum(resource.getrusage(resource.RUSAGE_CHILDREN)[:2]), time.perf_counter()
    subprocess.run(command, env=ENV, check=True, capture_output=True)
    return 1000 * (time.perf_counter() - begin), 1000 * (sum(resource.getrusage(resource.RUSAGE_CHILDREN)[:2]) - used)


def measure_submit(program: str, node: Node, wallet: str) -> tuple[float, float]:
    return measure([program, "submit", "register_student", f"student.id=S{next(NUMBERS)}", "student.name=Jane Doe",
                    "student.department=CS", "--final", "--home", str(node.home), "--wallet", wallet])


def main() -> None:
    node = Node("bench").create_network("bench").start("--alone")
    (node.home / "unlocked.jwe").write_bytes((node.home / "wallet.jwe").read_bytes())
    node.cli("wallet", "unlock", "--wallet", "unlocked")
    variants: dict[str, Callable[[], tuple[float, float]]] = {
        "submit, unlocked wallet": lambda: measure_submit(OPTIONS.program, node, "unlocked"),
        "submit, with the passphrase": lambda: measure_submit(OPTIONS.program, node, "wallet"),
        "only the start, --version": lambda: measure([OPTIONS.program, "--version"])}
    if OPTIONS.before:
        variants["submit, older program"] = lambda: measure_submit(OPTIONS.before, node, "wallet")
    rounds = [[run() for run in variants.values()] for _ in range(OPTIONS.rounds)]
    assert len(node.records("students")) == next(NUMBERS)
    node.cli("wallet", "lock")
    medians = [[statistics.median(column) for column in zip(*runs, strict=True)] for runs in zip(*rounds, strict=True)]
    print(f"{f'median of {OPTIONS.rounds}':30}{'ms':>8}{'CPU ms':>8}{'ratio':>8}")
    reference = medians[-1 if OPTIONS.before else 1][0]
    for name, (took, processor) in zip(variants, medians, strict=True):
        print(f"{name:30}{took:8.1f}{processor:8.1f}{took / reference:8.2f}")
    print(f"target: at most {TARGET_MS} ms with an unlocked wallet")


main()
