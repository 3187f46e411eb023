"""A backup has all blocks although its node drops them from the log meanwhile.  It reports damage, and a restore
refuses every backup that is incomplete, damaged or forged."""
# Threat: incomplete-backup, forged-backup
import hashlib
import itertools
import json
import os
import shutil
import signal
import subprocess

from harness import ENV, FOLDER, JOTCHAIN, Node, preloading, jotchain, wait_for
from histories import HEIGHT, complete_source, make_source, wait_until_stuck
from homes import build_final_chain, wait_until_saved, write_blocks

PRELOAD = {**ENV, **preloading("die_at_sync")}
LINE = "a" * 64 + " header..iv.text.tag\n"
chain = build_final_chain(65)
node = write_blocks(Node("node"), build_final_chain(25)).start(mine=False, port=-1)
wait_until_saved(node)
peer = write_blocks(Node("peer"), chain)
for name in ("clerk.jwe", "votes.json", "previous_votes.json", "sessions.json", "passphrase"):
    (node.home / name).write_text(name)
# The node is overwriting the second value, and appending the third.
(node.home / "private.log").write_text(LINE + " " * 70 + LINE[70:] + " " * 80 + "\n" + LINE[:75])

# The backup stops after its first segment, while the node seals others and shortens its log.
backup = FOLDER / "backup"
process = subprocess.Popen([JOTCHAIN, "backup", backup, "--home", node.home], env={**PRELOAD, "STOP_AT_FSYNC": "1"})
try:
    assert os.WIFSTOPPED(os.waitpid(process.pid, os.WUNTRACED)[1])
    peer.start("--peer", f"127.0.0.1:{node.port}", mine=False)
    wait_for("a shorter log", lambda: node.status()["height"] == 65 and
             chain.lines[45][0] not in (node.home / "blocks.log").read_text())
finally:
    process.send_signal(signal.SIGCONT)
assert process.wait() == 0
node.kill()
peer.kill()
manifest = json.loads((backup / "manifest.json").read_text())
lines = {line for path in (backup / "blocks.log", *backup.glob("segments/*")) for line in path.read_text().split()}
assert manifest["height"] >= 25 and manifest["all_blocks"], manifest
assert all(line in lines for block in chain.lines[:manifest["height"] + 1] for line in block)
assert (backup / "private.log").read_text() == LINE
assert {path.name for path in backup.iterdir()} - {"peers.json"} == {
    "SHA256SUMS", "blocks.log", "format_version", "manifest.json", "private.log", "registration_blocks.txt", "segments",
    "clerk.jwe"}
assert all(path.stat().st_mode & 0o077 == 0 for path in (backup, *backup.rglob("*")))
subprocess.run(["sha256sum", "--check", "--quiet", "--strict", "SHA256SUMS"], cwd=backup, check=True)
assert "is not empty" in node.cli("backup", backup, code=2)
assert "has no wallet and no network" in Node("nothing").cli("backup", FOLDER / "unused", code=2)

assert "is not encrypted" in subprocess.run([JOTCHAIN, "backup", FOLDER / "again", "--home", node.home], env=ENV,
                                            capture_output=True, text=True, check=True).stderr

# The unencrypted backup of an earlier format has the node's wallet too.
(backup / "wallet.jwe").write_text("wallet.jwe")
del manifest["checksum"]
manifest["format"] = 6
manifest["files"].append({"name": "wallet.jwe", "bytes": 10, "sha256": hashlib.sha256(b"wallet.jwe").hexdigest()})
(backup / "manifest.json").write_text(json.dumps(manifest))

RESTORE = ("restore", "--old-node-is-gone")
assert "never overwrites" in node.cli(*RESTORE, backup, code=2)
assert (node.home / "votes.json").read_text() == "votes.json"


def refuse(message, change=lambda folder: None, **members):
    """Restores a changed copy of the backup.  The manifest gets these members, and needs no checksum."""
    folder = shutil.copytree(backup, FOLDER / "changed")
    if members:
        changed = manifest | members
        (folder / "manifest.json").write_text(json.dumps(changed))
    change(folder)
    error = jotchain(*RESTORE, folder, "--home", FOLDER / "refused", code=1)
    assert message in error, error
    assert {path.name for path in FOLDER.glob("refused/*")} <= {"lock"}
    shutil.rmtree(folder)


def listing(name, size=0):
    return [*manifest["files"], {"name": name, "bytes": size, "sha256": hashlib.sha256().hexdigest()}]


def replace_by_link(path):
    path.rename(path.with_name("target"))
    path.symlink_to("target")


for name in ("../outside.jwe", "/tmp/wallet.jwe", "segments/../../blocks-000000.txt", "votes.json", "state/saved"):
    refuse("does not belong in a backup", files=listing(name))
refuse("is damaged", files=listing("wallet.jwe"))
refuse("is damaged", files=listing("tls.key", -1))
refuse("is damaged", files="none")
refuse("of free space", files=listing("tls.key", 1 << 44))
refuse("newer version", format=8)
refuse("is not a regular file", lambda folder: os.mkfifo(folder / "tls.key"), files=listing("tls.key"))
refuse("is not a regular file", lambda folder: replace_by_link(folder / "wallet.jwe"))
refuse("is not a regular file", lambda folder: replace_by_link(folder / "segments"))
refuse("is missing", lambda folder: (folder / "blocks.log").unlink())
refuse("does not match its checksum", lambda folder: (folder / "wallet.jwe").write_text("wallet.jwf"))
refuse("does not match its checksum", lambda folder: (folder / "wallet.jwe").write_text("wallet.jwe and more"))
refuse("not a complete backup", lambda folder: (folder / "manifest.json").unlink())

# A restore that is killed leaves no wallet without the mark, and no network without the other files.
for number in itertools.count(1):
    home = FOLDER / f"killed{number}"
    result = subprocess.run([JOTCHAIN, *RESTORE, backup, "--home", home], capture_output=True,
                            env={**PRELOAD, "DIE_AT_FSYNC": str(number)})
    assert result.returncode in (0, -signal.SIGKILL), result
    assert (home / "restored.json").exists() or not (home / "wallet.jwe").exists()
    if (home / "segments").exists() or (home / "registration_blocks.txt").exists():
        assert all((home / name).exists() for name in ("wallet.jwe", "private.log", "blocks.log", "segments"))
    if result.returncode == 0:
        break
jotchain(*RESTORE, backup, "--home", FOLDER / "killed2")

# A node does not run in a backup, and its failed start does not prevent a restore.
assert "is a backup" in jotchain("node", "--home", backup, code=2)
assert "jotchain restore" in jotchain("node", "--home", FOLDER / "lost", code=3)
jotchain(*RESTORE, backup, "--home", FOLDER / "lost")
assert "inside the data directory" in node.cli("backup", node.home / "backup", code=2)

# Damage in the original does not go unnoticed.
segment = node.home / "segments/blocks-000001.txt"
segment.write_text(segment.read_text()[:-200] + "A" * 199 + "\n" + "damage")
assert "blocks-000001.txt is damaged" in node.cli("backup", FOLDER / "damaged", code=1)
assert not json.loads((FOLDER / "damaged/manifest.json").read_text())["all_blocks"]

# A node that has started from a snapshot has its newest blocks in another log.
source = make_source("source")
newcomer = Node("newcomer").start(link=source.magnet, mine=False)
wait_until_stuck(newcomer)
result = json.loads(newcomer.cli("backup", FOLDER / "snapshot", "--json"))
assert (result["height"], result["all_blocks"], result["damaged"]) == (HEIGHT, False, []), result
newcomer.kill()
complete_source(source)
restored = Node("restored")
restored.cli("restore", FOLDER / "snapshot")
restored.start(mine=False)
wait_for("the restored node to have all blocks", lambda: restored.head() == source.head())
assert "history" not in restored.status()
