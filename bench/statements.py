#!/usr/bin/python3
"""Measures how long a statement takes to make and to verify, with the peak memory of each command.  Then it compares
the write rates of protocol versions 3 and 2, which is the cost of trails.  It needs an idle machine."""
import argparse
import pathlib
import random
import shutil
import statistics
import sys

parser = argparse.ArgumentParser(description=__doc__)
parser.add_argument("program", help="a release build of jotchain; it must be the first argument")
parser.add_argument("--changes", type=int, default=100_000, help="each has a new private value (default: 100000)")
parser.add_argument("--rows", type=int, default=20_000, help="records among which they are spread (default: 20000)")
parser.add_argument("--keep", type=pathlib.Path, metavar="FILE", help="keep the statement, to measure other verifiers")
parser.add_argument("--transactions", type=int, default=40_000,
                    help="of each run for the write rate, or 0 for no such runs (default: 40000)")
parser.add_argument("--runs", type=int, default=3, help="for each protocol version, in turns (default: 3)")
OPTIONS = parser.parse_args()
if not 1 <= OPTIONS.rows <= OPTIONS.changes or OPTIONS.runs < 1:
    parser.error("--rows must be from 1 to --changes, and --runs at least 1.")

sys.path.append(str(pathlib.Path(__file__).resolve().parents[1] / "tests/support"))
import harness  # noqa: E402
from peers_tool import LoadError  # noqa: E402
from peers_tool.networks import FLOOD_RATE, PENDING_MAX, TUNED  # noqa: E402
from record_server import CLERK, Server  # noqa: E402
from register_tool.command_cost import measure_command  # noqa: E402

from load_tool.command import run  # noqa: E402

PATIENCE_SECONDS = 3_600
WALLETS = 200
ROW = "{:36}{:>10}{:>12}  {}"


def time_command(title: str, seconds_per_100_000: int, *arguments: object) -> str:
    """Prints the time and the peak memory.  Returns the output."""
    seconds, _, peak_bytes, output = measure_command(*arguments)
    target = seconds_per_100_000 * max(1, OPTIONS.changes / 100_000)
    print(ROW.format(title, f"{seconds:.1f}", f"{peak_bytes / 2**20:.0f}",
                     f"at most {target:g} s: {'met' if seconds <= target else 'missed'}"), flush=True)
    return output


def measure_statements() -> None:
    random.seed(1)
    server = Server("statements", harness.Node("genesis").create_network("bench", *CLERK.registration("registrar")))
    for first in range(0, OPTIONS.changes, OPTIONS.rows):
        server.add_records("update_student" if first else "register_student",
                           range(min(OPTIONS.rows, OPTIONS.changes - first)))
    harness.wait_until_idle([server.node], PATIENCE_SECONDS)
    file, network = harness.FOLDER / "statement.zip", server.node.network
    print(ROW.format(f"{OPTIONS.changes:,} changes of {OPTIONS.rows:,} rows", "seconds", "peak MiB", "target"))
    for title, disclosed in ("without", 0), ("with", OPTIONS.changes):
        options = ["--disclose-all"] if disclosed else []
        time_command(f"make {title} private values", 10, "statement", "students", *options, "-o", file,
                     "--force", "--home", server.node.home)
        output = time_command(f"  verify its {file.stat().st_size / 2**20:.0f} MiB", 3, "verify", file,
                              "--network", network)
        for words in f"Rows: {OPTIONS.rows}. Changes: {OPTIONS.changes}.", f" {disclosed} shown":
            assert words in output, output
    if OPTIONS.keep:
        shutil.copy(file, OPTIONS.keep)
        print(f"{OPTIONS.keep} is of the network {network}.")
    server.close()


def measure_rate(version: int) -> float:
    rate = min(FLOOD_RATE, OPTIONS.transactions)
    result = run([f"--program={OPTIONS.program}", *TUNED, f"--protocol-version={version}", f"--rate={rate}",
                  f"--seconds={OPTIONS.transactions // rate}", f"--wallets={WALLETS}", f"--pending-max={PENDING_MAX}",
                  "--max-lag=120", "--grace=120", "--read-model=off", f"--folder={harness.FOLDER}/version{version}"])
    if result["failures"]:
        raise LoadError(" ".join(result["failures"]))
    return float(result["final"] / result["seconds_until_all_final"])


def compare_rates() -> None:
    pairs = [(measure_rate(2), measure_rate(3)) for _ in range(OPTIONS.runs)]
    for old, new in pairs:
        print(f"final transactions per second: {new:,.0f} in version 3, {old:,.0f} in version 2")
    ratio = statistics.median(new / old for old, new in pairs)
    print(f"median ratio {ratio:.2f}; at least 0.95: {'met' if ratio >= 0.95 else 'missed'}")


measure_statements()
if OPTIONS.transactions > 0:
    compare_rates()
