"""`wallet passwd` is killed at each of its syncs.  Afterwards, all key files have the same passphrase, and
the old recovery sheet works only if that is the old one."""
# Threat: key-loss
import hashlib
import itertools
import os
import pty
import re
import shutil
import signal
import subprocess

from harness import ENV, FOLDER, JOTCHAIN, create_network, jotchain, preloading
from keyfiles import decrypt, find_recovery_code, recover_passphrase, write_line

OLD, NEW = ENV["JOTCHAIN_PASSPHRASE"], "the new passphrase"
NAMES = ["private.jwe", "wallet.jwe"]
RECOVERY = "wallet.recovery.jwe"
DYING, NEW_FILE = preloading("die_at_sync"), write_line("new", NEW)
node, = create_network("passwd")
node.cli("wallet", "passwd", "--new-passphrase-file", write_line("old", OLD), "--recovery-sheet", FOLDER / "sheet")
old_code = find_recovery_code((FOLDER / "sheet").read_text())
node.start("--alone").kill()
keys = [decrypt(node.home / name, OLD) for name in NAMES]
assert all(keys)


def read_wallet(home):
    """Runs a command that reads the wallet file, but ends before the slow derivation of a key."""
    assert "only to a new file" in jotchain("wallet", "export", "-", "--home", home, code=2)


outcomes = []
for number in itertools.count(1):
    home = FOLDER / f"killed{number}"
    home.mkdir()
    for name in (*NAMES, RECOVERY, "backup.key"):
        shutil.copy(node.home / name, home)
    screen, terminal = pty.openpty()  # for the sheet, because a file would need further syncs
    result = subprocess.run([JOTCHAIN, "wallet", "passwd", "--home", home, "--new-passphrase-file", NEW_FILE],
                            env={**ENV, **DYING, "DIE_AT_FSYNC": str(number)}, stderr=terminal)
    assert result.returncode in (0, -signal.SIGKILL), result
    if number == 2:
        shutil.copytree(home, FOLDER / "interrupted")
    read_wallet(home)
    outcomes.append(NEW if decrypt(home / "wallet.jwe", NEW) else OLD)
    assert [decrypt(home / name, outcomes[-1]) for name in NAMES] == keys, number
    assert recover_passphrase(home / RECOVERY, old_code) == (OLD if outcomes[-1] == OLD else None), number
    names = sorted(name for name in os.listdir(home) if not name.startswith("backup.folder_key"))  # it comes last
    assert names == ["backup.key", *NAMES, RECOVERY], names
    assert hashlib.sha256((home / RECOVERY).read_bytes()).hexdigest() in (home / "backup.key").read_text(), number
    if result.returncode == 0:
        assert recover_passphrase(home / RECOVERY, find_recovery_code(os.read(screen, 65_536).decode())) == NEW
        break
assert outcomes == [OLD] + [NEW] * 13 and (home / "backup.folder_key").exists(), outcomes

# An interrupted change does not overwrite a wallet that was put there afterwards.
home = FOLDER / "interrupted"
assert (home / "keys.journal").exists()
(home / "wallet.jwe").write_text("another key")
read_wallet(home)
assert (home / "wallet.jwe").read_text() == "another key"

PASSWD = ("wallet", "passwd", "--new-passphrase-file")
assert "at least 12 characters" in node.cli(*PASSWD, write_line("short", "ä" * 11), code=2)
assert "at least 12 characters" in jotchain("wallet", "new", "--passphrase-file", FOLDER / "short", code=2)
assert "The passphrase is wrong" in node.cli(*PASSWD, NEW_FILE, "--passphrase-file", NEW_FILE, code=1)

# The old key of a witness follows, and root does not take the files from the user of a service.
shutil.copy(node.home / "wallet.jwe", node.home / "previous.jwe")
owner = os.geteuid() or 65534
os.chown(node.home / "wallet.jwe", owner, -1)
output = node.cli("wallet", "passwd", "--generate-passphrase", FOLDER / "generated")
generated = (FOLDER / "generated").read_text()
assert re.fullmatch(r"(\w{5}-){4}\w{5}", generated) and generated not in output
assert decrypt(node.home / "previous.jwe", generated) == keys[1]
assert (node.home / "wallet.jwe").stat().st_uid == owner
node.start("--member", "--passphrase-file", FOLDER / "generated", mine=False).kill()

# Damage in any part of the file is not reported as a wrong passphrase.
text = (node.home / "wallet.jwe").read_text()
for part in re.finditer(r"[^.]+", text):
    at = part.end() - 10
    (node.home / "wallet.jwe").write_text(text[:at] + ("B" if text[at] == "A" else "A") + text[at + 1:])
    assert "The file is damaged" in node.cli("wallet", "show", "--passphrase-file", FOLDER / "generated", code=1)
