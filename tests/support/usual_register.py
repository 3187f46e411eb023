"""The usual register: one node of a closed network, with the members and payments of an association.

The table `members` has about 200 rows, a dozen private columns and a history, and each correction needs a reason.
Since its first day, rows were corrected, erased, deleted and signed, and columns were added, renamed and removed.
releases/record_register.py has made it, and releases/register.py names its days and its special rows.  The wallet of
the node is an admin, and has all roles of the register.

As a script with the argument PROGRAM, it prints a line of JSON for a browser, and runs the node until stdin ends.
Each line of stdin is a JSON array with "cli", "restart", "crash" or "restore", and arguments.  The answer is a JSON
string.  "crash" restarts the node after SIGKILL."""
import json
import pathlib
import shutil
import signal
import socket
import sys
import tempfile
import time

from archives import LAST_RELEASE
from harness import ENV, FOLDER, Node, cache_passphrase_keys, print_last_lines
from releases.register import open_register, wait_until_readable


def start_usual_register(release: str = LAST_RELEASE) -> Node:
    """Starts a new copy.  The clock then shows 17 March 2025, and the working directory has the register's workbook,
    its source club_2.jot, and its exports.  The log of reads is empty, and no backup is confirmed."""
    cache_passphrase_keys()
    node, _ = open_register(release, "register", pathlib.Path(tempfile.mkdtemp(dir=FOLDER), "register"))
    shutil.rmtree(node.home / "reads")
    (node.home / "backup.copied").unlink(missing_ok=True)
    return wait_until_readable(node.start("--alone"))


def restart(node: Node, collection: str, *options: str, backup: str = "", ending: int = signal.SIGTERM) -> str:
    """Returns the new API key.  The API keeps its port, so that an open page finds the node again."""
    port = int(node.api.rpartition(":")[2])
    node.kill(ending)
    with socket.socket() as reservation:
        reservation.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEADDR, 1)
        reservation.bind(("127.0.0.1", port))
        if backup:
            shutil.rmtree(node.home)
            node.cli("restore", backup, "--old-node-is-gone")
        wait_until_readable(node.start("--alone", "--api-port", port, *options), collection)
    return node.api_key()


def serve_browser(node: Node, wallet_file: pathlib.Path, collection: str) -> None:
    """A restart waits until the private values of `collection` can be read."""
    print(json.dumps({"url": node.api, "apiKey": node.api_key(), "walletFile": str(wallet_file),
                      "folder": str(pathlib.Path.cwd()),
                      "passphrase": ENV["JOTCHAIN_PASSPHRASE"], "timeMs": int(time.time() * 1000)}), flush=True)
    for verb, *arguments in map(json.loads, sys.stdin):
        if verb == "restore":
            answer = restart(node, collection, "--only-member", backup=arguments[0])
        elif verb == "crash":
            answer = restart(node, collection, ending=signal.SIGKILL)
        else:
            answer = restart(node, collection, *arguments) if verb == "restart" else node.cli(*arguments)
        print(json.dumps(answer), flush=True)
    print_last_lines()


if __name__ == "__main__":
    started = start_usual_register()
    serve_browser(started, started.home / "wallet.jwe", "members")
