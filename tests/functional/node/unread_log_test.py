"""A node goes on while nobody reads its log, and warns of a low limit on open files."""
import fcntl
import json
import resource
import subprocess

from harness import JOTCHAIN, Node, course


def start_into_pipe(node, **options):
    """Returns the events up to `ready`."""
    node.process = subprocess.Popen([JOTCHAIN, "node", "--home", node.home, "--port", "-1", "--json", "--mine",
                                     "--alone"], env=node.env, stdout=subprocess.PIPE, bufsize=0, **options)
    events = []
    while not events or events[-1]["event"] != "ready":
        events.append(json.loads(node.process.stdout.readline()))
    return events


def test_lines_that_nobody_reads_are_dropped_and_counted():
    node = Node("campus").create_network(key="founder")
    start_into_pipe(node)
    while True:  # A pipe can shrink only while it has little in it.
        try:
            fcntl.fcntl(node.process.stdout, fcntl.F_SETPIPE_SZ, 4_096)
            break
        except OSError:
            node.process.stdout.readline()
    for number in range(10):
        node.cli("submit", "--final", course(number))
    node.process.stdout.read(4_096)
    node.process.terminate()
    events = [json.loads(line) for line in node.process.stdout.readall().splitlines()]
    assert next(event["count"] for event in events if event["event"] == "lines_dropped") > 10


def test_a_low_limit_on_open_files_causes_a_warning():
    node = Node("campus").create_network(key="founder")
    events = start_into_pipe(node, preexec_fn=lambda: resource.setrlimit(resource.RLIMIT_NOFILE, (256, 1_024)))
    assert "only 1024 files" in next(event["text"] for event in events if event["event"] == "few_open_files")
