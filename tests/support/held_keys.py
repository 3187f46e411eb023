"""A network in which a node holds the key of Ivo, as far as the ledger knows.  The test signs in place of that node."""
import json

from browser.office import ANNA, INES, IVO, Person, create_office
from harness import Node, claims_of, fetch
from laboratories import register_contract, sign_in

CONTRACT = """contract yard version 1;
collection lots {
    key id: string(1..9);
    create by clerk;
    sign seen "Seen" by clerk;
    sign released "Released" by clerk with own key;
}
"""


def ask_with_held_key(node: Node, person: Person) -> dict:
    """Sends a request to join alpha, and returns the answer."""
    claims = claims_of(person.registration_request(person.name, node.network)) | {"sub": "held.alpha"}
    token = person.sign_token("wallet+jwt", claims)
    return json.loads(fetch(f"{node.api}/v1/join-requests", token.encode(), {"Content-Type": "application/jwt"})[1])


def start_held_keys(*options: object) -> Node:
    """Anna manages alpha.  Its clerks Ivo and Ines may also notarise, and Ines has her own key.  The options
    are for `network create`."""
    node = create_office("Yard", *options, template="none", organisation="alpha=Alpha Labs")
    node.start("--alone", "--api-rate", 0)
    register_contract(node, CONTRACT)
    node.cli("contract", "register", "notary")
    roles = ["clerk", "notary"]
    sign_in(node, ANNA).submit_and_follow(
        {"action": "organisation.grant", "organisation": "alpha", "give": roles, "take": []},
        {"action": "staff.add", "roles": roles,
         "token": INES.registration_request(INES.name, node.network, organisation="alpha")})
    node.cli("admit", ask_with_held_key(node, IVO)["code"], "--role", ",".join(roles))
    return node
