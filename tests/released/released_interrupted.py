"""The first start with the files of 0.5.0 makes its derived files again.  Neither a kill nor a full disk loses a value
meanwhile, and the lines of private.log stay as they are."""
import atexit
import contextlib
import os
import shutil
import time

from harness import FOLDER, cache_passphrase_keys, wait_for
from netns.namespaces import isolate_mounts, run
from releases.register import open_register, wait_until_readable

OPTIONS = "--alone", "--disk-reserve", 1
isolate_mounts()
cache_passphrase_keys()
disk = FOLDER / "disk"
disk.mkdir()
run(f"mount -t tmpfs -o size=64m,mode=700 none {disk}")
atexit.register(run, f"umount --lazy {disk}")


def fill_disk():
    with open(disk / "ballast", "ab", buffering=0) as file, contextlib.suppress(OSError):
        while True:
            file.write(bytes(64 * 1024))


def begin_conversion(node):
    with open(node.home / "state/saved", "rb") as old:
        node.launch(*OPTIONS)
        wait_for("the old state to be removed", lambda: os.fstat(old.fileno()).st_nlink == 0)


def kill_repeatedly(node):
    begin_conversion(node)
    for seconds in 0.1, 0.2, 0.4, 0.8:
        node.kill()
        node.launch(*OPTIONS)
        time.sleep(seconds)


def keep_disk_full(node):
    fill_disk()
    begin_conversion(node)
    for _ in range(30):  # it also takes the space that the node frees
        fill_disk()
        time.sleep(0.1)
    (disk / "ballast").unlink()


def read_after(disturb):
    node, _ = open_register("6761c5f", "register", disk / "register")
    lines = (node.home / "private.log").read_bytes().splitlines()
    disturb(node)
    node.kill()
    wait_until_readable(node.start(*OPTIONS))
    assert not node.event("damaged")
    answers = node.cli("export", "members"), node.cli("change-log", "members", "--json")
    node.kill()
    kept = set((node.home / "private.log").read_bytes().splitlines())
    assert kept >= {line for line in lines if not line.startswith(b" ")}
    os.chdir(FOLDER)
    shutil.rmtree(disk / "register")
    return answers


undisturbed = read_after(lambda node: None)
assert all("Århus" in answer for answer in undisturbed)
assert read_after(kill_repeatedly) == undisturbed
assert read_after(keep_disk_full) == undisturbed
