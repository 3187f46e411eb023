"""The service that `jotchain setup --domain` leaves, but on loopback, and without systemd and a proxy."""
import hashlib
import json
import secrets
import socket
import time
import urllib.error
import urllib.request
from typing import Any

from harness import Node, wait_for


class WaitingService(Node):
    """It waits for its setup page, whose link is `link`.  With an `invitation`, the page asks to join."""

    def __init__(self, name: str, invitation: str | None = None) -> None:
        super().__init__(name)
        self.cli("wallet", "new")
        self.secret = secrets.token_urlsafe(32)
        settings = {"secret_hash": hashlib.sha256(self.secret.encode()).hexdigest(), "host": "127.0.0.1",
                    "expires": int(time.time()) + 3600}
        settings |= {"invitation": invitation} if invitation else {"difficulty": 256}
        (self.home / "setup.json").write_text(json.dumps(settings))
        # While this socket is bound, no other program gets the port.  It does not listen, so the service can.
        self.api_socket = socket.socket()
        self.api_socket.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEADDR, 1)
        self.api_socket.bind(("127.0.0.1", 0))
        self.api = f"http://127.0.0.1:{self.api_socket.getsockname()[1]}"
        self.link = f"{self.api}/#welcome/setup/{self.secret}"
        self.start_service()

    def start_service(self) -> None:
        address = self.api_socket.getsockname()
        self.launch("--api-port", address[1], "--api-origin", self.api, "--api-rate", 0, port=self.port or -1)

        def is_listening() -> bool:
            self.event("ready")  # fails if the process has ended
            with socket.socket() as probe:
                return probe.connect_ex(address) == 0
        wait_for("the service", is_listening)

    def ask_setup(self, body: dict[str, Any] | None = None) -> dict[str, Any]:
        """Sends what the page sends, and returns the answer or the problem."""
        headers = {"Authorization": f"Bearer {self.secret}", "Content-Type": "application/json"}
        request = urllib.request.Request(f"{self.api}/setup", body and json.dumps(body).encode(), headers)
        try:
            return json.load(urllib.request.urlopen(request, timeout=300))
        except urllib.error.HTTPError as error:
            return json.load(error)
