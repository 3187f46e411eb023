"""With little disk space, a node deletes its previous base file, then serves only reads, and resumes by itself.
It also survives a disk that is suddenly full.  A read-only disk is an error."""
# Threat: full-disk
import atexit
import contextlib
import itertools
import os
import shutil
import signal

from harness import FOLDER, preloading, course, create_network, student, wait_for, wait_until_idle
from homes import wait_until_saved

from netns.namespaces import isolate_mounts, run

MIB = 1 << 20
OPTIONS = ("--alone", "--disk-reserve", 8, "--base-changes", 10)
isolate_mounts()
disk = FOLDER / "peer1"
disk.mkdir()
run(f"mount -t tmpfs -o size=40m,mode=700 none {disk}")
atexit.register(run, f"umount --lazy {disk}")
node, = create_network("full", 1, "--interval", 1)
ballast = disk / "ballast"
vote_order = FOLDER / "full_at_vote"


def leave_free(size):
    with open(ballast, "ab", buffering=0) as file, contextlib.suppress(OSError):
        while shutil.disk_usage(disk).free > size:
            file.write(bytes(64 * 1024))


def bases():
    return [file for file in disk.glob("state/base-*") if not file.suffix and file.name != "base-0"]


def check_only_reads():
    wait_for("the node to pause", lambda: node.status()["storage"]["low_disk"])
    assert "resumes by itself when 10 MiB are free" in node.cli("status", code=1)
    assert "disk" in node.cli("submit", course(999), code=1)
    node.get("/v1/state/courses/C000")


def has_resumed():
    status = node.status()
    return not status["storage"]["low_disk"] and status["disk_free"] > 16 * MIB


def check_resumes(action):
    ballast.unlink()
    wait_for("the node to resume", has_resumed)
    node.cli("submit", action)


node.start(*OPTIONS)
numbers = itertools.count()
while len(bases()) < 2:
    node.cli("submit", f"[{','.join(course(next(numbers)) for _ in range(60))}]")
    wait_until_idle([node])
    wait_until_saved(node)
wait_for("the switch", lambda: node.status()["storage"]["base"] == max(int(file.name[5:]) for file in bases()))

leave_free(14 * MIB)
wait_for("the previous base to be deleted", lambda: len(bases()) == 1)
assert not node.event("disk_low") and not node.event("repaired")

node.cli("submit", student(1), "--no-wait")
leave_free(4 * MIB)
check_only_reads()
height = node.status()["height"]
node.kill(signal.SIGTERM)
order = FOLDER / "full_at_block"
node.start(*OPTIONS, environment={**preloading("full_at_block"), "FULL_AT_BLOCK": str(order),
                                  "FULL_AT_VOTE": str(vote_order)})
check_only_reads()
assert (node.status()["height"], node.status()["mining"]) == (height, False)
check_resumes(student(2))

leave_free(0)
wait_for("the node to measure the space", lambda: sum(e["event"] == "disk_low" for e in node.events()) >= 3)
check_only_reads()
check_resumes(student(3))

# The next vote finds no space, although the node has measured enough.
wait_until_idle([node])
offset = os.path.getsize(node.log.name)
vote_order.touch()
node.cli("submit", student(4))
wait_for("the write of a vote to fail", lambda: node.event("disk_full", offset))

# The same happens to a block.
wait_until_idle([node])
offset = os.path.getsize(node.log.name)
order.touch()
node.cli("submit", student(5))
wait_for("the write of a block to fail", lambda: node.event("disk_full", offset))

before = wait_until_idle([node])
assert not node.event("damaged")
node.kill()
run(f"mount -o remount,ro {disk}")
assert "Read-only file system" in node.cli("node", "--port", -1, code=3)
run(f"mount -o remount,rw {disk}")
assert node.start(*OPTIONS, mine=False).head() == before
