"""Runs nodes on the loopback address of this machine."""
import contextlib
import http.client
import json
import os
import subprocess
import time

from . import LoadError

ENVIRONMENT = {name: value for name, value in os.environ.items() if not name.startswith("JOTCHAIN_")}
ENVIRONMENT["JOTCHAIN_PASSPHRASE"] = "only for measurements"
# A node that survives this tool would write into the folder of the next run.
END_WITH_PARENT = "setpriv", "--pdeathsig", "KILL"
TIMEOUT_SECONDS = 600
STOP_SECONDS = 20
RETRIES = 30


def wait_until(what, condition, seconds=TIMEOUT_SECONDS):
    """Returns the first true result of `condition`."""
    deadline = time.monotonic() + seconds
    while not (result := condition()):
        if time.monotonic() > deadline:
            raise LoadError(f"Waited {seconds} s without success until {what}.")
        time.sleep(0.1)
    return result


class Node:
    """Owns the process of a node.  Only one thread at a time may use it."""

    def __init__(self, program, home):
        self.home, self.name = home, home.name
        self.ready = None  # the event with the ports, the magnet link and the id of the network
        self.authorization = None  # the operator's credential, to which no rate limit applies
        self._program, self._log = program, home.with_suffix(".log")
        self._process = self._connection = None

    @property
    def pid(self):
        return self._process.pid

    def run_command(self, *arguments):
        result = subprocess.run(self._command(arguments), env=ENVIRONMENT, capture_output=True, text=True)
        if result.returncode != 0:
            raise LoadError(f"`jotchain {arguments[0]} {arguments[1]}` has failed: {result.stderr or result.stdout}")
        return result.stdout

    def start(self, *arguments):
        with open(self._log, "w") as log:
            command = [*END_WITH_PARENT, *self._command([*arguments, "--port", -1, "--json"])]
            self._process = subprocess.Popen(command, env=ENVIRONMENT, stdin=subprocess.DEVNULL, stdout=log, stderr=log)
        self.ready = wait_until(f"{self.name} is ready", self._find_ready_event)
        self.authorization = "Bearer " + (self.home / "api.key").read_text().strip()
        self._connection = http.client.HTTPConnection("127.0.0.1", self.ready["api"], timeout=STOP_SECONDS)

    def stop(self):
        if self._process is None:
            return
        try:
            self._process.terminate()
            with contextlib.suppress(subprocess.TimeoutExpired):
                self._process.wait(STOP_SECONDS)
        finally:
            self._process.kill()
            self._process.wait()

    def get(self, path):
        """Repeats the request if the node is busy or has closed an idle connection."""
        for _ in range(RETRIES):
            self._check_running()
            try:
                self._connection.request("GET", path, headers={"Authorization": self.authorization})
                response = self._connection.getresponse()
                answer = json.loads(response.read())
                if response.status == 200:
                    return answer
            except (OSError, http.client.HTTPException) as error:
                answer = error
                self._connection.close()
            time.sleep(0.5)
        raise LoadError(f"{self.name} cannot answer GET {path}: {answer}")

    def status(self):
        return self.get("/v1/status")

    def _command(self, arguments):
        return [str(word) for word in (self._program, *arguments, "--home", self.home)]

    def _check_running(self):
        if self._process.poll() is not None:
            raise LoadError(f"{self.name} has ended with code {self._process.returncode}. Its log ends with:\n"
                            + "\n".join(self._log.read_text().splitlines()[-5:]))

    def _find_ready_event(self):
        self._check_running()
        events = (json.loads(line) for line in self._log.read_bytes().split(b"\n")[:-1] if line.startswith(b"{"))
        return next((event for event in events if event.get("event") == "ready"), None)


@contextlib.contextmanager
def open_nodes(program, folder, count):
    """Yields nodes that are not started yet, and stops them at the end."""
    nodes = [Node(program, folder / f"node{number + 1}") for number in range(count)]
    with contextlib.ExitStack() as stack:
        for node in nodes:
            stack.callback(node.stop)
        yield nodes


def are_idle(statuses):
    """Returns True if the nodes agree, and each transaction that they know is final."""
    is_busy = any(status["pending"] or status["finality"]["in_progress"] for status in statuses)
    return not is_busy and len({(status["head"], status["finality"]["final"]["id"]) for status in statuses}) == 1


def wait_until_idle(nodes):
    wait_until("all transactions are final", lambda: are_idle([node.status() for node in nodes]))


def start_network(nodes, miners, read_model):
    """Connects each node with each other one.  All nodes vote, and the first ones also mine."""
    for number, node in enumerate(nodes):
        peers = [f"--peer=127.0.0.1:{other.ready['swarm']}" for other in nodes[:number]]
        node.start("node", "--mine" if number < miners else "--vote", "--read-model", read_model, *peers)
    wait_until("all nodes are connected", lambda: all(
        len({peer["wallet"] for peer in node.status()["peers"] if "wallet" in peer}) == len(nodes) - 1 for node in nodes))
    wait_until_idle(nodes)
