"""SPEC section 3, Genesis."""
from blocks import ZEROS, check_work, write_work
from encoding import EMPTY_LIST, RuleBroken, is_integer, require
from finality import sort_ids
from params import HIGHEST_VERSION, within_bounds
from state import State
from tokens import is_label, is_thumbprint, read_key

MEMBERS = {"founder", "name", "params", "protocol_version", "witnesses"}
WITNESSES_MAX = 64


def genesis_state(network, key):
    """The state after block 0."""
    state, founder = State(), key.kid
    state.set("wallets", founder, {"jwk": key.jwk, "name": network["founder"]["name"],
                                   "roles": ["admin", "miner", "witness"]})
    state.set("keys", founder, {"wallet": founder})
    state.set("params", "now", {"params": network["params"],
                                "protocol_version": network["protocol_version"]})
    for role in ("admin", "miner", "witness"):
        state.set("roles", role, {"wallets": [founder]})
    state.set("finality", "now", {
        "candidates": [], "checkpoint_interval": network["params"]["checkpoint_interval"],
        "final": 0, "justified": 0, "restarts": 0, "voters": network["witnesses"],
        "witnesses": network["witnesses"], "witnesses_changed": 0})
    return state


def validate_genesis(block):
    """Validates block 0 in the order of section 3. Returns the state after it."""
    payload = block.token.payload
    network = payload.get("network")
    require(block.height == 0 and isinstance(network, dict)
            and set(network) - {"closed"} == MEMBERS
            and isinstance(network["founder"], dict)
            and set(network["founder"]) == {"jwk", "name"}, "3.03")
    key = read_founder(network)
    require(is_integer(network["protocol_version"], 1, HIGHEST_VERSION) and is_label(network["name"])
            and is_label(network["founder"]["name"]), "3.03")
    require(within_bounds(network["params"]), "3.03")
    require(key.bits <= network["params"]["key_bits_max"], "2.07", "/network/founder/jwk/n")
    require(block.token.kid == key.kid, "3.03")
    require(are_first_witnesses(network["witnesses"], key.kid), "3.03", "/network/witnesses")
    require("closed" not in network
            or network["closed"] is True and network["protocol_version"] >= 2, "3.03")
    state = genesis_state(network, key)
    state_root, ledger_root = state.roots()
    expected = {"prev_hash": ZEROS, "work": write_work(payload["difficulty"]),
                "entries": {"count": 0, "root": EMPTY_LIST},
                "receipts_root": EMPTY_LIST, "state_root": state_root, "ledger_root": ledger_root,
                "history_root": EMPTY_LIST}
    require("segment" not in payload, "3.03")
    for name, value in expected.items():
        require(payload[name] == value, "3.03", name)
    check_work(block.token)
    require(key.signed(block.token), "3.11")
    return state


def are_first_witnesses(value, founder):
    """Returns whether this is a sorted list of different keys that contains the founder's."""
    return (isinstance(value, list) and len(value) <= WITNESSES_MAX
            and all(isinstance(kid, str) and is_thumbprint(kid) for kid in value)
            and founder in value and value == sort_ids(set(value)))


def read_founder(network):
    try:
        return read_key(network["founder"]["jwk"], 4_096)
    except RuleBroken as broken:
        raise RuleBroken(broken.rule, "/network/founder" + broken.place) from None
