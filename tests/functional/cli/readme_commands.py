"""The commands that get the program in docs/GETTING_STARTED.md, and those for three nodes in docs/ORGANISATIONS.md,
work when they are pasted into a terminal.  The test pastes each block twice: into a terminal with bracketed paste, and
line by line into one without it.  It runs the program that scripts/demo has built in build/demo.  The README has only
the first of these commands, and scripts/test, which runs this test."""
import codecs
import hashlib
import json
import os
import pty
import re
import select
import signal
import subprocess
import time

from harness import ENV, FOLDER, JOTCHAIN, TESTS, cache_passphrase_keys, use_private_network

cache_passphrase_keys()

ROOT = TESTS.parent
SECONDS = 600  # for one block; the demo mines two dozen blocks
PASSPHRASE = "a passphrase for all three"
MEMBERS = ("carol", "bob", "alice")

page = "".join((ROOT / "docs" / name).read_text().partition(f"\n## {heading}\n")[2].partition("\n## ")[0]
               for name, heading in (("GETTING_STARTED.md", "1. Get the program"), ("ORGANISATIONS.md", "Three nodes")))
fenced = re.findall(r"^```(\w*)\n(.*?)^```$", page, re.S | re.M)
blocks = [text for language, text in fenced if language == "bash"]
assert page.count("```bash") == len(blocks) >= 6, blocks
for language, text in fenced:
    is_command = re.search(r"^(\$ |export |jotchain |scripts/|sudo )", text, re.M)
    assert language == "bash" or not is_command, f"a block with commands must begin with ```bash:\n{text}"

readme = "".join(re.findall(r"^```bash\n(.*?)^```$", (ROOT / "README.md").read_text(), re.S | re.M))
in_readme = [line.partition("#")[0].strip() for line in readme.splitlines()]
assert in_readme == [blocks[0].splitlines()[0], "scripts/test"], in_readme

use_private_network()


class Terminal:
    """An interactive bash in a new terminal, and in a directory that looks like a checkout."""

    def __init__(self, name, bracketed):
        self.folder = FOLDER / name
        self.folder.mkdir()
        (self.folder / "build").symlink_to(ROOT / "build")
        (self.folder / "scripts").symlink_to(ROOT / "scripts")
        self.text, self.bracketed, self.commands = "", bracketed, 1
        self.decoder = codecs.getincrementaldecoder("utf-8")("replace")  # a read can end within a character
        self.pid, self.end = pty.fork()
        if self.pid == 0:
            env = {name: value for name, value in ENV.items()
                   if not name.startswith(("JOTCHAIN_", "BASH_", "PROMPT_"))}
            # \# counts the commands that were executed.
            env |= {"LC_ALL": "C.UTF-8", "TERM": "xterm", "PS1": r"[$? \#] next> ",
                    "INPUTRC": str(self.folder / "inputrc")}
            setting = f"set enable-bracketed-paste {'on' if bracketed else 'off'}\n"
            (self.folder / "inputrc").write_text(setting)
            os.chdir(self.folder)
            os.execve("/bin/bash", ["bash", "--norc", "--noprofile"], env)
        self.until(r"\[0 1\] next> ", 0)

    def until(self, pattern, since):
        """Waits until the text after the position `since` matches `pattern`, and returns the match."""
        deadline = time.monotonic() + SECONDS
        while not (seen := re.compile(pattern).search(self.text, since)):
            assert time.monotonic() < deadline, f"no {pattern!r} in {SECONDS} s:\n{self.text}"
            if select.select([self.end], [], [], 0.1)[0]:
                self.text += self.decoder.decode(os.read(self.end, 65_536))
        return seen

    def paste(self, block):
        """Pastes the commands and enters the passphrase at each prompt.  Returns the output."""
        since = at = len(self.text)
        self.commands += len(re.findall(r"(?<!&&)\n", block))
        keys = f"\x1b[200~{block.rstrip()}\x1b[201~\r" if self.bracketed else block
        os.write(self.end, keys.encode())
        while True:
            seen = self.until(rf"(?P<asked>New passphrase for \w+/wallet\.jwe: "
                              rf"|Repeat the passphrase: |Passphrase for \w+/wallet\.jwe: )"
                              rf"|\[(?P<code>\d+) {self.commands}\] next> ", at)
            at = seen.end()
            if not seen["asked"]:
                break
            os.write(self.end, PASSPHRASE.encode() + b"\n")
        output = self.text[since:at]
        assert PASSPHRASE not in output, self.text
        assert seen["code"] == "0", self.text
        return re.sub(r"\x1b\[[\d;?]*[a-zA-Z]|\r", "", output)  # without the terminal's codes

    def close(self):
        os.kill(self.pid, signal.SIGKILL)
        os.waitpid(self.pid, 0)


def check(terminal, outputs):
    """Checks the output of the commands, by the names that the loop below gives them."""
    record = json.loads(re.search(r"^\{.*\}\s*$", outputs["jotchain state"], re.M)[0])
    assert record == {"is_member_today": True, "joined": "2026-03-01", "kind": "regular", "name": "Zoë",
                      "number": "M1", "revision": 1}, record
    assert '"name":{"...":"private"}' in terminal.paste("jotchain state members M1 --home bob\n"), terminal.text
    assert "This link works only on this machine." in outputs["jotchain node"], outputs
    token = (terminal.folder / "alice/registration_blocks.txt").read_text().split("\n")[0]
    for text in (token, token.rpartition(".")[0]):
        assert hashlib.sha256(text.encode()).hexdigest() in outputs["sha256sum"], outputs["sha256sum"]
    wallets = json.loads(re.search(r"^\{.*\}\s*$", terminal.paste(
        "jotchain state wallets --home bob\n"), re.M)[0]).values()
    assert sorted(wallet["name"] for wallet in wallets) == ["alice", "bob", "carol"], wallets


for bracketed in (True, False):
    terminal = Terminal("bracketed" if bracketed else "line_by_line", bracketed)
    try:
        outputs = {}
        for block in blocks:
            if "scripts/demo" in block and not bracketed:
                continue  # one run of the demo is enough
            text = terminal.paste(block)
            for name in ("scripts/demo", "jotchain node", "jotchain state", "sha256sum"):
                if name in block:
                    outputs[name] = text
        assert "All 4 state roots are equal" in outputs.get("scripts/demo", "All 4 state roots are equal")
        check(terminal, outputs)
        for member in MEMBERS:
            assert "Stopped" in terminal.paste(f"jotchain stop --home {member}\n"), terminal.text
        log = (terminal.folder / "bob/node.log").read_text()
        assert re.search(r"^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\dZ block [3-9]\d* [0-9a-f]{64}", log, re.M), log
        assert "Zoë" not in log, "the log must not contain the content of records"
    finally:
        for member in MEMBERS:
            subprocess.run([JOTCHAIN, "stop", "--home", terminal.folder / member], timeout=90,
                           capture_output=True, env=ENV)
        terminal.close()
