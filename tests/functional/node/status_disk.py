"""`jotchain status` says in how many days a disk that fills steadily will be full."""
import atexit

from harness import FOLDER, Node, preloading, wait_for
from homes import build_final_chain, write_blocks

from netns.namespaces import isolate_mounts, run

MIB = 1 << 20
isolate_mounts()
node = Node("node")
node.home.mkdir()
run(f"mount -t tmpfs -o size=200m,mode=700 none {node.home}")
atexit.register(run, f"umount --lazy {node.home}")
skipped = FOLDER / "skipped"
write_blocks(node, build_final_chain(2)).start(
    "--alone", "--disk-reserve", 8, "--read-model", "off", mine=False,
    environment={**preloading("skip_time"), "SKIPPED_SECONDS": str(skipped)})


def use_in_three_hours(size):
    age = node.status()["head_age"]
    for path, count in (node.home / "ballast", size), (skipped, 3 * 3_600):
        with open(path, "ab") as file:
            file.write(bytes(count))
    wait_for("the jump", lambda: "clock_jump" in node.status())
    node.cli("resume")
    age = wait_for("the new time", lambda: (now := node.status()["head_age"]) >= age + 3 * 3_600 and now)
    wait_for("the next measurement", lambda: node.status()["head_age"] > age)


use_in_three_hours(4 * MIB)
assert "disk_full_days" not in node.status() and node.cli("status")
use_in_three_hours(4 * MIB)
assert node.status()["disk_full_days"] == 5, node.status()  # (200 - 8 - 8) MiB at 32 MiB per day
assert "The disk will be full in about 5 days" in node.cli("status", code=1)

(node.home / "ballast").unlink()
use_in_three_hours(0)
assert "disk_full_days" not in node.status() and node.cli("status")
