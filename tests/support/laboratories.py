"""A closed network with a contract whose records have owners, for the tests of the libraries and the web application.

Its first node has the wallet of the founder, who is the only admin, and also the manager of the organisation beta."""
from typing import Any

from browser.office import ANNA, create_office
from harness import FOLDER, Node, wait_for
from wallets import Wallet, client_of

CONTRACT = """contract lab version 1;

// Instruments that the laboratories calibrate.
collection instruments owned: { id: string(1..32); serial: string(1..32); customer: private(owner) string(1..200); };

action add_instrument(id: string(1..32), serial: string(1..32), customer: private(owner) string(1..200)) by clerk {
    instruments[id] = { id: id, serial: serial, customer: customer };
}

action update_instrument(id: string(1..32), serial: string(1..32), customer: private(owner) string(1..200)) by clerk {
    instruments[id] = { id: id, serial: serial, customer: customer };
}

action delete_instrument(id: string(1..32)) by clerk {
    delete instruments[id];
}

action query_instrument(id: string(1..32)) by clerk {
    emit("queried", instruments[id].serial);
}
"""
ROLES = ["clerk", "reads_instruments"]


def sign_in(node: Node, wallet: Wallet) -> Any:
    client = client_of(node)
    client.sign_in(wallet)
    return client


def register_contract(node: Node, source: str) -> None:
    (FOLDER / "lab.jot").write_text(source)
    node.cli("contract", "register", FOLDER / "lab.jot")


def instrument(key, customer, readers=None):
    action = {"action": "add_instrument", "id": key, "serial": f"No. {key}", "customer": customer}
    return action | ({"@readers": readers} if readers else {})


def wait_for_reader(node):
    def reads():
        private = node.get("/v1/status", signed_in=True).get("private", {})
        return private.get("is_current") and "instruments" in private["reads"]
    wait_for("the node to be a reader", reads)


def start_laboratories(*options):
    """Returns the node and a client of the founder.  The options are for `network create`."""
    node = create_office("Calibration Register", *options, closed=True).start("--alone", "--api-rate", 0)
    register_contract(node, CONTRACT)
    founder = sign_in(node, ANNA)
    token = ANNA.registration_request(ANNA.name, node.network, organisation="beta", post="first_manager")
    founder.submit_and_follow(
        {"action": "organisation.create", "id": "beta", "name": "Beta Metrology", "roles": ["clerk"], "token": token})
    founder.submit_and_follow({"action": "staff.set_roles", "wallet": ANNA.id, "give": ROLES, "take": []})
    wait_for_reader(node)
    return node, founder
