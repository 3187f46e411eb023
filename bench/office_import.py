#!/usr/bin/python3
"""bench/office_import.py PROGRAM [ROWS...]: measures imports in Chromium, on three nodes with default parameters.
One node mines, and the page uses another one.  By default, it imports 480 rows three times, because the time of a block
is random."""
import pathlib
import sys
import time

sys.path.append(str(pathlib.Path(__file__).resolve().parents[1] / "tests/support"))
from browser.devtools import Browser
from harness import Node, wait_for
from browser.importer import STUDENT_HEADER, ImportPage, list_students
from browser.office import ANNA, IVO, OFFICES

miner, *others = (Node(owner.home.name) for owner in (ANNA, *OFFICES))
wallets = [option for person in (IVO, *OFFICES) for option in person.registration(person.roles)]
miner.cli("network", "create", "--name", "bench", "--single-admin", *wallets)
miner.start()
for node in others:
    node.start("--member", link=miner.magnet, mine=False)
wait_for("the readers", lambda: all(node.status().get("private", {}).get("is_current") for node in others))

page = ImportPage(Browser(), others[0])
page.run("""window.tasks = [];
  new PerformanceObserver((list) => tasks.push(...list.getEntries())).observe({type: "longtask"})""")
for run, count in enumerate(map(int, sys.argv[2:] or [480] * 3)):
    page.check("register_student", STUDENT_HEADER, *list_students(f"S{run}-", count))
    began = time.perf_counter()
    page.see(f"{count:,} rows are ready.")
    checked = time.perf_counter()
    page.save(count)
    saved = time.perf_counter()
    longest = page.run("Math.max(50, ...tasks.splice(0).map(({duration}) => duration))")
    print(f"{count:,} rows: checked in {checked - began:.1f} s; in blocks {saved - checked:.1f} s after the last click; "
          f"the page was busy for at most {longest:.0f} ms at a time", flush=True)
    page.see("Final", ".note")
