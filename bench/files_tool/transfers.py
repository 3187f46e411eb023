"""Sends a large file from one node to another."""
import http.client
import json
import os
import time
from collections.abc import Callable
from typing import Any

from attached import operator, stored_path
from harness import FOLDER, Node
from wallets import Wallet, post

CONTRACT = """contract papers version 1;
collection papers: { scan: file(2 GiB) };
action put_paper(id: string(1..20), scan: file(2 GiB)) { papers[id] = { scan }; }
"""
CLERK = Wallet("alice")


def register_contract(node: Node) -> None:
    (FOLDER / "papers.jot").write_text(CONTRACT)
    node.cli("contract", "register", FOLDER / "papers.jot")


def seconds_until(is_done: Callable[[], object]) -> float:
    begin = time.monotonic()
    while not is_done():
        assert time.monotonic() - begin < 3_600, "The transfer does not end."
        time.sleep(0.005)
    return time.monotonic() - begin


def upload_large(node: Node, megabytes: int) -> dict[str, Any]:
    connection = http.client.HTTPConnection(node.api.removeprefix("http://"))
    connection.request("POST", "/v1/files", (os.urandom(10 ** 6) for _ in range(megabytes)), {
        **operator(node), "Content-Type": "application/octet-stream", "Content-Length": str(megabytes * 10 ** 6)})
    value: dict[str, Any] = json.load(connection.getresponse())
    assert "@file" in value, value
    return value


def time_transfer(sender: Node, receiver: Node, value: dict[str, Any]) -> float:
    """Attaches the uploaded file, and returns the seconds until it is on the other disk."""
    answer = post(sender, *CLERK.sign(sender, {"action": "put_paper", "id": value["@file"][:20], "scan": value}))
    assert answer["status"] == "pending", answer
    return seconds_until(stored_path(receiver, value).exists)
