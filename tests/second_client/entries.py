"""SPEC section 4: validation and execution of entries."""
import functools

from actions import ACTIONS, gas_of, has_permission, is_action
from approvals import check_approval
from authority import find_access
from encoding import canonical, require
from finality import apply_vote, find_wallet_by_key
from image import image_of_text
from ports import call
from schema import mismatch
from tokens import key_of_modulus

LIFETIME_SECONDS_MAX, TRANSACTION_GAS, BYTE_GAS = 86_400, 100, 8
image_of = functools.lru_cache(maxsize=256)(image_of_text)


def apply_entry(token, parent, context):
    """Applies an entry to `context.now`. Returns its receipt."""
    if token.typ == "vote+jwt":
        apply_vote(token, parent, context.now, context.network,
                   context.params["checkpoint_interval"])
        return {"events": [], "gas": 0, "id": token.id, "status": 0}
    return apply_transaction(token, context)


def apply_transaction(token, context):
    sender, wallet = find_wallet_by_key(context.before, token.kid)
    require(wallet, "4.01")
    require(key_of_modulus(wallet["jwk"]["n"]).signed(token), "2.09")
    check_time_and_seq(token.payload, sender, context)
    actions = token.payload["actions"]
    functions = [check_action(context, sender, wallet, action) for action in actions]
    gas = TRANSACTION_GAS + BYTE_GAS * len(token.text)
    gas += sum(gas_of(context, action) for action, function in zip(actions, functions)
               if function is None)
    require(gas <= context.params["tx_gas_max"], "5.04")
    context.now.set("seqs", sender, {"height": context.height, "seq": token.payload["seq"]})
    before, events = context.now.copy(), []
    caller = {"caller": sender, "roles": wallet["roles"], "height": context.height,
              "time": context.iat, "record_bytes_max": context.params["record_bytes_max"],
              "organisation": wallet.get("organisation", ""), "held": "held" in wallet}
    context.begin_transaction(token, sender)
    for index, (action, function) in enumerate(zip(actions, functions)):
        before_action = context.now.copy()
        if function is None:
            check_approval(context, action)
            ACTIONS[action["action"]].apply(context, action)
            if not context.authorship.change:
                context.authorship.add(action, before_action, context.now)
            continue
        limit = min(function["gas_max"], context.params["tx_gas_max"] - gas)
        result = call(function, image_of(function["image"]), action, caller, context.now, limit,
                      find_access(context.before, function))
        gas += result.gas
        if result.status:
            context.now.restore(before)
            return receipt_of_failure(token, index, gas, result)
        events += [{"action": index, "data": data, "text": text} for text, data in result.events]
        context.authorship.add(action, before_action, context.now)
        context.authorship.erasures += [(action, place, erasure) for place, erasure in result.erasures]
    receipt = {"events": events, "gas": gas, "id": token.id, "status": 0}
    if context.trails:
        context.trails.add_transaction(token.text, context, before, receipt)
    return receipt


def receipt_of_failure(token, index, gas, result):
    receipt = {"action": index, "events": [], "gas": gas, "id": token.id, "pc": result.pc,
               "status": result.status}
    return {**receipt, "message": result.message} if result.status == 1 else receipt


def check_time_and_seq(payload, sender, context):
    """Rules 4.02 to 4.07."""
    require(payload["aud"] == context.network, "4.02")
    require(0 <= payload["exp"] - payload["iat"] <= LIFETIME_SECONDS_MAX, "4.03")
    require(payload["iat"] <= context.iat, "4.04")
    require(payload["exp"] >= context.iat, "4.05")
    next_seq = (context.now.get("seqs", sender) or {"seq": 0})["seq"] + 1
    require(payload["seq"] <= next_seq, "4.06")
    require(payload["seq"] >= next_seq, "4.07")


def check_action(context, sender, wallet, action):
    """Rules 5.01 to 5.03. Returns the record of the function, or None for an action of the
    protocol."""
    name = action["action"]
    if is_action(context, name):
        require(has_permission(context, sender, action), "5.02", name)
        return None
    current = context.before.get("functions", name) if "@" not in name else None
    require(current is not None and "retired" not in current, "5.01", name)
    function = context.before.get("functions", f'{name}@{current["version"]}')
    require(not function["roles"] or set(function["roles"]) & set(wallet["roles"]), "5.02", name)
    arguments = {member: value for member, value in action.items() if member != "action"}
    pointer = mismatch(function["params"], arguments)
    require(pointer is None, "5.03", pointer)
    return function


def receipt_line(receipt):
    return canonical(receipt).encode()
