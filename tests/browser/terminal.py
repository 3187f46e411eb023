"""Runs `jotchain login --browser` and answers its questions."""
import atexit
import re
import subprocess
import uuid

from harness import ENV, FOLDER, JOTCHAIN, wait_for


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
