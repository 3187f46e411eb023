"""SPEC section 5: the actions of the protocol."""
import collections

from authority import Record, find_access, read_wallet
from encoding import canonical, is_integer, require
from finality import find_voting_key, find_wallet_by_key, has_role, sort_ids
from image import image_of_text
from params import FIXED, within_bounds
from schema import check_params
from state import PROTOCOL_COLLECTIONS
from tokens import (are_roles, check_function, check_vote, is_name, is_thumbprint, key_of_modulus,
                    open_token, open_wallet_token)
from trails import Authorship, Trails

REGISTRATION_SECONDS_MAX = 7_776_000
ROLE_WALLETS_MAX = {"admin": 64, "miner": 256, "witness": 64}
NOTICE_BLOCKS, NOTICE_BLOCKS_MAX = 64, 10_000_000


class Context:
    """The block that contains an entry, the state before this block, and the current state.
    `difficulty` is that of the block."""

    def __init__(self, before, now, network, params, height, iat, difficulty):
        self.before, self.now = before, now
        self.network, self.params = network, params
        self.height, self.iat, self.difficulty = height, iat, difficulty
        self.transaction = self.sender = None
        self.is_only_action = False
        self.is_testing_proposal = False  # the actions then read and write no part of a contract
        self.version = now.get("params", "now")["protocol_version"]
        self.trails = Trails(now) if self.version >= 3 else None
        self.authorship = Authorship()

    def begin_transaction(self, token, sender):
        """`sender` is the id of a wallet."""
        self.transaction, self.sender = token.id, sender
        self.is_only_action = len(token.payload["actions"]) == 1
        self.authorship = Authorship()


def check_arguments(action, **kinds):
    """Rule 5.03: the action has exactly these arguments, with these types."""
    require(set(action) == {"action", *kinds}, "5.03")
    for name, kind in kinds.items():
        require(kind is object or type(action[name]) is kind, "5.03", "/" + name)


def find_wallet(context, wallet_id):
    """The record of a wallet, even if it is revoked."""
    require(is_thumbprint(wallet_id), "5.03", "/wallet")
    wallet = context.now.get("wallets", wallet_id)
    require(wallet is not None, "5.14")
    return wallet


def find_active_wallet(context, wallet_id):
    wallet = find_wallet(context, wallet_id)
    require("revoked" not in read_wallet(context.now, wallet_id), "5.14")
    return wallet


def update_role_records(context, wallet_id, roles):
    """Rules 5.15 and 5.16. Updates the records `roles/admin`, `roles/miner` and `roles/witness`."""
    for role, wallets_max in ROLE_WALLETS_MAX.items():
        before = context.now.get("roles", role)["wallets"]
        if (wallet_id in before) == (role in roles):
            continue
        if role in roles:
            after = sort_ids([*before, wallet_id])
            require(len(after) <= wallets_max, "5.16", role)
        else:
            after = [other for other in before if other != wallet_id]
            require(after, "5.15", role)
        context.now.set("roles", role, {"wallets": after})


def read_registration(context, text):
    """Checks a wallet token, except its `sub`. Returns the payload and the key."""
    require(isinstance(text, str), "5.03", "/token")
    token, key = open_wallet_token(text, context.params["key_bits_max"])
    payload = token.payload
    require(payload["iat"] <= context.iat <= payload["exp"]
            and payload["exp"] - payload["iat"] <= REGISTRATION_SECONDS_MAX, "5.07")
    require(payload["aud"] == context.network if "aud" in payload else context.height == 2, "5.08")
    return payload, key


def open_registration(context, text, subject):
    """Checks a wallet token. Returns the name and the key."""
    payload, key = read_registration(context, text)
    require(payload.get("sub") == subject if subject else "sub" not in payload, "5.23")
    return payload["name"], key


def check_registration(context, text, new_key_of=None):
    """Checks a wallet token, and rule 5.06 for its key. Returns the name and the key."""
    name, key = open_registration(context, text, new_key_of)
    require(context.now.get("keys", key.kid) is None, "5.06")
    return name, key


def add_wallet(context, name, key, roles):
    update_role_records(context, key.kid, roles)
    context.now.set("keys", key.kid, {"wallet": key.kid})
    context.now.set("wallets", key.kid, {"jwk": key.jwk, "name": name, "roles": roles})


def register_wallet(context, action):
    require(set(action) == {"action", "token", "roles"}, "5.03")
    require(are_roles(action["roles"], context.version), "5.05", "/roles")
    name, key = check_registration(context, action["token"])
    add_wallet(context, name, key, action["roles"])


def set_roles(context, action):
    check_arguments(action, wallet=str, give=object, take=object)
    wallet = find_active_wallet(context, action["wallet"])
    require(are_roles(action["give"], context.version), "5.05", "/give")
    require(are_roles(action["take"], context.version), "5.05", "/take")
    require("organisation" not in wallet
            or {*action["give"], *action["take"]} <= set(ROLE_WALLETS_MAX), "5.29")
    roles = sorted({*wallet["roles"], *action["give"]} - set(action["take"]))
    require(are_roles(roles, context.version), "5.05")
    update_role_records(context, action["wallet"], roles)
    context.now.set("wallets", action["wallet"], {**wallet, "roles": roles})


def revoke_wallet(context, action):
    check_arguments(action, wallet=str)
    wallet = find_active_wallet(context, action["wallet"])
    require("organisation" not in wallet, "5.29")
    update_role_records(context, action["wallet"], [])
    context.now.set("wallets", action["wallet"], {**wallet, "revoked": context.height})


def restore_wallet(context, action):
    check_arguments(action, wallet=str)
    wallet = dict(find_wallet(context, action["wallet"]))
    require("revoked" in read_wallet(context.now, action["wallet"]), "5.14")
    require("organisation" not in wallet, "5.29")
    del wallet["revoked"]
    update_role_records(context, action["wallet"], wallet["roles"])
    context.now.set("wallets", action["wallet"], wallet)


def set_key(context, action):
    check_arguments(action, wallet=str, token=object)
    wallet = find_active_wallet(context, action["wallet"])
    require("organisation" not in wallet or action["wallet"] == context.sender, "5.29")
    _, key = check_registration(context, action["token"], action["wallet"])
    old = key_of_modulus(wallet["jwk"]["n"])
    context.now.set("keys", old.kid, {"jwk": old.jwk, "wallet": action["wallet"]})
    context.now.set("keys", key.kid, {"wallet": action["wallet"]})
    wallet = {**wallet, "jwk": key.jwk}
    if wallet.pop("held", False):
        wallet["held_until"] = context.height
    context.now.set("wallets", action["wallet"], wallet)


def open_signed_token(context, text, typ):
    """Checks the syntax of a token, and rules 2.08 and 2.09. Also returns the signer's wallet id."""
    token = open_token(text, (typ,))
    wallet_id, signer = find_wallet_by_key(context.before, token.kid)
    require(signer, "2.08")
    require(key_of_modulus(signer["jwk"]["n"]).signed(token), "2.09")
    return token, wallet_id


def read_function(context, text):
    """Checks a function token up to rule 5.09 for the name. Returns its record without `height`."""
    token, _ = open_signed_token(context, text, "function+jwt")
    check_function_payload(context, token.payload)
    record = {name: value for name, value in token.payload.items() if name not in ("iat", "source")}
    return {**record, "token": token.id}


def check_function_payload(context: Context, payload: Record) -> None:
    """The checks of `register_function` from rule 2.05 up to 5.09 for the name."""
    check_function(payload, PROTOCOL_COLLECTIONS, context.version)
    check_params(payload["params"], context.version)
    image = image_of_text(payload["image"])
    require(image.ports <= context.version, "5.12")
    require(max(1, len(image.cells)) <= payload["cells"] <= context.params["cells_max"], "5.13")
    require(1 <= payload["gas_max"] <= context.params["tx_gas_max"], "5.13")
    require(payload["name"] not in RESERVED, "5.09", "/name")


def check_version(registered, new):
    require(registered is None or new["version"] > registered["version"], "5.10")


def write_function(context, function, **owner):
    context.now.set("functions", function["name"], {"version": function["version"], **owner})
    context.now.set("functions", f'{function["name"]}@{function["version"]}',
                    {**function, "height": context.height})


def register_function(context, action):
    check_arguments(action, token=str)
    function = read_function(context, action["token"])
    registered = context.now.get("functions", function["name"])
    require("contract" not in (registered or {}), "5.24")
    check_version(registered, function)
    require(all(find_access(context.now, function).values()), "5.24")
    write_function(context, function)


def retire_function(context, action):
    check_arguments(action, name=str)
    require(is_name(action["name"]), "5.03", "/name")
    registered = context.now.get("functions", action["name"])
    require("contract" not in (registered or {}), "5.24")
    require(registered is not None and "retired" not in registered, "5.01")
    context.now.set("functions", action["name"], {**registered, "retired": context.height})


def set_params(context, action):
    check_arguments(action, after=object, changes=object)
    require(is_integer(action["after"], NOTICE_BLOCKS, NOTICE_BLOCKS_MAX), "5.18", "/after")
    changes = action["changes"]
    require(isinstance(changes, dict) and changes, "5.03", "/changes")
    now = context.now.get("params", "now")
    planned = context.now.get("params", "next") or now
    version = changes.get("protocol_version", planned["protocol_version"])
    params = {**planned["params"],
              **{name: changes[name] for name in changes if name != "protocol_version"}}
    require(is_integer(version) and version - now["protocol_version"] in (0, 1), "5.18",
            "/changes/protocol_version")
    require(within_bounds(params), "5.18", "/changes")
    require(all(params[name] == now["params"][name] for name in FIXED), "5.18", "/changes")
    require("difficulty_min" not in changes or params["difficulty_min"] <= max(
        now["params"]["difficulty_min"], context.difficulty // 16), "5.18",
            "/changes/difficulty_min")
    plan = {"from": context.height + action["after"], "params": params, "protocol_version": version}
    if context.version >= 2:
        plan["not_before"] = (context.iat + action["after"] * now["params"]["interval_seconds"]
                              + now["params"]["future_seconds_max"])
    context.now.set("params", "next", plan)


def evidence(context, action):
    check_arguments(action, votes=list)
    require(len(action["votes"]) == 2, "5.03", "/votes")
    votes = []
    for text in action["votes"]:
        require(isinstance(text, str), "5.03", "/votes")
        votes.append(open_token(text, ("vote+jwt",)))
        check_vote(votes[-1])
    kid = votes[0].kid
    require(kid == votes[1].kid, "5.17")
    voting_key = find_voting_key(context.now, kid)
    for vote in votes:
        require(vote.payload["aud"] == context.network, "4.02")
        require(voting_key is not None, "2.08")
        require(voting_key.key.signed(vote), "2.09")
    require(is_equivocation(*(vote.payload for vote in votes)), "5.17")
    now = context.now.get("finality", "now")
    require(voting_key.has_role or kid in now["voters"] or kid in now["witnesses"], "5.17")
    wallet = context.now.get("wallets", voting_key.wallet_id)
    require("witness" in wallet["roles"], "5.17")
    roles = [role for role in wallet["roles"] if role != "witness"]
    update_role_records(context, voting_key.wallet_id, roles)
    context.now.set("wallets", voting_key.wallet_id, {**wallet, "roles": roles})


def is_equivocation(one, other):
    """Two different votes with targets of the same height, or one that surrounds the other."""
    if canonical(one) == canonical(other):
        return False
    if one["target"]["height"] == other["target"]["height"]:
        return True
    inner, outer = sorted((one, other), key=lambda vote: vote["target"]["height"])
    return outer["source"]["height"] < inner["source"]["height"]


def is_admin(state, wallet_id):
    return has_role(state, wallet_id, "admin")


Action = collections.namedtuple("Action", ("gas", "apply", "may_send", "version"), defaults=(is_admin, 2))
# `version` is the first one that has the action, if its name has a dot.
# approvals.py adds the actions for changes, contracts and organisations.
ACTIONS = {
    "evidence": Action(40_000, evidence),
    "register_function": Action(40_000, register_function),
    "register_wallet": Action(20_000, register_wallet),
    "restore_wallet": Action(4_000, restore_wallet),
    "retire_function": Action(1_000, retire_function),
    "revoke_wallet": Action(4_000, revoke_wallet),
    "set_key": Action(20_000, set_key),
    "set_params": Action(4_000, set_params),
    "set_roles": Action(4_000, set_roles),
}
RESERVED = {*ACTIONS, "approve_change", "propose_change", "withdraw_change", "rotate_epoch",
            "share_key", "vote"}


def is_action(context, name):
    """Whether the protocol version of the block defines this action."""
    return isinstance(name, str) and name in ACTIONS and (
        "." not in name or context.version >= ACTIONS[name].version)


def gas_of(context, action):
    """The gas of an action of the protocol. A proposal also pays for the proposed actions."""
    gas = ACTIONS[action["action"]].gas
    proposed = action.get("actions")
    if action["action"] != "propose_change" or not isinstance(proposed, list):
        return gas
    names = [item.get("action") for item in proposed if isinstance(item, dict)]
    return gas + sum(2 * ACTIONS[name].gas for name in names if is_action(context, name))


def has_permission(context, sender, action):
    """Rule 5.02 for an action of the protocol. `sender` is the id of a wallet."""
    if action["action"] == "evidence":
        return True
    before, now = read_wallet(context.before, sender), read_wallet(context.now, sender)
    if "revoked" in now or now["jwk"] != before["jwk"]:
        return False
    if action["action"] == "set_key" and action.get("wallet") == sender:
        return True
    may_send = ACTIONS[action["action"]].may_send
    return may_send(context.before, sender) and may_send(context.now, sender)
