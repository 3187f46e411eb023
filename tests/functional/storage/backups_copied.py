"""A node sends its last changes when it stops.  A copy of its directory does not take over its backups unnoticed, and
neither does a rollback."""
import json
import re
import shutil
import subprocess
import time

from harness import ENV, FOLDER, JOTCHAIN, TESTS, Node, wait_for
from lone_server import LoneServer

server = LoneServer("office", TESTS.parent / "scripts/bad_days/owned_writes.jot", "writer,reads_notes")
server.speed_up_restic()
real, copy = server.node, Node("copy")


def run(*arguments):
    return subprocess.run([JOTCHAIN, *map(str, arguments)], env=ENV, capture_output=True, text=True)


def write_and_stop(node, *keys):
    """The node would send the next changes only after 20 seconds.  Returns its last block."""
    for key in keys:
        node.cli("submit", "--final", "write_note", f"id={key}", "text=a secret")
    height = node.head()["height"]
    assert (stopped := run("stop", "--home", node.home)).returncode == 0 and not stopped.stderr, stopped
    return height


def restore(*options):
    """Returns the last block, or the last block of each line."""
    shutil.rmtree(FOLDER / "restored", ignore_errors=True)
    result = run("restore", server.place, "--home", FOLDER / "restored", "--old-node-is-gone", "--json", "--code-file",
                 server.code, *options)
    if result.returncode == 0:
        return json.loads(result.stdout)["height"]
    assert result.returncode == 2 and not list((FOLDER / "restored").glob("*")), result
    return [int(height) for height in re.findall(r"--line \d: up to block (\d+)", result.stderr)]


def back_up(node):
    """Returns whether it has seen a rival."""
    result = run("backups", "run", "--home", node.home)
    assert (result.returncode != 0) == ("A copy of this node" in result.stderr), result
    return result.returncode != 0


assert not back_up(real)
real.cli("submit", "--final", "write_note", "id=first", "text=a secret")
wait_for("the increment", lambda: server.read_sent_height() >= real.head()["height"])
copied_height = write_and_stop(real, "second")
assert restore() >= copied_height and restore("--line", 1) == []
shutil.copytree(real.home, copy.home)

server.start()
real_height = write_and_stop(real, "third", "fourth")
assert not back_up(real)
time.sleep(1)  # The lines are in the order of their times, which are whole seconds.
assert back_up(copy)
for options in (), ("--day", time.strftime("%Y-%m-%d", time.gmtime(time.time() + 86_400))):
    of_copy, of_real = restore(*options)
    assert of_real >= real_height > of_copy >= copied_height
    assert (restore(*options, "--line", 1), restore(*options, "--line", 2)) == (of_copy, of_real)

# Both go on sending, and both say so.
assert back_up(real)
server.start()
wait_for("the problem", lambda: real.status()["backups"].get("problem") == "shared")
real_height = write_and_stop(real, "fifth")
assert restore("--line", 1) >= real_height
assert not back_up(real)

# The machine returns to an earlier state, and has only sent increments since.
shutil.rmtree(copy.home)
shutil.copytree(real.home, copy.home)
server.start()
real_height = write_and_stop(real, "sixth", "seventh")
copy.start("--alone")
write_and_stop(copy, "other")
assert max(restore()) >= real_height
assert back_up(copy)
