"""SPEC section 5, Approval: changes that several admins must approve."""
from actions import ACTIONS, Action, Context, check_arguments, is_action
from authority import Record
from contract_actions import CONTRACT_ACTIONS
from encoding import is_hex, require
from finality import sort_ids
from organisations import ORGANISATION_ACTIONS, current_key

ACTIONS_MAX, OPEN_MAX = 64, 8
CHANGE_SECONDS, ABSENCE_SECONDS = 120 * 86_400, 90 * 86_400
FIRST_HEIGHT = 3
OPERATORS = ("admin", "miner", "witness")
IMPORTANT = ("register_function", "restore_wallet", "retire_function", "set_params",
             "contract.register", "contract.retire", "organisation.appoint", "organisation.create",
             "organisation.grant", "organisation.resume", "organisation.suspend")
IN_CHANGES = (*IMPORTANT, "register_wallet", "revoke_wallet", "set_key", "set_roles")


def is_powerful(context, role):
    return isinstance(role, str) and (role in OPERATORS or role.startswith("reads_")
                                      or context.now.has("roles", "granted." + role))


def items_of(value):
    return value if isinstance(value, list) else []


def is_important(context, action):
    """Whether one of several admins cannot use the action alone. Its arguments can be invalid."""
    name = action["action"]
    if name == "register_wallet":
        return any(is_powerful(context, role) for role in items_of(action.get("roles")))
    if name == "set_roles":
        return (any(is_powerful(context, role) for role in items_of(action.get("give")))
                or any(role in OPERATORS for role in items_of(action.get("take"))))
    if name == "revoke_wallet":
        wallet = action.get("wallet")
        found = context.now.get("wallets", wallet) if isinstance(wallet, str) else None
        return (found is not None and "revoked" not in found
                and any(role in OPERATORS for role in found["roles"]))
    if name == "set_key":
        return action.get("wallet") != context.sender
    return name in IMPORTANT


def admins(context):
    return context.now.get("roles", "admin")["wallets"]


def check_approval(context, action):
    """Rule 5.19."""
    require(context.height < FIRST_HEIGHT or len(admins(context)) == 1
            or not is_important(context, action), "5.19")


def apply_all(context, actions):
    for action in actions:
        ACTIONS[action["action"]].apply(context, action)


def apply_change(context, change):
    """Requires that all approvals of the change count."""
    context.authorship.change = {name: change[name] for name in ("approvals", "proposer")}
    for action in change["actions"]:
        before = context.now.copy()
        apply_all(context, [action])
        context.authorship.add(action, before, context.now)


def is_approved(context, change):
    """Whether more than half of the current admins have approved the change."""
    current = admins(context)
    return 2 * len(set(change["approvals"]) & set(current)) > len(current)


def counted_approvals(context, change):
    """In version 2, an approval ends with the role `admin` and with the key that signed it."""
    if context.version < 2:
        return change["approvals"]
    return [wallet for wallet in change["approvals"] if wallet in admins(context)
            and current_key(context, wallet) in (wallet, *change.get("keys", ()))]


def with_approvals(context, change, approvals):
    """The change with these approvals, and in version 2 with their keys."""
    change = {name: value for name, value in change.items() if name != "keys"}
    keys = {current_key(context, wallet) for wallet in approvals} - set(approvals)
    if context.version >= 2 and keys:
        change["keys"] = sort_ids(keys)
    return {**change, "approvals": sort_ids(approvals)}


def has_ended(context, change):
    return context.iat - change["iat"] > CHANGE_SECONDS


def open_changes(context, admin):
    record = context.now.get("open_changes", admin)
    return record["changes"] if record else []


def set_open_changes(context, admin, changes):
    if changes:
        context.now.set("open_changes", admin, {"changes": changes})
    else:
        context.now.delete("open_changes", admin)


def is_proposable(context, action):
    name = action.get("action") if isinstance(action, dict) else None
    return is_action(context, name) and name in IN_CHANGES


def check_proposed_actions(context: Context, actions: list[Record]) -> None:
    """Executes the actions as a test, which does not change the state."""
    before = context.now.copy()
    context.is_testing_proposal = True
    try:
        apply_all(context, actions)
    finally:
        context.is_testing_proposal = False
        context.now.restore(before)


def propose_change(context, action):
    check_arguments(action, actions=list)
    proposed = action["actions"]
    require(1 <= len(proposed) <= ACTIONS_MAX
            and all(is_proposable(context, item) for item in proposed), "5.03", "/actions")
    require(context.is_only_action, "5.03")
    change = with_approvals(context, {"actions": proposed, "height": context.height,
                                      "iat": context.iat, "proposer": context.sender},
                            [context.sender])
    if context.version >= 2:
        change["admins"] = admins(context)
    if is_approved(context, change):
        apply_change(context, change)
        return
    check_proposed_actions(context, proposed)
    still_open = []
    for other in open_changes(context, context.sender):
        if has_ended(context, context.now.get("changes", other)):
            context.now.delete("changes", other)
        else:
            still_open.append(other)
    require(len(still_open) < OPEN_MAX, "5.22")
    set_open_changes(context, context.sender, [*still_open, context.transaction])
    context.now.set("changes", context.transaction, change)


def find_change(context, action):
    check_arguments(action, change=str)
    require(is_hex(action["change"]), "5.03", "/change")
    change = context.now.get("changes", action["change"])
    require(change is not None and not has_ended(context, change), "5.20")
    return change


def remove_change(context, change_id, proposer):
    set_open_changes(context, proposer, [other for other in open_changes(context, proposer)
                                         if other != change_id])
    context.now.delete("changes", change_id)


def are_others_absent(context, change):
    """Whether the change is old, and only its proposer has sent transactions since."""
    asked = change.get("admins", []) if context.version >= 2 else admins(context)
    last = [context.now.get("seqs", admin) for admin in asked if admin != change["proposer"]]
    return (context.iat - change["iat"] >= ABSENCE_SECONDS and set(admins(context)) <= set(asked)
            and all(record is None or record["height"] <= change["height"] for record in last))


def approve_change(context, action):
    change = find_change(context, action)
    require(context.is_only_action, "5.03")
    approvals = counted_approvals(context, change)
    is_first = context.sender not in approvals
    change = with_approvals(context, change, {*approvals, context.sender})
    is_alone = (not is_first and context.sender == change["proposer"]
                and are_others_absent(context, change))
    if is_approved(context, change) or is_alone:
        remove_change(context, action["change"], change["proposer"])
        apply_change(context, change)
        return
    require(is_first, "5.21")
    context.now.set("changes", action["change"], change)


def withdraw_change(context, action):
    change = find_change(context, action)
    require(change["proposer"] == context.sender, "5.02")
    remove_change(context, action["change"], change["proposer"])


ACTIONS |= {"approve_change": Action(4_000, approve_change),
            "propose_change": Action(4_000, propose_change),
            "withdraw_change": Action(4_000, withdraw_change),
            **CONTRACT_ACTIONS, **ORGANISATION_ACTIONS}
