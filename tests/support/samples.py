"""A register with a history, reasons and a sign-off.  All its people are staff of the organisation alpha."""
import json

from browser.office import ANNA, INES, IVO, create_office
from harness import Node, claims_of, wait_for
from laboratories import register_contract, sign_in

# Its members `reason` and `checked_by` resemble the argument `reason` and a part of the sign-off.
CONTRACT = """contract samples version 1;

collection samples owned, keep history 10 years, title "{id} {name}" {
    key id: string(1..32);
    name: string(1..60);
    reason?: string(1..60) label "Purpose";
    checked_by?: string(1..60);
    donor: private(owner) string(1..100);
    create by clerk;
    update, delete by clerk with reason;
    erase by officer with reason;
    sign checked "Checked" by reviewer, not author, locks;
}

collection stocks: int;

action add_stock(id: string(1..32), amount: int(1..99), reason: string(1..200)) by clerk {
    if (!exists(stocks[id])) { stocks[id] = 0; }
    stocks[id] = stocks[id] + amount;
}
"""
READS = "reads_samples"


def sample(key: str, **others: str) -> dict:
    return {"action": "create_sample", "record": {"id": key, "name": "Serum", "donor": f"Donor of {key}", **others}}


def start_samples(*options: object, template: str = "none", **settings: object) -> Node:
    """Anna has all roles, and the node has her wallet.  Ivo is a clerk, and Ines a reviewer.  The options are for
    the node, and the settings for its network."""
    node = create_office("Samples", template=template, organisation="alpha=Alpha Labs", **settings)
    node.start("--alone", "--api-rate", 0, *options)
    register_contract(node, CONTRACT)
    anna = sign_in(node, ANNA)
    roles = ["clerk", "officer", READS, "reviewer"]
    anna.submit_and_follow({"action": "organisation.grant", "organisation": "alpha", "give": roles, "take": []})
    anna.submit_and_follow({"action": "staff.set_roles", "wallet": ANNA.id, "give": roles, "take": []}, *(
        {"action": "staff.add", "roles": sorted([READS, role]),
         "token": person.registration_request(person.name, node.network, organisation="alpha")}
        for person, role in [(IVO, "clerk"), (INES, "reviewer")]))

    def reads() -> bool:
        private = node.get("/v1/status", signed_in=True).get("private", {})
        return private.get("is_current") and "samples" in private["reads"]
    wait_for("the node to be a reader", reads)
    return node


def find_last_reason(node: Node, key: str) -> object:
    """Returns the reason of the last change of a sample, as a reader sees it."""
    return next(iter(sign_in(node, ANNA).history("samples", key, private=True)))["actions"][-1].get("reason")


def read_signed_actions(node: Node, key: str) -> str:
    """Returns the public text of the actions in the last transaction that has changed a sample."""
    transaction = node.get(f"/v1/history/samples/{key}")["versions"][0]["transaction"]
    return json.dumps(claims_of(node.get(f"/v1/transactions/{transaction}")["token"])["actions"])
