"""What the usual register offers to other systems and to strangers: the parts that record_outside.py and its test
share."""
import json
from typing import Any

from archives import LAST_RELEASE
from harness import FOLDER, Node, fetch
from releases.register import CORRECTED, open_register

PUBLISHED = "/published/members/Public"
SWITCH = {"collection": "members", "view": "Public", "version": 3, "on": True}
PUBLISHED_QUERIES = "?format=csv", "?format=json&sort=-city"
PLAIN_READS = f"/v1/tables/members/{CORRECTED}", "/v1/tables/members?limit=5", "/v1/tables/payments"
LATE_MEMBER = "M016"  # its city and its file are only in an increment
LATE_CITY, LATE_SCAN, ERASED_PHONE = "Tromsø", "%PDF-1.4\nA late application", "+44 20 7946 0016"


def open_outside(name: str) -> tuple[Node, dict[str, Any]]:
    """Returns the stopped node of the last release, and its facts.  Its former destination is the folder `place`."""
    node, facts = open_register(LAST_RELEASE, "outside", FOLDER / name)
    node.cli("backups", "set", "--off")
    return node, facts


def add_once(node: Node, key: str, order: str, table: str, record: object) -> tuple[int, Any]:
    """Writes with an API key, and with `order` as the idempotency key."""
    headers = {"Authorization": f"Bearer {key}", "Content-Type": "application/json", "Idempotency-Key": order}
    status, answer = fetch(f"{node.api}/v1/tables/{table}", json.dumps(record).encode(), headers)
    return status, json.loads(answer)


def pay_once(node: Node, key: str, order: str = "order-1") -> tuple[int, Any]:
    """The table has running numbers, so a write that applies twice gives two rows."""
    payment = {"member": CORRECTED, "paid": "2025-03-17T10:00:00Z", "amount": 7}
    return add_once(node, key, order, "payments", payment)


def read_published(node: Node) -> list[Any]:
    file, page = (fetch(node.api + PUBLISHED + query)[1].decode() for query in PUBLISHED_QUERIES)
    return [file, json.loads(page)]
