"""What the tests of format 0 have in common."""
import json
import shutil
import subprocess

from archives import ROOT, unpack
from harness import ENV, FOLDER, JOTCHAIN, Node

ENV["JOTCHAIN_PASSPHRASE"] = "short"
OLD = unpack("48123db", FOLDER / "old")


def migrate(command, *arguments, code=0):
    """Returns stdout, or stderr if `code` is not 0."""
    program = [] if command == "verify" else ["--program", JOTCHAIN]
    result = subprocess.run([ROOT / "scripts/migrate", command, *arguments, *program], env=ENV, timeout=1500,
                            capture_output=True, text=True, check=False)
    assert result.returncode == code and "Traceback" not in result.stderr, result.stdout + result.stderr
    return result.stderr if code else result.stdout


def read_shown(name):
    """Returns what the old node showed."""
    shown = json.loads((OLD / f"{name}.json").read_text())
    return shown | {"records": shown["records"]["state"]}


def copy_wallet(old, name):
    """Returns a node whose new data directory has this wallet of the old one."""
    node = Node(name)
    node.home.mkdir(0o700)
    shutil.copy(old / f"{name}.jwe", node.home / "wallet.jwe")
    return node


def write_token(node, name, network, *options):
    path = FOLDER / f"{node.name}.token"
    path.write_text(node.cli("wallet", "token", "--name", name, "--network", network, *options))
    return path
