#!/usr/bin/python3
"""many_increments.py PROGRAM [COUNT [PER_SERIES]]: the memory of a restore with COUNT increments at the destination,
as a ratio to that with 100.  It also counts the requests of one increment."""
import json
import pathlib
import re
import subprocess
import sys
import time

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1] / "tests/support"))
from harness import ENV, JOTCHAIN, wait_for
from releases.outside import open_outside
from restic_keys import read_password, run_restic
from restic_places import INCREMENTS_PER_DAY, LIST_INCREMENTS, RestServer, copy_increment


def measure_restore(count: int, per_series: int) -> int:
    """Returns the peak of jotchain's own process in KiB."""
    node, facts = open_outside(f"increments_{count}")
    place = pathlib.Path("place").absolute()
    copy_increment(place, read_password(node), count, per_series=per_series)
    listed, peak = len(run_restic(place, read_password(node), *LIST_INCREMENTS)), 0
    begun = time.monotonic()
    process = subprocess.Popen([JOTCHAIN, "restore", place, "--home", "restored", "--old-node-is-gone", "--json",
                                "--code-file", "recovery_code"], env=ENV, stdout=subprocess.PIPE)
    while process.poll() is None:
        if found := re.search(r"VmHWM:\s*(\d+)", pathlib.Path(f"/proc/{process.pid}/status").read_text()):
            peak = int(found[1])
        time.sleep(0.02)
    assert json.loads(process.communicate()[0])["height"] == facts["head"]["height"]
    print(f"{count} increments, a list of {listed >> 20} MiB: {peak >> 10} MiB of memory, "
          f"{time.monotonic() - begun:.0f} s", flush=True)
    return peak


def count_requests() -> int:
    """Counts those of the third increment, because the first one fills restic's cache."""
    node, _ = open_outside("requests")
    server = RestServer(pathlib.Path("place").absolute())
    ENV.update(RESTIC_REST_USERNAME="office", RESTIC_REST_PASSWORD="unchecked")
    node.cli("backups", "set", server.location, "--code-file", "recovery_code")
    node.start("--alone")
    node.cli("backups", "run")
    for city in "Oulu", "Pori", "Vaasa":
        server.requests.clear()
        node.cli("submit", "--final", "update_member", "id=M010", f"city={city}", "reason=Has moved")
        wait_for("the increment", lambda: node.status()["private"]["only_here"] == 0)
    return len(server.requests)


many = int(sys.argv[2]) if sys.argv[2:] else 180_000
series = int(sys.argv[3]) if sys.argv[3:] else INCREMENTS_PER_DAY
print(f"ratio: {measure_restore(many, series) / measure_restore(100, series):.2f}")
print(f"requests of an increment: {count_requests()}")
