#!/usr/bin/python3
"""Compares four nodes under load with their targets, with the read model off and on.  It uses scripts/load."""
import argparse
import pathlib
import re
import subprocess
import sys
import tempfile

sys.path.append(str(pathlib.Path(__file__).resolve().parents[1] / "scripts"))
from load_tool import LoadError
from load_tool.command import run
from load_tool.report import describe_settings

RATE, SECONDS, LAG_SECONDS_MAX, CPU_US_MAX = 1_500, 600, 30, 250
LIMITS = "block_entries_max=14000", "block_bytes_max=16777216", "block_gas_max=1000000000"
ROW = "{:46}{:>10}{:>9}{:>9}{:>14}{:>13}  {}"


def measure_verification_us():
    output = subprocess.check_output("openssl speed -mr -seconds 1 rsa2048".split(), text=True, stderr=subprocess.DEVNULL)
    return 1e6 / float(re.search(r"\+F2:\d+:2048:[^:]*:([\d.]+)", output)[1])


def measure(program, folder, seconds, read_model):
    return run([f"--program={program}", f"--folder={folder}", f"--rate={RATE}", f"--seconds={seconds}",
                f"--read-model={read_model}", *(f"--set={limit}" for limit in LIMITS)])


def finality_lag(result):
    return float("inf") if result["missing"] or not result["final"] else result["seconds_until"]["final"]["max"]


def print_rows(before, after, verification_us):
    def print_row(title, reference, value_of, target, is_met):
        values = [value_of(result) if result else None for result in (before, after)]
        has_target = after["settings"]["read_model"] == "off"
        print(ROW.format(title, f"{reference:.0f}", *("-" if value is None else f"{value:.1f}" for value in values),
                         *("-" if value is None else f"{value / reference:.2f}" for value in values),
                         f"{target}: {'met' if is_met else 'missed'}" if has_target else "none"))

    print(describe_settings(after["settings"]))
    print(ROW.format("Load", "reference", "before", "after", "ratio before", "ratio after", "target"))
    print_row("final transactions per second", RATE, lambda result: result["per_second"],
              f"{RATE}", after["final"] == after["planned"] and after["same_final_chain"])
    print_row("greatest finality lag, s", LAG_SECONDS_MAX, finality_lag,
              f"at most {LAG_SECONDS_MAX} s", finality_lag(after) <= LAG_SECONDS_MAX)
    print_row("CPU per transaction and node, µs", verification_us, lambda result: result["cpu_us"],
              f"at most {CPU_US_MAX} µs", after["cpu_us"] <= CPU_US_MAX)
    for name, result in ("before", before), ("after", after):
        for failure in result["failures"] if result else []:
            print(f"{name}: {failure}")
    print(flush=True)


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("program")
    parser.add_argument("--before", metavar="OLD_PROGRAM", help="also measure this program")
    parser.add_argument("--seconds", type=int, default=60, help="duration of each run (default: 60)")
    parser.add_argument("--folder", help="keep the signed transactions in this folder")
    options = parser.parse_args()
    verification_us = measure_verification_us()
    with tempfile.TemporaryDirectory(prefix="jotchain_load_") as temporary:
        for read_model in "off", "on":
            results = [measure(program, options.folder or temporary, options.seconds, read_model) if program else None
                       for program in (options.before, options.program)]
            print_rows(*results, verification_us)
    print("The references are the rate of sending, the target, and one verification of `openssl speed rsa2048`.")
    if options.seconds < SECONDS:
        print(f"The targets apply to a longer run: bench/load.py {options.program} --seconds {SECONDS}")


if __name__ == "__main__":
    try:
        main()
    except LoadError as error:
        sys.exit(str(error))
