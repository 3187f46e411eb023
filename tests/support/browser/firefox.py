"""Controls Debian's Firefox with its protocol Marionette.  Each message is its length, a colon and a list in JSON."""
import base64
import contextlib
import json
import pathlib
import socket
import subprocess
from collections.abc import Iterator
from typing import Any

from harness import wait_for

WAIT_SECONDS = 300
ENTER = "\ue007"
# Firefox chooses a free port.  Without names and proxies, it reaches none of the services of its maker.
PREFERENCES = {"marionette.port": 0, "network.dns.disabled": True, "network.proxy.type": 0}


class Firefox:
    def __init__(self, connection: socket.socket) -> None:
        self.connection, self.reader = connection, connection.makefile("rb")
        self.read()  # the greeting
        self.call("NewSession", timeouts={"implicit": 1000 * WAIT_SECONDS})

    def read(self) -> Any:
        size = b""
        while (byte := self.reader.read(1)) != b":":
            assert byte, "Firefox has ended"
            size += byte
        return json.loads(self.reader.read(int(size)))

    def call(self, command: str, **parameters: object) -> Any:
        message = json.dumps([0, 1, f"WebDriver:{command}", parameters]).encode()
        self.connection.sendall(b"%d:%s" % (len(message), message))
        _, _, error, result = self.read()
        assert error is None, (command, parameters, error)
        return result

    def find(self, xpath: str) -> str:
        """Waits for the element, and returns its id."""
        element: str
        element, = self.call("FindElement", using="xpath", value=xpath)["value"].values()
        return element

    def click(self, xpath: str) -> None:
        self.call("ElementClick", id=self.find(xpath))

    def type(self, xpath: str, text: str) -> None:
        self.call("ElementSendKeys", id=self.find(xpath), text=text)

    def print_a4(self) -> bytes:
        """Returns a PDF file.  Where the page sets no margins, they are 1 cm."""
        return base64.b64decode(self.call("Print", page={"width": 21, "height": 29.7})["value"])


@contextlib.contextmanager
def start_firefox(profile: pathlib.Path) -> Iterator[Firefox]:
    profile.mkdir()
    (profile / "user.js").write_text(
        "".join(f"user_pref({json.dumps(name)}, {json.dumps(value)});\n" for name, value in PREFERENCES.items()))
    port_file = profile / "MarionetteActivePort"
    with subprocess.Popen(["firefox-esr", "--headless", "--marionette", "--profile", profile]) as process:
        try:
            port = wait_for("the port of Firefox", lambda: port_file.exists() and port_file.read_text())
            with socket.create_connection(("127.0.0.1", int(port)), 2 * WAIT_SECONDS) as connection:
                yield Firefox(connection)
        finally:
            process.terminate()
