"""Uploads and downloads attached files with plain HTTP requests."""
import json
import pathlib
import urllib.parse
from typing import Any

from harness import FOLDER, Node, fetch, wait_for

Value = dict[str, Any]

CONTRACT = """contract papers version 1;
collection papers {
    key id: string(1..20);
    scans?: [file](0..50);
    report?: private file;
    create, update, delete by admin;
}
"""


def register_papers(node: Node) -> None:
    (FOLDER / "papers.jot").write_text(CONTRACT)
    node.cli("contract", "register", FOLDER / "papers.jot")


def operator(node: Node) -> dict[str, str]:
    return {"Authorization": f"Bearer {node.api_key()}"}


def send_file(node: Node, content: bytes, query: str = "") -> tuple[int, Value]:
    headers = {**operator(node), "Content-Type": "application/octet-stream"}
    status, answer = fetch(f"{node.api}/v1/files?{query}", content, headers)
    return status, json.loads(answer)


def upload(node: Node, content: bytes, **query: object) -> Value:
    status, value = send_file(node, content, urllib.parse.urlencode(query, quote_via=urllib.parse.quote))
    assert status == 201, value
    return value


def attach(node: Node, key: str, **members: object) -> str:
    """Returns the id of the transaction, which is final."""
    action = {"action": "create_paper", "record": {"id": key, **members}}
    return str(json.loads(node.cli("submit", json.dumps(action), "--json", "--final"))["id"])


def request_file(node: Node, value: Value, retries: int = 0) -> tuple[int, bytes]:
    key = value.get("secret", value).get("key")
    headers = {**operator(node), **({"File-Key": key} if key else {})}
    status, body = fetch(f"{node.api}/v1/files/{value['@file']}?size={value['size']}", None, headers, retries)
    return status, body


def download(node: Node, value: Value) -> bytes:
    status, body = request_file(node, value, retries=300)
    assert status == 200, body
    return body


def stored_path(node: Node, value: Value) -> pathlib.Path:
    return pathlib.Path(node.home, "attachments", value["@file"][:2], value["@file"])


def wait_for_files(node: Node, **counts: int) -> None:
    """Waits until the status of the node has these numbers."""
    wait_for(f"{counts} on {node.name}", lambda: counts.items() <= node.status()["attachments"].items())
