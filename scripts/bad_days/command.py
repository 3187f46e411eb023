"""Runs four nodes under a steady stream of reads, and of writes with private values, and puts them through a series of
kills, pauses, lost disks, restores, rollbacks and wrong clocks.  The exit status is 0 if no acknowledged write is lost,
none is applied twice, no node shows a value that it must not have, reads of each kind were checked and have kept the
promises of docs/API.md, and the network has recovered from each fault."""
import argparse
import os
import pathlib
import random
import sys

from . import ROOT


def parse_options() -> argparse.Namespace:
    parser = argparse.ArgumentParser("scripts/bad-days", description=__doc__)
    parser.add_argument("--seed", type=int, default=random.randrange(1_000_000), metavar="N",
                        help="chooses the faults, their nodes and their durations (default: a random one)")
    parser.add_argument("--faults", type=int, default=30, metavar="N",
                        help="length of the series, from 1 to 1000; each eight faults have one of each kind "
                             "(default: 30)")
    parser.add_argument("--protocol-version", type=int, choices=(1, 2, 3, 4), default=4,
                        help="version of the network (default: 3)")
    parser.add_argument("--closed", action="store_true",
                        help="a closed network of two organisations, whose writers also attach files and erase values")
    parser.add_argument("--lone", action="store_true",
                        help="one node that loses its disk in each fault, and must get back all that it reported as "
                             "backed up; this needs restic")
    parser.add_argument("--program", type=pathlib.Path, default=ROOT / "build/release/jotchain", metavar="PATH",
                        help="program to test (default: build/release/jotchain)")
    options = parser.parse_args()
    if not 1 <= options.faults <= 1000:
        parser.error("--faults must be from 1 to 1000.")
    if options.lone and options.protocol_version < 3:
        parser.error("--lone needs protocol version 3 or 4.")
    if options.closed and options.protocol_version == 1:
        parser.error("--closed needs protocol version 2 or a later one.")
    if not options.program.is_file() or not os.access(options.program, os.X_OK):
        parser.error(f"{options.program} is not a program. Build it, or pass --program.")
    return options


def main() -> int:
    options = parse_options()
    sys.argv[1:] = [str(options.program.resolve())]  # harness.py reads this when it is imported
    if options.lone:
        from .lone import run_lone_series
        return 0 if run_lone_series(options.seed, options.faults) else 1
    from .series import run_series
    return 0 if run_series(options.seed, options.faults, options.protocol_version, options.closed) else 1
