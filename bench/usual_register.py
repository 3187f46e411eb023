#!/usr/bin/python3
"""Measures a register with a key, twelve private columns and a history, on the only node of a closed network.  The
references are an older program, and PostgreSQL with a history table and a trigger.

The correction imports the file again, with one changed cell in each row.  The edit, the list and the totals use the
Python library, and the download is a CSV file of the plain API.  The other steps are commands, and an import includes
opening the wallet.  Writes count until they are final.  The processor time is that of the node and the command.
The restart is the first such list after a start, with the retries of the library.

Then the register gets a second version, for two more downloads: one is sorted by a derived column, and one is by a
reader whose right opens two columns of an eighth of the rows.

With two numbers of rows, the program also runs with the second, and the last column has the ratio."""
import argparse
import contextlib
import itertools
import os
import pathlib
import signal
import statistics
import subprocess
import sys
from collections.abc import Callable, Iterator

STEPS = ("correction", "edit", "list", "totals", "export", "download", "changes", "statement", "restart", "sorted",
         "partial", "idle")
parser = argparse.ArgumentParser(description=__doc__)
parser.add_argument("program", help="a release build of jotchain; it must be the first argument")
parser.add_argument("--before", help="an older jotchain")
parser.add_argument("--rows", type=int, nargs="+", default=[10_000], help="at least 400")
parser.add_argument("--steps", nargs="*", choices=STEPS, default=STEPS, help="after the import (default: all)")
parser.add_argument("--rounds", type=int, default=1, help="of the two programs in turn; the lowest figure counts")
parser.add_argument("--no-postgres", action="store_true")
parser.add_argument("--keep", type=pathlib.Path, metavar="FOLDER", help="new folder for all data, which then stay")
parser.add_argument("--perf", action="store_true", help="write a profile of each step to that folder")
OPTIONS = parser.parse_args()

sys.path.append(str(pathlib.Path(__file__).resolve().parents[1] / "tests/support"))
import harness  # noqa: E402

from register_tool.database import Database  # noqa: E402
from register_tool.ledger import Ledger  # noqa: E402
from register_tool.workload import REPEATS, TOWNS, Cost, System, make_key, write_rows  # noqa: E402

Figures = dict[str, float]


@contextlib.contextmanager
def profile(system: System, file: pathlib.Path) -> Iterator[None]:
    """Records the node and the commands."""
    if not (OPTIONS.perf and isinstance(system, Ledger)):
        yield
        return
    with subprocess.Popen(["perf", "record", "-q", "-F", "299", "--call-graph", "dwarf,16384", "-o", file, "-p",
                           f"{os.getpid()},{system.node.process.pid}"]) as perf:
        system.wait_until_idle()  # perf attaches meanwhile
        try:
            yield
        finally:
            perf.send_signal(signal.SIGINT)


def repeat(step: Callable[[int], Cost]) -> Cost:
    costs = [step(number) for number in range(REPEATS)]
    return Cost(statistics.median(cost.seconds for cost in costs),
                statistics.median(cost.cpu_seconds or 0 for cost in costs), f"the first took {costs[0].seconds:.3f} s")


def start_system(program: str | None, file: pathlib.Path) -> System:
    if program is None:
        return Database()
    return Ledger(str(pathlib.Path(program).resolve()), file.parent, file)


def measure(name: str, program: str | None, rows: int) -> Figures:
    print(f"{name}, {rows:,} rows", flush=True)
    folder = (OPTIONS.keep or harness.FOLDER).resolve() / f"{name}_{rows}"
    folder.mkdir(parents=True)
    file = write_rows(folder / "members.csv", rows, "Quay")
    system = start_system(program, file)
    steps: dict[str, Callable[[], Cost | None]] = {
        "import": lambda: system.import_rows(file),
        "correction": lambda: system.correct_rows(write_rows(file, rows, "Dyke")),
        "edit": lambda: repeat(lambda number: system.edit_cell(make_key(number))),
        "list": lambda: repeat(lambda number: system.list_page(TOWNS[number % len(TOWNS)])),
        "totals": lambda: repeat(lambda number: system.add_up(TOWNS[number % len(TOWNS)])),
        "export": lambda: system.export_rows(folder / "export.csv"),
        "download": lambda: system.download_rows(folder / "download.csv"),
        "changes": lambda: system.export_changes(folder / "changes.csv"),
        "statement": lambda: system.make_statement(folder / "statement.zip"),
        "restart": lambda: system.list_after_start(TOWNS[0]),
        "sorted": lambda: system.download_rows(folder / "sorted.csv", "&sort=-twice"),
        "partial": lambda: system.download_rows(folder / "partial.csv", roles=["coach"])}
    figures: Figures = {}
    for step in "import", *(step for step in OPTIONS.steps if step in steps):
        with profile(system, folder / f"{step}.perf"):
            cost = steps[step]()
        if cost:
            figures[f"{step}, s"] = cost.seconds
            if cost.cpu_seconds:
                figures[f"{step}, CPU s"] = cost.cpu_seconds
            print(f"  {step}: {cost.seconds:.3f} s  {cost.details}", flush=True)
        if step in ("import", "correction"):
            parts = {part: size / 1e6 for part, size in sorted(system.measure_disk().items())}
            figures[f"disk after the {step}, MB"] = sum(parts.values())
            print("    MB:", ", ".join(f"{part} {size:.1f}" for part, size in parts.items() if size >= 0.1), flush=True)
    if "idle" in OPTIONS.steps and rows == OPTIONS.rows[0] and (load := system.measure_idle_load()):
        figures["idle node, % of a core"] = 100 * load
    if heap := system.measure_heap():
        figures["heap at the end, MiB"] = heap / 2**20
    system.stop()
    for written in {folder / f"{name}.csv" for name in ("export", "download", "sorted")}.intersection(folder.iterdir()):
        street = "Dyke" if "correction" in OPTIONS.steps else "Quay"
        assert written.read_text().count(f",{street} ") == rows
    return figures


def main() -> None:
    rows, *more_rows = OPTIONS.rows
    programs = {"program": OPTIONS.program} | ({"before": OPTIONS.before} if OPTIONS.before else {})
    others: dict[str, Figures] = {name: {} for name in programs}
    for number, name in itertools.product(range(OPTIONS.rounds), programs):
        for step, figure in measure(f"{name}_{number + 1}", programs[name], rows).items():
            others[name][step] = min(figure, others[name].get(step, figure))
    figures = others.pop("program")
    if not OPTIONS.no_postgres:
        others["PostgreSQL"] = measure("PostgreSQL", None, rows)
    others |= {f"{count:,} rows": measure("program", OPTIONS.program, count) for count in more_rows}
    print(f"\n{f'{rows:,} rows':32}{'program':>10}" + "".join(f"{name:>14}{'ratio':>8}" for name in others))
    for name, figure in figures.items():
        print(f"{name:32}{figure:10.4g}" + "".join(
            f"{other[name]:14.4g}{other[name] / figure:8.3g}" if name in other else " " * 22
            for other in others.values()))


main()
