"""A closed network whose register has running numbers, a formula, a time, parties, and readers that follow from one.

Its node belongs to the organisation forest, whose manager is Anna."""
import json
from typing import Any

from browser.office import ANNA, INES, WEN, create_office
from harness import Node, wait_for
from laboratories import register_contract, sign_in

CONTRACT = """contract yard version 1;
collection deliveries owned, keep history {
    key no: number;
    day: date;
    due = day + 30 days label "Payable by";
    arrived?: time;
    buyer?: organisation;
    driver?: wallet;
    price?: private(owner, buyer) decimal(2);
    papers?: private(owner, buyer) file;
    create, update, erase by admin;
    sign checked "Checked" by admin;
}
collection weighings {
    key no: number "W-{0000}";
    tons: int;
    create by admin;
}

action reprice(delivery: ref deliveries, price: private(owner, delivery.buyer) decimal(2), note?: string) by admin {
    deliveries[delivery].price = price;
}
"""


def start_yard() -> tuple[Node, Any]:
    """Returns the node and Anna's client.  The other organisations are mill and trade."""
    node = create_office("Yard", closed=True, organisation="forest=Forst Müller").start("--alone", "--api-rate", 0)
    register_contract(node, CONTRACT)
    anna = sign_in(node, ANNA)
    actions = [{"action": "organisation.create", "id": key, "name": name, "roles": [],
                "token": person.registration_request(person.name, node.network, organisation=key, post="first_manager")}
               for key, name, person in [("mill", "Sawmill", WEN), ("trade", "Trader", INES)]]
    anna.submit_and_follow(
        *actions, {"action": "staff.set_roles", "wallet": ANNA.id, "give": ["reads_deliveries"], "take": []})

    def reads() -> bool:
        private = anna.request("/v1/status").get("private", {})
        return bool(private.get("is_current") and "deliveries" in private["reads"])
    wait_for("the node to be a reader", reads)
    return node, anna


def find_readers(client: Any, key: str, member: str = "price") -> list[str]:
    """Returns the organisations that the node has noted for a private value."""
    stored = json.dumps(client.record("deliveries", key)[member])
    readers = client.list("deliveries", private=True, key=[key])["readers"]
    return sorted(next(ids for digest, ids in readers.items() if digest in stored))
