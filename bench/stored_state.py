#!/usr/bin/python3
"""state.py JOTCHAIN [RECORDS…] measures an idle node with many records, without read model and private values: its
memory, the time from a restart to the first answer, and the time per block.  It repeats this with 1 GiB for the process
and its page cache, if it may create a control group.  Then it measures how long a newcomer needs until it answers with
the newest record.

jotchain-bench-state must be next to JOTCHAIN.  The data directories stay there for the next run, because 10,000,000
records take 30 minutes to make.  They need 50 GB of disk."""
import contextlib
import hashlib
import os
import pathlib
import re
import shutil
import signal
import subprocess
import sys
import time

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1] / "tests/support"))
from harness import JOTCHAIN, Node, fetch, wait_for

SIZES = [int(size) for size in sys.argv[2:]] or [100_000, 1_000_000, 10_000_000]
BUILD = pathlib.Path(JOTCHAIN).resolve().parent
TIMED_RECORDS = 9_000  # that the timed blocks add
OPTIONS = ("--read-model", "off", "--api-rate", 0)


@contextlib.contextmanager
def limited_memory():
    """Limits this process and those that it starts to 1 GiB.  Yields False if that is not possible."""
    groups = dict(line.split(":", 2)[1:] for line in pathlib.Path("/proc/self/cgroup").read_text().splitlines())
    is_v1 = "memory" in groups
    own = pathlib.Path("/sys/fs/cgroup" + ("/memory" + groups["memory"] if is_v1 else groups[""]))
    group = (own if is_v1 else own.parent) / f"jotchain-bench-{os.getpid()}"
    with contextlib.ExitStack() as cleanup:
        try:
            group.mkdir()
            cleanup.callback(group.rmdir)
            (group / ("memory.limit_in_bytes" if is_v1 else "memory.max")).write_text(str(1 << 30))
            (group / "cgroup.procs").write_text("0")
            cleanup.callback((own / "cgroup.procs").write_text, "0")
        except OSError as error:
            print("  cannot limit the memory:", error)
            yield False
        else:
            yield True


def files_of(node):
    return [path for path in node.home.rglob("*") if path.is_file()]


def load_into_page_cache(node):
    subprocess.run(["cat", *node.home.glob("state/base-*"), *node.home.glob("state/log-*")], stdout=subprocess.DEVNULL)


def remove_from_page_cache(node):
    for path in files_of(node):
        with open(path) as file:
            os.fsync(file)
            os.posix_fadvise(file.fileno(), 0, 0, os.POSIX_FADV_DONTNEED)


def count_records(node):
    file = node.home / "records.txt"
    return int(file.read_text()) if file.exists() else 0


def add_records(node, count):
    """Returns the milliseconds per block, for the three cases of grow_state.cpp."""
    present = count_records(node)
    output = subprocess.check_output([BUILD / "jotchain-bench-state", node.home, str(present), str(present + count)])
    (node.home / "records.txt").write_text(str(present + count))
    return output.decode().split()


def has_record(node, number):
    with contextlib.suppress(OSError):  # a newcomer opens its API again when it has validated the history
        key = hashlib.sha256(str(number).encode()).hexdigest()[:16]
        return fetch(f"{node.api}/v1/state/courses/{key}")[0] == 200


def seconds_until_answer(node, number, *arguments, link=None):
    start = time.monotonic()
    node.start(*OPTIONS, *arguments, link=link, mine=False)
    wait_for("the record", lambda: has_record(node, number), 1_000)
    return time.monotonic() - start


def own_megabytes(node):
    status = pathlib.Path(f"/proc/{node.process.pid}/status").read_text()
    return int(re.search(r"RssAnon:\s*(\d+)", status)[1]) * 1024 // 1_000_000


def measure_restart(title, node, block_ms):
    records = count_records(node)
    seconds = seconds_until_answer(node, records - 1)
    assert all(has_record(node, number) for number in range(0, records, records // 1_000))
    time.sleep(3)
    print(f"  {title}: first answer {seconds:.2f} s, RssAnon {own_megabytes(node)} MB,",
          "ms per block of 100 changes: {} on unused pages, {} on used ones, {} if mined here".format(*block_ms),
          flush=True)
    node.kill(signal.SIGTERM)


def start_seeding(node):
    offset = os.path.getsize(node.log.name)
    node.start(*OPTIONS, mine=False)
    wait_for("the snapshot", lambda: node.event("snapshot_shared", offset), 100)
    wait_for("the segments", lambda: {path.name for path in node.home.glob("segments/*.txt")}
             <= {torrent["name"] for torrent in node.status()["torrents"]}, 100)


def measure_newcomer(seed, *arguments):
    records = count_records(seed)
    newcomer = Node("newcomer")
    start = time.monotonic()
    first = seconds_until_answer(newcomer, 0, *arguments, link=seed.magnet)
    wait_for("the newest record", lambda: has_record(newcomer, records - 1), 1_000)
    print(f"  {' '.join(('join', *arguments))}: oldest record {first:.1f} s, newest record "
          f"{time.monotonic() - start:.1f} s, RssAnon {own_megabytes(newcomer)} MB", flush=True)
    newcomer.kill()
    shutil.rmtree(newcomer.home)


nodes = [Node(f"state-{size}") for size in SIZES]
for size, node in zip(SIZES, nodes):
    node.home = BUILD / node.name
    if count_records(node) == 0:
        add_records(node, size)
    load_into_page_cache(node)
    block_ms = add_records(node, TIMED_RECORDS)
    print(f"{size:,} records, {sum(path.stat().st_size for path in files_of(node)) / 1e9:.2f} GB on the disk")
    measure_restart("all memory", node, block_ms)
    with limited_memory() as is_limited:
        if is_limited:
            remove_from_page_cache(node)
            block_ms = add_records(node, TIMED_RECORDS)
            remove_from_page_cache(node)
            measure_restart("1 GiB, cold", node, block_ms)
for node in nodes:
    print(f"{count_records(node):,} records")
    start_seeding(node)
    measure_newcomer(node)
    measure_newcomer(node, "--full")
    node.kill(signal.SIGTERM)
