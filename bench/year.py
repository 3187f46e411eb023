#!/usr/bin/python3
"""Measures the register of usual_register.py after a year of single edits: its disk, a start, a backup, a restore and
a new node.  It measures after a tenth of the edits and after all, so no ratio should be much above 10.

Each edit changes one private cell in a transaction of its own, and counts until it is final.  A leader adds only 2.5
blocks per second in the long run, so the clocks skip two seconds after each edit.  The empty blocks of an idle year are
missing.  The node has the default settings, and the network has them except for a low difficulty.

A start and a restore count until the first list that is filtered and sorted by private columns.  The processor time is
that of the nodes and the commands."""
import argparse
import collections
import pathlib
import re
import shutil
import sys

parser = argparse.ArgumentParser(description=__doc__)
parser.add_argument("program", help="a release build of jotchain; it must be the first argument")
parser.add_argument("--edits", type=int, default=50_000, help="at least 10")
parser.add_argument("--rows", type=int, default=500, help="at least 400")
parser.add_argument("--keep", type=pathlib.Path, metavar="FOLDER", help="new folder for the data, which then stay")
OPTIONS = parser.parse_args()

sys.path.append(str(pathlib.Path(__file__).resolve().parents[1] / "tests/support"))
import harness  # noqa: E402

from register_tool.aged_ledger import AgedLedger  # noqa: E402
from register_tool.workload import Cost  # noqa: E402

SHOWN_MB_MIN = 0.1
Figures = dict[str, float]


def measure_parts(home: pathlib.Path) -> Figures:
    """Returns MB.  The files of `state/` are parts of their own, without their numbers and endings.  The
    write-ahead logs of SQLite do not count, because they have a limit."""
    parts: Figures = collections.defaultdict(float)
    for file in home.rglob("*"):
        if not file.is_file() or file.name.endswith(("-wal", "-shm")):
            continue
        top, *below = file.relative_to(home).parts
        name = f"state/{re.split(r'[-.]', below[0])[0]}" if top == "state" else top
        parts[name] += file.stat().st_size / 1e6
    return parts


def measure(ledger: AgedLedger, edits: int) -> Figures:
    def note(step: str, cost: Cost) -> None:
        figures.update({f"{step}, s": cost.seconds, f"{step}, CPU s": cost.cpu_seconds or 0})
        print(f"  {step}: {cost.seconds:.2f} s, CPU {cost.cpu_seconds:.2f} s  {cost.details}", flush=True)

    print(f"{edits:,} edits", flush=True)
    count, before = edits - ledger.edits, measure_parts(ledger.node.home)
    cost = ledger.edit_cells(count)
    parts = measure_parts(ledger.node.home)
    figures = {"one edit, ms": 1e3 * cost.seconds / count, "one edit, CPU ms": 1e3 * (cost.cpu_seconds or 0) / count,
               "one edit, kB": 1e3 * (sum(parts.values()) - sum(before.values())) / count,
               "blocks": ledger.node.status()["height"], "disk, MB": sum(parts.values())}
    figures |= {f"  {name}": size for name, size in sorted(parts.items()) if size >= SHOWN_MB_MIN}
    print("  " + "; ".join(f"{name.strip()}: {figure:.5g}" for name, figure in figures.items()), flush=True)
    note("start", ledger.restart())
    figures["heap after the start, MiB"] = ledger.measure_heap() / 2**20
    ledger.wait_until_idle()
    backup = ledger.folder / "backup"
    note("backup", ledger.back_up(backup))
    figures["backup, MB"] = sum(measure_parts(backup).values())
    note("new node", ledger.add_node())
    note("restore", ledger.restore(backup))
    shutil.rmtree(backup)
    return figures


def main() -> None:
    if OPTIONS.edits < 10 or OPTIONS.rows < 400:
        parser.error("--edits must be at least 10, and --rows at least 400.")
    folder = (OPTIONS.keep or harness.FOLDER / "year").resolve()
    folder.mkdir(parents=True)
    ledger = AgedLedger(str(pathlib.Path(OPTIONS.program).resolve()), folder, OPTIONS.rows, OPTIONS.edits)
    tenth = OPTIONS.edits // 10
    early, late = measure(ledger, tenth), measure(ledger, OPTIONS.edits)
    ledger.stop()
    print(f"\n{f'{OPTIONS.rows:,} rows':30}{f'{tenth:,} edits':>14}{f'{OPTIONS.edits:,} edits':>14}{'ratio':>8}")
    for name, figure in late.items():
        first = early.get(name)
        print(f"{name:30}{f'{first:,.2f}' if first else '':>14}{figure:14,.2f}"
              f"{f'{figure / first:.2f}' if first else '':>8}")


main()
