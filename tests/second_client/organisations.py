"""SPEC section 5, Organisations."""
from actions import (ROLES_MAX, Action, Context, add_wallet, check_arguments, find_wallet,
                     open_registration)
from authority import NETWORK_ROLES, Record, find_organisation, is_manager, is_staff, read_wallet
from encoding import is_integer, require
from finality import sort_ids
from tokens import are_names, is_label, is_name

ORGANISATIONS_MAX, STAFF_MAX, MANAGERS_MAX = 256, 10_000, 16
GRANTS_MAX, APPOINTMENTS_MAX, NODES_MAX = 64, 16, 64


class Organisation:
    """An organisation in the current state."""

    def __init__(self, context: Context, name: str) -> None:
        self.context, self.state, self.name = context, context.now, name

    @property
    def record(self) -> Record:
        return find_organisation(self.state, self.name)

    def write(self, record: Record) -> None:
        self.state.set("roles", "organisation." + self.name, record)

    def update(self, **members: object) -> None:
        self.write({**self.record, **members})

    def grant(self, give: object, take: object) -> None:
        require(are_names(give) and are_names(take) and not {*give} & {*NETWORK_ROLES}, "5.05")
        roles = sorted({*self.record["roles"], *give} - {*take})
        require(len(roles) <= GRANTS_MAX, "5.05")
        self.update(roles=roles)
        for role in give:
            self.state.set("roles", "granted." + role, {})

    def enlist(self, text: object, post: str, kept_roles: list[str]) -> tuple[str, bool]:
        """Returns the id of the wallet, and whether it is new among the staff."""
        label, key = open_registration(self.context, text, f"{post}.{self.name}")
        if not self.state.has("keys", key.kid):
            add_wallet(self.context, label, key, [])
        owner = self.state.get("keys", key.kid)
        require("jwk" not in owner, "5.06")
        wallet_id = owner["wallet"]
        wallet = read_wallet(self.state, wallet_id)
        require(wallet.get("organisation", self.name) == self.name, "5.29")
        require("revoked" not in wallet, "5.14")
        if "organisation" in wallet:
            return wallet_id, False
        require(self.record["staff"] < STAFF_MAX, "5.16")
        self.update(staff=self.record["staff"] + 1)
        update_wallet(self.context, wallet_id, organisation=self.name, roles=[
            role for role in wallet["roles"] if role in (*NETWORK_ROLES, *kept_roles)])
        return wallet_id, True

    def find_staff(self, wallet_id: object, *, is_revoked: bool = False) -> Record:
        require(isinstance(wallet_id, str), "5.03", "/wallet")
        wallet = find_wallet(self.context, wallet_id)
        require(wallet.get("organisation") == self.name, "5.29")
        require(("revoked" in wallet) == is_revoked, "5.14")
        return wallet

    def may_give(self, role: str) -> bool:
        if role in self.record["roles"]:
            return True
        collection = self.state.get("epochs", "collection." + role.removeprefix("reads_"))
        return role.startswith("reads_") and collection is not None and collection["owned"]

    def set_roles(self, wallet_id: str, give: object, take: object) -> None:
        require(are_names(give) and are_names(take), "5.05")
        require(all(map(self.may_give, give)) and not {*take} & {*NETWORK_ROLES}, "5.30")
        roles = sorted({*self.state.get("wallets", wallet_id)["roles"], *give} - {*take})
        require(len(roles) <= ROLES_MAX, "5.05")
        update_wallet(self.context, wallet_id, roles=roles)

    def add_manager(self, wallet_id: str) -> None:
        require(wallet_id not in self.record["managers"], "5.03")
        self.update(managers=sort_ids([*self.record["managers"], wallet_id]))

    def remove_manager(self, wallet_id: str) -> None:
        managers = [other for other in self.record["managers"] if other != wallet_id]
        require(managers, "5.15")
        self.update(managers=managers)

    def suspend(self) -> None:
        require("suspended" not in self.record, "5.27")
        require(all(self.state.get("wallets", wallet_id).get("organisation") != self.name
                    for role in NETWORK_ROLES
                    for wallet_id in self.state.get("roles", role)["wallets"]), "5.31")
        self.update(suspended=self.context.height)


def update_wallet(context: Context, wallet_id: str, **members: object) -> None:
    context.now.set("wallets", wallet_id, {**context.now.get("wallets", wallet_id), **members})


def appointments_of(context: Context, wallet_id: str) -> list[int]:
    return context.now.get("wallets", wallet_id).get("appointments", [])


def rest_on(context: Context, wallet_id: str, numbers: list[int]) -> None:
    if numbers:
        update_wallet(context, wallet_id,
                      appointments=sorted({*appointments_of(context, wallet_id), *numbers}))


def rest_on_sender(context: Context, wallet_id: str) -> None:
    rest_on(context, wallet_id, appointments_of(context, context.sender))


# Actions of admins

def named_organisation(context: Context, action: Record, **kinds: type) -> Organisation:
    check_arguments(action, organisation=str, **kinds)
    require(is_name(action["organisation"]), "5.03", "/organisation")
    organisation = Organisation(context, action["organisation"])
    require(organisation.record is not None, "5.27")
    return organisation


def create(context: Context, action: Record) -> None:
    check_arguments(action, id=str, name=str, roles=object, token=object)
    require(is_name(action["id"]) and is_label(action["name"]), "5.03")
    organisation = Organisation(context, action["id"])
    require(organisation.record is None, "5.28")
    ids = (context.now.get("roles", "organisations") or {"ids": []})["ids"]
    require(len(ids) < ORGANISATIONS_MAX, "5.16")
    context.now.set("roles", "organisations", {"ids": [*ids, action["id"]]})
    organisation.write({"appointments": [], "managers": [], "name": action["name"], "roles": [],
                        "staff": 0})
    organisation.grant(action["roles"], [])
    wallet_id, _ = organisation.enlist(action["token"], "first_manager", action["roles"])
    organisation.add_manager(wallet_id)


def grant(context: Context, action: Record) -> None:
    organisation = named_organisation(context, action, give=object, take=object)
    organisation.grant(action["give"], action["take"])


def suspend(context: Context, action: Record) -> None:
    named_organisation(context, action).suspend()


def resume(context: Context, action: Record) -> None:
    organisation = named_organisation(context, action)
    record = dict(organisation.record)
    require(record.pop("suspended", None) is not None, "5.03")
    organisation.write(record)


def appoint(context: Context, action: Record) -> None:
    organisation = named_organisation(context, action, token=object)
    record = organisation.record
    require("suspended" not in record, "5.27")
    require(len(record["appointments"]) < APPOINTMENTS_MAX, "5.16")
    wallet_id, _ = organisation.enlist(action["token"], "manager", record["roles"])
    organisation.add_manager(wallet_id)
    appointments = [*record["appointments"],
                    {"confirmed": False, "manager": wallet_id, "nodes": []}]
    organisation.update(appointments=appointments)
    rest_on(context, wallet_id, [len(appointments)])


# Actions of an organisation

def own_organisation(context: Context, action: Record, **kinds: type) -> Organisation:
    check_arguments(action, **kinds)
    require(ORGANISATION_ACTIONS[action["action"]].may_send(context.now, context.sender), "5.02")
    return Organisation(context, context.now.get("wallets", context.sender)["organisation"])


def add_staff(context: Context, action: Record) -> None:
    organisation = own_organisation(context, action, roles=object, token=object)
    require(are_names(action["roles"]), "5.05")
    wallet_id, is_new = organisation.enlist(action["token"], "organisation", [])
    require(is_new, "5.06")
    organisation.set_roles(wallet_id, action["roles"], [])
    rest_on_sender(context, wallet_id)


def set_staff_roles(context: Context, action: Record) -> None:
    organisation = own_organisation(context, action, give=object, take=object, wallet=object)
    organisation.find_staff(action["wallet"])
    organisation.set_roles(action["wallet"], action["give"], action["take"])
    if action["give"] and not is_manager(context.now, action["wallet"]):
        rest_on_sender(context, action["wallet"])


def revoke_staff(context: Context, action: Record) -> None:
    organisation = own_organisation(context, action, wallet=object)
    wallet = organisation.find_staff(action["wallet"])
    require(not {*wallet["roles"]} & {*NETWORK_ROLES}, "5.31")
    update_wallet(context, action["wallet"], revoked=context.height)
    organisation.remove_manager(action["wallet"])


def restore_staff(context: Context, action: Record) -> None:
    organisation = own_organisation(context, action, wallet=object)
    wallet = dict(organisation.find_staff(action["wallet"], is_revoked=True))
    del wallet["revoked"]
    context.now.set("wallets", action["wallet"], wallet)
    rest_on_sender(context, action["wallet"])


def set_manager(context: Context, action: Record) -> None:
    organisation = own_organisation(context, action, manager=bool, wallet=object)
    organisation.find_staff(action["wallet"])
    if not action["manager"]:
        organisation.remove_manager(action["wallet"])
        return
    organisation.add_manager(action["wallet"])
    require(len(organisation.record["managers"]) <= MANAGERS_MAX, "5.16")
    rest_on_sender(context, action["wallet"])


def leave(context: Context, action: Record) -> None:
    own_organisation(context, action).suspend()


def confirm(context: Context, action: Record) -> None:
    organisation = own_organisation(context, action, appointment=object)
    appointments, sender = list(organisation.record["appointments"]), context.sender
    require(is_integer(action["appointment"], 1, len(appointments)), "5.03", "/appointment")
    appointment = appointments[action["appointment"] - 1]
    require(not appointment["confirmed"], "5.21")
    if is_manager(context.now, sender) and all(appointments[number - 1]["confirmed"]
                                               for number in appointments_of(context, sender)):
        change = {"confirmed": True, "nodes": []}
    else:
        require(sender not in appointment["nodes"], "5.21")
        require(len(appointment["nodes"]) < NODES_MAX, "5.16")
        change = {"nodes": sort_ids([*appointment["nodes"], sender])}
    appointments[action["appointment"] - 1] = {**appointment, **change}
    organisation.update(appointments=appointments)


ORGANISATION_ACTIONS = {
    "organisation.appoint": Action(20_000, appoint),
    "organisation.confirm": Action(20_000, confirm, is_staff),
    "organisation.create": Action(40_000, create),
    "organisation.grant": Action(20_000, grant),
    "organisation.leave": Action(100_000, leave, is_manager),
    "organisation.resume": Action(20_000, resume),
    "organisation.suspend": Action(100_000, suspend),
    "staff.add": Action(40_000, add_staff, is_manager),
    "staff.restore": Action(20_000, restore_staff, is_manager),
    "staff.revoke": Action(20_000, revoke_staff, is_manager),
    "staff.set_manager": Action(20_000, set_manager, is_manager),
    "staff.set_roles": Action(20_000, set_staff_roles, is_manager)}
