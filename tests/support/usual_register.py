"""The usual register: one node of a closed network, with the members and payments of an association.

The table `members` has about 200 rows, a dozen private columns and a history, and each correction needs a reason.
Since its first day, rows were corrected, erased, deleted and signed, and columns were added, renamed and removed.
releases/record_register.py has made it, and releases/register.py names its days and its special rows.  The wallet of
the node is an admin, and has all roles of the register.

As a script with the argument PROGRAM, it prints a line of JSON for a browser, and runs the node until stdin ends."""
import json
import pathlib
import sys
import tempfile
import time

from harness import ENV, FOLDER, Node, cache_passphrase_keys, print_last_lines
from releases.register import open_register, wait_until_readable

RELEASE = "62f6275"


def start_usual_register() -> Node:
    """Starts a new copy.  The clock then shows 17 March 2025, and the working directory has the register's workbook,
    its source club_2.jot, and its exports."""
    cache_passphrase_keys()
    node, _ = open_register(RELEASE, "register", pathlib.Path(tempfile.mkdtemp(dir=FOLDER), "register"))
    return wait_until_readable(node.start("--alone"))


if __name__ == "__main__":
    node = start_usual_register()
    print(json.dumps({"url": node.api, "apiKey": node.api_key(), "walletFile": str(node.home / "wallet.jwe"),
                      "passphrase": ENV["JOTCHAIN_PASSPHRASE"], "timeMs": int(time.time() * 1000)}), flush=True)
    sys.stdin.read()
    print_last_lines()
