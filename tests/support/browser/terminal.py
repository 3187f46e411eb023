"""Runs the commands that open a page: `jotchain login --browser` and `jotchain setup`."""
import atexit
import json
import pathlib
import re
import subprocess
import uuid
from urllib.error import HTTPError
from urllib.request import Request, urlopen

from harness import ENV, FOLDER, JOTCHAIN, Node, name_sheet, wait_for


class Login:
    """The running command."""

    def __init__(self, home, *arguments, env=ENV):
        self.output = FOLDER / f"login-{uuid.uuid4()}.txt"
        self.process = subprocess.Popen(
            [JOTCHAIN, "login", "--browser", "--home", home, *arguments], env=env, bufsize=0,
            stdin=subprocess.PIPE, stdout=self.output.open("w"), stderr=subprocess.STDOUT)
        atexit.register(self.process.kill)
        self.link = re.search(r"http\S+", self.wait("Keep this command running"))[0]

    def wait(self, text, count=1):
        wait_for(text, lambda: self.output.read_text().count(text) >= count or self.process.poll() is not None)
        assert self.output.read_text().count(text) >= count, self.output.read_text()
        return self.output.read_text()

    def type(self, line):
        self.process.stdin.write(line.encode() + b"\n")


class Setup(Node):
    """A node that waits for its network.  `address` is the part of its link from the # on."""

    def __init__(self, name, *arguments, env=ENV, joins=None):
        super().__init__(name)
        network = ["--join", joins] if joins else ["--difficulty", "256", "--interval", "1"]
        self.log = open(FOLDER / f"setup-{uuid.uuid4()}.log", "w")
        self.process = subprocess.Popen(
            [JOTCHAIN, "setup", "--home", self.home, "--port", "-1", *network,
             "--api-rate", "0", "--json", *arguments, *name_sheet(["setup", *arguments])],
            env=env, stdout=self.log, stderr=self.log)
        link = wait_for("the link", lambda: self.event("setup"))["link"]
        self.api, self.address = re.fullmatch(r"(.*)/(#.*)", link).groups()

    def create(self, **choices):
        """Sends what the page would send, and returns when the node listens."""
        headers = {"Authorization": f"Bearer {self.address.rpartition('/')[2]}", "Content-Type": "application/json"}
        try:
            urlopen(Request(f"{self.api}/setup", json.dumps(choices).encode(), headers), timeout=300).close()
        except HTTPError as error:
            raise AssertionError(error.read(), pathlib.Path(self.log.name).read_text()) from error
