#!/usr/bin/python3
"""bench/private_values.py PROGRAM: measures what private values cost between nodes on loopback."""
import json
import pathlib
import statistics
import sys
import time

sys.path.append(str(pathlib.Path(__file__).resolve().parents[1] / "tests/support"))
from harness import Node, create_network, student, wait_for
from wallets import Wallet, post

SUBMITS, ACTIONS, VALUES = 100, 64, 10_000
clerk, newcomer = Wallet("alice"), Wallet("bob")
first, = create_network("bench", 1, *clerk.registration("reads_students,registrar"),
                        *newcomer.registration("reads_students"))
second, third = Node("second"), Node("third")
second.cli("wallet", "import", clerk.file)
third.cli("wallet", "import", newcomer.file)
first.start("--api-rate", 0)
second.start("--member", link=first.magnet, mine=False)
wait_for("the second node", lambda: first.status()["private"]["members"])


def submit(number, is_private):
    """Returns the milliseconds until the node has answered.  Without private values, the students have no names."""
    numbers = range((2 * number + is_private) * ACTIONS, (2 * number + is_private + 1) * ACTIONS)
    signed = clerk.sign(first, *(json.loads(student(i, f"Student {i}" if is_private else [])) for i in numbers))
    begin = time.perf_counter()
    answer = post(first, *signed)
    assert answer["status"] == "pending" and answer.get("private") == ("saved" if is_private else None), answer
    return 1000 * (time.perf_counter() - begin)


public, private = map(statistics.median, zip(*((submit(i, False), submit(i, True)) for i in range(SUBMITS))))
print(f"submit of {ACTIONS} students, median of {SUBMITS}: {public:.1f} ms without names, {private:.1f} ms with names "
      f"on two disks; {private - public:.1f} ms more, ratio {private / public:.1f}")
for i in range(SUBMITS, VALUES // ACTIONS + 1):
    submit(i, True)
wait_for("all blocks", lambda: first.status()["pending"] == 0)
height, count = first.status()["height"], first.status()["private"]["values"]
third.start("--member", link=first.magnet, mine=False)
begin = time.perf_counter()
wait_for("the chain", lambda: third.status()["height"] >= height)
blocks = time.perf_counter() - begin
wait_for("the values", lambda: third.status()["private"]["values"] == count)
values = time.perf_counter() - begin
print(f"new member: all blocks after {blocks:.1f} s, all {count:,} values after {values:.1f} s; ratio {values / blocks:.1f}")
