"""Watches a node as systemd and a load balancer do."""
import json
import os
import socket
import threading

from harness import FOLDER, fetch, wait_for


def check(node, path):
    """Returns the status of /healthz or /readyz, and the reason."""
    status, body = fetch(node.api + path, retries=0)
    return status, body.decode() if status == 200 else json.loads(body)["detail"]


def wait_for_check(node, path, status, reason):
    def is_as_expected():
        answer = check(node, path)
        return answer[0] == status and reason in answer[1]
    wait_for(f"{path} to answer {status}: {reason}", is_as_expected)


class NotifySocket:
    """Receives what a process with `environment` sends to systemd.  Each message becomes a dictionary."""

    def __init__(self, name, is_abstract=False):
        address = f"@{os.urandom(8).hex()}" if is_abstract else str(FOLDER / name)
        self.environment = {"NOTIFY_SOCKET": address, "WATCHDOG_USEC": "400000"}
        self.messages = []
        self.socket = socket.socket(socket.AF_UNIX, socket.SOCK_DGRAM)
        self.socket.bind("\0" + address[1:] if is_abstract else address)
        threading.Thread(target=self._receive, daemon=True).start()

    def _receive(self):
        while True:
            self.messages.append(dict(line.split("=", 1) for line in self.socket.recv(4096).decode().splitlines()))

    def count(self, name):
        return sum(name in message for message in self.messages)

    def wait_for_beats(self, status):
        """Returns five new messages that feed the watchdog and have this status."""
        start = len(self.messages)

        def beats():
            found = [one for one in self.messages[start:] if one.get("WATCHDOG") == "1" and one["STATUS"] == status]
            return len(found) >= 5 and found
        return wait_for(f"the watchdog to be fed: {status}", beats)

    def check_start_is_extended(self, status):
        assert all(int(one["EXTEND_TIMEOUT_USEC"]) >= 180_000_000 for one in self.wait_for_beats(status))
        assert not self.count("READY"), self.messages
