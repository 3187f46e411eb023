"""`node --detach` returns when the node is ready, and `stop` when it has ended.  If the node cannot start, the
command prints the error and no process remains."""
import json
import os
import re
import subprocess

from harness import (ENV, FOLDER, JOTCHAIN, Node, create_network, is_running, jotchain, student,
                     wait_for)

PORTS = ("--port", "-1")


def node_process(home):
    """The process id of the node that uses this data directory."""
    return int((home / "lock").read_text())


founder, second = create_network("background", 2)
homes = [founder.home, second.home, FOLDER / "reader", FOLDER / "full"]
try:
    # The test does not wait between these commands, because each node is ready when its command returns.
    output = founder.cli("node", "--mine", "--alone", "--detach", *PORTS)
    assert "This link works only on this machine." in output and "jotchain stop --home" in output, output
    link = founder.cli("network", "link")
    assert re.fullmatch(r"magnet:\?xt=urn:btmh:\S+", link), "only the link, so that scripts can use it"
    assert "works only on this machine" in founder.cli("network", "show")
    (second.home / "node.log").write_text("a cut line")
    second.cli("join", link, "--mine", "--detach", *PORTS)
    second.cli("submit", student(1))
    assert json.loads(second.cli("state", "students", "S001"))["department"] == "CS"

    # `join --detach` returns when the node has all blocks.
    jotchain("join", link, "--detach", *PORTS, "--home", homes[2])
    assert json.loads(jotchain("state", "students", "S001", "--home", homes[2]))["id"] == "S001"

    output = jotchain("join", link, "--detach", "--disk-reserve", str(1 << 30), *PORTS, "--home", homes[3])
    assert "is not accepting blocks, because its disk is nearly full" in output, output
    wait_for("the reason in the log", lambda: "nearly full" in (homes[3] / "node.log").read_text())

    # The node has left the terminal and writes to its log file.
    log = (second.home / "node.log").read_text()
    assert re.search(r"^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\dZ network background, swarm", log, re.M), log
    assert log.startswith("a cut line\n") and "blocks from disk" in log, log
    process = node_process(second.home)
    assert os.getsid(process) == process, "the node has its own session, without a terminal"

    # A second node with the same data directory cannot start.  The command prints the error.
    output = second.cli("node", "--detach", *PORTS, code=3)
    assert "in use by another node" in output, output
    assert node_process(second.home) == process and is_running(process)

    assert "Stopped the node" in second.cli("stop")
    assert not is_running(process)
    assert "No node is running in" in second.cli("stop", code=2)
finally:
    for home in homes:
        subprocess.run([JOTCHAIN, "stop", "--home", home], env=ENV, capture_output=True, timeout=90)

# A node in the foreground can be stopped in the same way.
node = Node("peer1").start("--alone")
node.cli("stop")
wait_for("the node to end", lambda: node.process.poll() is not None)
assert node.process.returncode == 0
