"""Root runs commands in the data directory of the service.  Links that the service has put there reach no file of root."""
# Threat: links-in-data-directory
import os
import pwd
import sys

from harness import FOLDER, Node
from homes import build_final_chain, write_blocks

if os.geteuid() != 0:
    print("skipped: root is needed")
    sys.exit(77)

SERVICE = pwd.getpwnam("nobody")
folder = FOLDER / "of_root"
folder.mkdir(0o700)
secret = folder / "secret"
secret.write_text("only for root")


def give_to_service(node):
    for path in node.home, *node.home.rglob("*"):
        os.chown(path, SERVICE.pw_uid, SERVICE.pw_gid, follow_symlinks=False)


node = write_blocks(Node("service"), build_final_chain(2))
give_to_service(node)
(node.home / "jotchain.toml").write_text("# root has written this file\n")
node.cli("backup", FOLDER / "backup")
(node.home / "x.name").symlink_to(secret)
assert "link to a file of another user" in node.cli("backup", FOLDER / "stolen", code=1)
assert not any(b"only for root" in path.read_bytes() for path in (FOLDER / "stolen").rglob("*") if path.is_file())

tokens = node.home / "metrics_tokens"
tokens.symlink_to(folder)
node.cli("metrics-token", "create", "planted", code=3)
node.cli("metrics-token", "revoke", "secret", code=3)
tokens.unlink()
node.cli("metrics-token", "create", "first")
assert (tokens / "first").stat().st_uid == SERVICE.pw_uid
(tokens / "second.new").symlink_to(secret)
node.cli("metrics-token", "create", "second", code=3)

restored = Node("restored")
restored.home.mkdir()
(restored.home / "lock").symlink_to(secret)
give_to_service(restored)
restored.cli("restore", FOLDER / "backup", code=3)
assert list(folder.iterdir()) == [secret] and secret.read_text() == "only for root"
