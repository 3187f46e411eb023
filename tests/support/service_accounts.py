"""Gives a test a service account with an API key."""
import json
from collections.abc import Sequence
from typing import NamedTuple

from harness import Node

ALL_TABLES = "clerk", "reads_members", "reads_payments"  # of the usual register


class Account(NamedTuple):
    name: str
    wallet: str
    key_id: str
    key: str


def add_account(node: Node, name: str = "Shop", roles: Sequence[str] = ALL_TABLES) -> Account:
    """The wallet of the node must be a manager, as in the usual register.  In the chain, the account's name
    is "Shop (API)"."""
    options = [f"--role={role}" for role in roles]
    made = json.loads(node.cli("service-account", "create", name, "--json", *options))
    return Account(made["name"], made["wallet"], made["key_id"], made["key"])


def add_account_with_revoked_key(node: Node, roles: Sequence[str] = ALL_TABLES) -> dict[str, str]:
    """Returns the keys `revoked` and `valid` of the account Shop."""
    first = add_account(node, roles=roles)
    second = node.cli("service-account", "add-key", first.name)
    node.cli("service-account", "revoke-key", first.name, first.key_id)
    return {"revoked": first.key, "valid": second}
