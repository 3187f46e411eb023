"""The gap of a full disk has the time of its reads, and outlasts a node that ends before there is space again."""
import atexit
import contextlib
import os

from harness import wait_for
from netns.namespaces import isolate_mounts, run
from releases.register import wait_until_readable
from usual_register import start_usual_register

isolate_mounts()
node = start_usual_register()
folder = node.home / "reads"
folder.mkdir()
run(f"mount -t tmpfs -o size=1m,mode=700 none {folder}")
atexit.register(run, f"umount --lazy {folder}")


def read_on_full_disk(key: str) -> None:
    """The last line ends with a block of the disk, so not even a part of the next one fits."""
    day, = folder.glob("*.log")
    text = day.read_bytes()
    day.write_bytes(text.replace(b",", b"," + b" " * (-len(text) % os.statvfs(folder).f_bsize), 1))
    with contextlib.suppress(OSError):
        (folder / "ballast").write_bytes(bytes(2 << 20))
    assert node.get(f"/v1/private/members/{key}")["private"]


node.get("/v1/private/members/M010")
read_on_full_disk("M011")
gap, = node.get("/v1/reads")["gaps"]
assert gap["cause"] == "write_failed" and gap["from"] == gap["until"], gap
assert node.get("/v1/reads?until=2025-01-01")["unrecorded"] == 0
(folder / "ballast").unlink()
wait_for("the line of the gap", lambda: b"unrecorded" in next(folder.iterdir()).read_bytes())
log = node.get("/v1/reads")
assert (log["gaps"], log["unrecorded"], log["damaged"]) == ([gap], 1, 0), log

read_on_full_disk("M020")
lost = node.get("/v1/reads")["gaps"][0]
node.kill()
(folder / "ballast").unlink()
found, older = wait_until_readable(node.start("--alone")).get("/v1/reads")["gaps"]
assert older == gap and found["from"] <= lost["from"] <= found["until"], (lost, found)
