"""Whatever root writes into the data directory of the service belongs to the service afterwards."""
import os
import pwd
import signal
import sys

from harness import FOLDER, create_network

if os.geteuid() != 0:
    print("skipped: root is needed")
    sys.exit(77)

SERVICE = pwd.getpwnam("nobody")
node = create_network()[0]
for path in node.home, *node.home.rglob("*"):
    os.chown(path, SERVICE.pw_uid, SERVICE.pw_gid)


def list_files_of_root():
    return sorted(path.name for path in node.home.rglob("*") if path.lstat().st_uid == 0)


node.start("--alone")
pin = "{height}.{head}".format(**node.head())
node.kill(signal.SIGTERM)
assert list_files_of_root() == [] and (node.home / "blocks.log").exists()
node.cli("chain", "pin", pin)
assert list_files_of_root() == [] and (node.home / "pinned.json").exists()

# Root's own files stay its own, also if the service has linked to them.
os.chdir(FOLDER)
(secret := FOLDER / "secret").write_text("only for root")
node.cli("backup", "relative")
os.link(secret, node.home / "hard")
(node.home / "soft").symlink_to(FOLDER)
(node.home / "left").mkdir()
(node.home / "left/over").write_text("")
node.cli("status", code=1)
assert list_files_of_root() == ["hard", "soft"]
assert secret.stat().st_uid == 0 == (FOLDER / "relative/manifest.json").stat().st_uid
