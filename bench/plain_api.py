#!/usr/bin/python3
"""Compares a write through the plain API with the same write from the Python library, until it is final.

The register has twelve private columns and a history, on the only node of a closed network.  The two ways take turns.
The target is a ratio of at most 1.5."""
import argparse
import json
import os
import pathlib
import statistics
import sys
import time
import urllib.request
from collections.abc import Callable
from typing import Any

parser = argparse.ArgumentParser(description=__doc__)
parser.add_argument("program", help="a release build of jotchain; it must be the first argument")
parser.add_argument("--rows", type=int, default=400)
parser.add_argument("--writes", type=int, default=11, help="of each kind")
OPTIONS = parser.parse_args()

sys.path.append(str(pathlib.Path(__file__).resolve().parents[1] / "tests/support"))
import harness  # noqa: E402
from jotchain import Client  # noqa: E402
from service_accounts import add_account  # noqa: E402
from wallets import Key  # noqa: E402

from register_tool.ledger import Ledger  # noqa: E402
from register_tool.workload import write_rows  # noqa: E402

Write = Callable[[str], object]


def time_write(write: Write, key: str) -> float:
    time.sleep(1.3)  # under steady load, the leader spaces its blocks, which would hide any difference
    begin = time.monotonic()
    write(key)
    return (time.monotonic() - begin) * 1000


def compare(name: str, plain: Write, library: Write) -> None:
    pairs = [(time_write(plain, f"P{number}"), time_write(library, f"L{number}")) for number in range(OPTIONS.writes)]
    plain_ms = statistics.median(pair[0] for pair in pairs)
    library_ms = statistics.median(pair[1] for pair in pairs)
    print(f"| {name} | {plain_ms:.1f} | {library_ms:.1f} | {plain_ms / library_ms:.2f} |", flush=True)


def main() -> None:
    os.environ["XDG_STATE_HOME"] = str(harness.FOLDER / "state")  # for the library's idempotency keys
    file = harness.FOLDER / "members.csv"
    write_rows(file, OPTIONS.rows, "Quay")
    ledger = Ledger(harness.JOTCHAIN, harness.FOLDER, file)
    ledger.import_rows(file)
    node, account = ledger.node, add_account(ledger.node)
    client = Client(node.api, network=node.network)
    client.sign_in(Key("founder"))

    def send(method: str, path: str, body: object = None, once: str = "") -> Any:
        headers = {"Authorization": f"Bearer {account.key}", "Content-Type": "application/json",
                   **({"Idempotency-Key": once} if once else {})}
        data = None if body is None else json.dumps(body).encode()
        with urllib.request.urlopen(
                urllib.request.Request(f"{node.api}/v1/tables/members{path}", data, headers, method=method)) as answer:
            return json.load(answer)

    first = send("GET", "?limit=1")["records"][0]
    values = {name: value for name, value in first.items() if value is not None and name not in ("_key", "revision")}

    def create(key: str, **options: Any) -> None:
        client.submit_and_follow({"action": "create_member", "record": {**values, "id": key}}, **options)

    change = {"remarks": "Has left"}
    print("| write | plain API, ms | library, ms | ratio |\n|---|---|---|---|")
    compare("create", lambda key: send("POST", "", {**values, "id": key}), create)
    compare("create with an idempotency key", lambda key: send("POST", "", {**values, "id": f"K{key}"}, key),
            lambda key: create(f"K{key}", idempotency_key=key))
    compare("change one column", lambda key: send("PATCH", f"/{key}", change),
            lambda key: client.submit_and_follow(client.prepare_update("members", key, change)))


main()
