#!/usr/bin/python3
"""bench/import_preview.py PROGRAM [ROWS...]: measures the preview of new students as CSV and as .xlsx, in the command
and in Chromium, on one node with default settings.  The default is 10,000 and 100,000 rows.  Each time is the best of
three runs.  The time of the page runs from the choice of the file, over the step "Columns", to the summary."""
import contextlib
import pathlib
import re
import subprocess
import sys
import time

sys.path.append(str(pathlib.Path(__file__).resolve().parents[1] / "tests/support"))
from browser.devtools import Browser
from browser.importer import STUDENT_HEADER, ImportPage, list_students
from browser.office import ANNA, IVO
from harness import ENV, FOLDER, JOTCHAIN, Node
from workbook_files import write_xlsx

RUNS = 3
COUNTS = [int(text) for text in sys.argv[2:]] or [10_000, 100_000]


def write_file(kind: str, count: int) -> pathlib.Path:
    file = pathlib.Path(FOLDER, f"students.{kind}")
    lines = [STUDENT_HEADER, *list_students("S", count)]
    if kind == "xlsx":
        return write_xlsx(file, {"Students": lines})
    file.write_text("\n".join(lines))
    return file


def read_peak_mb(pid: int) -> float:
    (kib,) = re.findall(r"VmHWM:\s*(\d+)", pathlib.Path(f"/proc/{pid}/status").read_text())
    return int(kib) * 1024 / 1e6


def measure_command(file: pathlib.Path, count: int) -> tuple[float, float]:
    """Returns seconds and the peak of megabytes.  The peak of `getrusage` would include that of this script."""
    began, peak = time.perf_counter(), 0.0
    command = [JOTCHAIN, "import", str(file), "--action", "register_student", "--dry-run", "--home", str(node.home)]
    with subprocess.Popen(command, env=ENV, stdout=subprocess.PIPE, text=True) as process:
        while process.poll() is None:
            with contextlib.suppress(ValueError):  # A process that has just ended has no memory.
                peak = read_peak_mb(process.pid)
            time.sleep(0.01)
        seconds = time.perf_counter() - began
        assert f"Preview: {count} new" in process.communicate()[0]
    return seconds, peak


def measure_page(file: pathlib.Path, count: int) -> tuple[float, float]:
    """Returns seconds, and the peak of megabytes of the whole node."""
    pathlib.Path(f"/proc/{node.process.pid}/clear_refs").write_text("5")
    began = time.perf_counter()
    page.read("register_student", file)
    page.click("Check the rows")
    page.see(f"{count:,} rows are ready.")
    return time.perf_counter() - began, read_peak_mb(node.process.pid)


node = Node(ANNA.home.name)
node.cli("network", "create", "--name", "bench", "--single-admin", *IVO.registration(IVO.roles))
node.start("--alone")
page = ImportPage(Browser(), node)
for kind in "csv", "xlsx":
    first: tuple[float, float] | None = None
    for count in COUNTS:
        file = write_file(kind, count)
        runs = [(measure_command(file, count), measure_page(file, count)) for _ in range(RUNS)]
        commands, pages = zip(*runs, strict=True)
        command_seconds, page_seconds = min(commands)[0], min(pages)[0]
        heap_mb = page.call("Runtime.getHeapUsage")["usedSize"] / 1e6
        print(f"{count:,} rows of {kind}: command {command_seconds:.2f} s, {max(mb for _, mb in commands):.0f} MB; "
              f"page {page_seconds:.2f} s, node {max(mb for _, mb in pages):.0f} MB, scripts {heap_mb:.0f} MB; "
              f"page / command {page_seconds / command_seconds:.2f}", flush=True)
        if first:
            print(f"  {count / COUNTS[0]:g} times the rows: the command takes {command_seconds / first[0]:.1f} times "
                  f"as long, the page {page_seconds / first[1]:.1f} times", flush=True)
        first = first or (command_seconds, page_seconds)
