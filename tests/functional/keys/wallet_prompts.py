"""Each prompt for a passphrase names the key file.  It appears again if the two new passphrases differ, or
if the passphrase does not open the file."""
import os
import pty
import re
import select
import time

from harness import ENV, FOLDER, JOTCHAIN
from keyfiles import decrypt
from softhsm import PIN, uri


def run(arguments, answers):
    """Runs a command in a new terminal, and enters each answer after its prompt.  Returns exit code and output."""
    pid, end = pty.fork()
    if pid == 0:
        env = {name: value for name, value in ENV.items() if name != "JOTCHAIN_PASSPHRASE"}
        os.chdir(FOLDER)
        os.execve(JOTCHAIN, [JOTCHAIN, *arguments], env)
    text, at, deadline = "", 0, time.monotonic() + 60
    for prompt, answer in answers + [(None, None)]:
        while not (seen := prompt and re.compile(re.escape(prompt)).search(text, at)):
            assert time.monotonic() < deadline, f"no {prompt!r}:\n{text}"
            if not select.select([end], [], [], 0.1)[0]:
                continue
            try:
                text += os.read(end, 4096).decode()
            except OSError:  # the command has ended
                assert prompt is None, f"no {prompt!r}:\n{text}"
                return os.waitstatus_to_exitcode(os.waitpid(pid, 0)[1]), text
        at = seen.end()
        os.write(end, (answer(text) if callable(answer) else answer).encode() + b"\n")


JOTCHAIN = os.path.abspath(JOTCHAIN)
NEW, REPEAT = "New passphrase for alice/wallet.jwe: ", "Repeat the passphrase: "
code, output = run(["wallet", "new", "--home", "alice"],
                   [(NEW, "twelve chars"), (REPEAT, "another"), (NEW, "twelve chars"), (REPEAT, "twelve chars")])
assert code == 0 and "The two passphrases differ. Try again." in output, output
assert (FOLDER / "alice/wallet.jwe").exists()

OPEN = "Passphrase for alice/wallet.jwe: "
code, output = run(["wallet", "show", "--home", "alice"], [(OPEN, "another"), (OPEN, "twelve chars")])
assert code == 0 and "BEGIN RSA PUBLIC KEY" in output, output
code, output = run(["wallet", "show", "--home", "alice"], [(OPEN, "wrong")] * 3)
assert code == 1 and "alice/wallet.jwe" in output.splitlines()[-1], output
# The agent outlives the terminal in which the wallet was unlocked.
code, output = run(["wallet", "unlock", "--home", "alice"], [(OPEN, "another"), (OPEN, "twelve chars")])
assert code == 0 and "is unlocked for" in output, output
code, output = run(["wallet", "show", "--home", "alice"], [])
assert code == 0 and "BEGIN RSA PUBLIC KEY" in output, output


# A short passphrase is refused.  An empty one gives a random one, which the user must repeat.
def shown(text):
    return re.search(r"(\w{5}-){4}\w{5}", text)[0]


code, output = run(["wallet", "passwd", "--home", "alice"],
                   [(OPEN, "twelve chars"), (NEW, "eleven char"), (NEW, ""), (REPEAT, shown)])
assert code == 0 and "at least 12 characters" in output, output
assert decrypt(FOLDER / "alice/wallet.jwe", shown(output))

CREATE, ASK = ["wallet", "new", "--home", "bob", "--hsm", uri("bob", pin_file=None)], 'PIN for the token "office": '
code, output = run(CREATE, [(ASK, "wrong")])
assert code == 1 and output.count(ASK) == 1 and "is wrong" in output, output
code, output = run(CREATE, [(ASK, PIN)])
assert code == 0 and PIN not in output, output
