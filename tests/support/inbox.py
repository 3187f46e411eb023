"""Sends entries with the form Tell of a table `hints`, and handles them in the inbox with the key `founder`."""
import json
import re
import time
from typing import Any

import jwt

from harness import Node, fetch
from signin import Wallet, call, request

FOUNDER = Wallet("founder")
# Nothing in this table could refuse a second record of the same entry.
SOURCE = """contract desk version 1;
collection hints { key no: number; text: string(1..100); create by admin; }
form "Tell" = hints ask text;
"""
FORM = "/published/hints/Tell"
SWITCH = {"collection": "hints", "view": "Tell", "version": 1, "on": True}


def ask(node: Node, path: str, body: object = None) -> Any:
    return request(node, path, FOUNDER.log_in(node), body)


def post_entry(node: Node, body: bytes, content_type: str) -> str:
    """Returns the number of the entry."""
    status, page = fetch(node.api + FORM, body, {"Content-Type": content_type})
    assert status == 200, page
    return re.search(r'id="number">([^<]+)', page.decode())[1]


def send(node: Node, text: str) -> str:
    return post_entry(node, f"text={text}".encode(), "application/x-www-form-urlencoded")


def send_with_file(node: Node, text: str, content: bytes) -> str:
    """The form must also ask for `scan`."""
    parts = [b'name="text"\r\n\r\n' + text.encode(), b'name="scan"; filename="a.pdf"\r\n\r\n' + content]
    body = b"".join(b"--B\r\nContent-Disposition: form-data; " + part + b"\r\n" for part in parts) + b"--B--\r\n"
    return post_entry(node, body, "multipart/form-data; boundary=B")


def download_file(node: Node, number: str) -> tuple[int, bytes]:
    return fetch(f"{node.api}/v1/inbox/entries/{number}/files/0", None,
                 {"Authorization": f"Bearer {FOUNDER.log_in(node)}"})


def list_numbers(node: Node) -> set[str]:
    return set(ask(node, "/v1/inbox/search", {})["numbers"])


def accept(node: Node, entry: dict[str, Any]) -> str:
    """Returns the status of the transaction, or the reason for its refusal."""
    now = int(time.time())
    payload = {"aud": node.get("/v1/blocks/0")["id"], "iat": now - 300, "exp": now + 3600,
               "seq": node.get(f"/v1/wallets/{FOUNDER.id}")["next_seq"],
               "actions": [{"action": "create_hint", "record": entry["values"]}]}
    token = jwt.api_jws.encode((json.dumps(payload) + entry["mark"]).encode(), FOUNDER.signer.private, "RS256",
                               {"kid": FOUNDER.id, "typ": "transaction+jwt"})
    answer = call(node, "/v1/tokens", node.api_key(), token)[1]
    return answer.get("detail", answer["status"])
