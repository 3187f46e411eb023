"""SPEC section 5: how the rules read a wallet of an organisation, and a collection of a contract."""
from typing import Any

from state import State

Record = dict[str, Any]
NETWORK_ROLES = ("admin", "miner", "witness")
NO_ACCESS, READ, WRITE = range(3)


def find_organisation(state: State, name: str) -> Record | None:
    return state.get("roles", "organisation." + name)


def read_wallet(state: State, wallet_id: str) -> Record | None:
    """The wallet with the roles that it has, and revoked while its organisation is suspended.
    The result is not its record, so it must not be written."""
    wallet = state.get("wallets", wallet_id)
    if wallet is None or "organisation" not in wallet:
        return wallet
    organisation = find_organisation(state, wallet["organisation"])
    valid = {*NETWORK_ROLES, *organisation["roles"]}
    wallet = {**wallet, "roles": [role for role in wallet["roles"] if role in valid]}
    if "suspended" in organisation:
        wallet.setdefault("revoked", organisation["suspended"])
    return wallet


def is_staff(state: State, wallet_id: str) -> bool:
    wallet = read_wallet(state, wallet_id)
    return "organisation" in wallet and "revoked" not in wallet


def is_manager(state: State, wallet_id: str) -> bool:
    return is_staff(state, wallet_id) and wallet_id in find_organisation(
        state, state.get("wallets", wallet_id)["organisation"])["managers"]


def find_access(state: State, function: Record) -> dict[str, int]:
    """The access of a function to each collection that it declares."""
    contract = function["contract"]["name"] if "contract" in function else None

    def access_to(collection: str) -> int:
        owner = state.get("epochs", "collection." + collection)
        if owner is None:
            return READ if contract else WRITE
        if owner["contract"] == contract:
            return WRITE
        return READ if owner["shared"] else NO_ACCESS

    return {collection: access_to(collection) for collection in function["collections"]}
