"""A node ends after SIGINT or SIGTERM, even if its loop is blocked.  Here the loop cannot write to the log, which is a
full FIFO without a reader.  After a restart, the node still has the confirmed records."""
import errno
import json
import os
import signal
import subprocess

from harness import ENV, FOLDER, JOTCHAIN, create_network, student, wait_for

[node] = create_network("stops")
node.start("--alone")
node.cli("submit", student(1))
node.kill(signal.SIGINT)
assert node.process.returncode == 0, node.process.returncode

fifo = FOLDER / "log"
os.mkfifo(fifo)
reader = os.open(fifo, os.O_RDONLY | os.O_NONBLOCK)
for number in (signal.SIGINT, signal.SIGTERM):
    with open(fifo, "wb") as log:
        node_process = subprocess.Popen([JOTCHAIN, "node", "--home", node.home, "--port", "-1", "--json"],
                                        env=ENV, stdout=log)
    output = b""

    def ready():
        global output
        try:
            output += os.read(reader, 65_536)
        except BlockingIOError:
            pass
        return b'"event":"ready"' in output
    try:
        wait_for("the node to be ready", ready, 60)
        writer = os.open(fifo, os.O_WRONLY | os.O_NONBLOCK)
        for size in (4096, 1):
            try:
                while os.write(writer, b"x" * size):
                    pass
            except OSError as full:
                assert full.errno == errno.EAGAIN, full
        node_process.send_signal(number)  # its last line, "stopped", cannot be written
        assert node_process.wait(60) == 0, node_process.returncode
        os.close(writer)
        while os.read(reader, 1 << 20):
            pass
    finally:
        node_process.kill()
        node_process.wait()
os.close(reader)

node.start("--alone")
assert json.loads(node.cli("state", "students", "S001"))["department"] == "CS"
