"""SPEC section 5, Organisations."""
from actions import (Action, Context, add_wallet, check_arguments, find_wallet, open_registration,
                     read_registration, update_role_records)
from authority import NETWORK_ROLES, Record, find_organisation, is_manager, is_staff, read_wallet
from encoding import is_integer, require
from finality import sort_ids
from tokens import are_roles, is_label, is_name, key_of_modulus

ORGANISATIONS_MAX, STAFF_MAX, MANAGERS_MAX = 256, 10_000, 16
GRANTS_MAX, APPOINTMENTS_MAX, NODES_MAX = 64, 16, 64
WAIT_SECONDS = 604_800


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

    def check_role_lists(self, *lists: object) -> None:
        require(all(are_roles(roles, self.context.version) for roles in lists), "5.05")

    def grant(self, give: object, take: object) -> None:
        self.check_role_lists(give, take)
        require(not {*give} & {*NETWORK_ROLES}, "5.05")
        roles = sorted({*self.record["roles"], *give} - {*take})
        require(are_roles(roles, self.context.version, GRANTS_MAX), "5.05")
        self.update(roles=roles)
        for role in give:
            self.state.set("roles", "granted." + role, {})

    def enlist(self, text: object, post: str, kept_roles: list[str]) -> tuple[str, bool]:
        """Returns the id of the wallet, and whether it is new among the staff."""
        wallet_id = self.find_signer(text, post)
        return wallet_id, self.join(wallet_id, kept_roles)

    def find_signer(self, text: object, post: str) -> str:
        """Steps 1 to 3 of enlisting."""
        payload, key = read_registration(self.context, text)
        is_held = post == "organisation" and self.context.version >= 3 and payload.get("sub") == f"held.{self.name}"
        require(is_held or payload.get("sub") == f"{post}.{self.name}", "5.23")
        is_new = not self.state.has("keys", key.kid)
        if is_new:
            add_wallet(self.context, payload["name"], key, [])
        owner = self.state.get("keys", key.kid)
        require("jwk" not in owner, "5.06")
        wallet_id: str = owner["wallet"]
        wallet = read_wallet(self.state, wallet_id)
        require(wallet.get("organisation", self.name) == self.name, "5.29")
        require("revoked" not in wallet, "5.14")
        if is_held:
            require(is_new, "5.06")
            update_wallet(self.context, wallet_id, held=True)
        return wallet_id

    def join(self, wallet_id: str, kept_roles: list[str]) -> bool:
        """Steps 4 and 5 of enlisting."""
        wallet = self.state.get("wallets", wallet_id)
        if "organisation" in wallet:
            return False
        require(self.record["staff"] < STAFF_MAX, "5.16")
        self.update(staff=self.record["staff"] + 1)
        update_wallet(self.context, wallet_id, organisation=self.name, roles=[
            role for role in wallet["roles"] if role in (*NETWORK_ROLES, *kept_roles)])
        return True

    def take_office(self, wallet_id: str, number: int) -> None:
        self.join(wallet_id, self.record["roles"])
        self.add_manager(wallet_id)
        rest_on(self.context, wallet_id, [number])

    def find_waiting(self, wallet_id: str) -> int | None:
        """The number of the appointment that waits for the current key of the wallet."""
        key = current_key(self.context, wallet_id)
        return next((number for number, one in enumerate(self.record["appointments"], 1) if one.get("key") == key),
                    None)

    def end_waiting(self, number: int, **members: object) -> None:
        appointments = list(self.record["appointments"])
        appointments[number - 1] = {name: value for name, value in appointments[number - 1].items()
                                    if name not in ("key", "not_before")} | members
        self.update(appointments=appointments)

    def take_network_roles(self) -> None:
        for wallet_id in {one for role in NETWORK_ROLES for one in self.state.get("roles", role)["wallets"]}:
            wallet = self.state.get("wallets", wallet_id)
            if wallet.get("organisation") == self.name:
                update_role_records(self.context, wallet_id, [])
                update_wallet(self.context, wallet_id,
                              roles=[role for role in wallet["roles"] if role not in NETWORK_ROLES])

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
        self.check_role_lists(give, take)
        require(all(map(self.may_give, give)) and not {*take} & {*NETWORK_ROLES}, "5.30")
        roles = sorted({*self.state.get("wallets", wallet_id)["roles"], *give} - {*take})
        self.check_role_lists(roles)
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
        for number, appointment in enumerate(self.record["appointments"], 1):
            if "key" in appointment:
                self.end_waiting(number, cancelled=True)
        self.update(suspended=self.context.height)


def update_wallet(context: Context, wallet_id: str, **members: object) -> None:
    context.now.set("wallets", wallet_id, {**context.now.get("wallets", wallet_id), **members})


def current_key(context: Context, wallet_id: str) -> object:
    return key_of_modulus(context.now.get("wallets", wallet_id)["jwk"]["n"]).kid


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
    has_token = context.version >= 3 and "token" in action
    organisation = named_organisation(context, action, **({"token": object} if has_token else {}))
    record = dict(organisation.record)
    height = record.pop("suspended", None)
    require(height is not None and record.pop("left", False) == has_token, "5.03")
    if has_token:
        _, key = open_registration(context, action["token"], f"resume.{organisation.name}.{height}")
        require(key.kid in [current_key(context, manager) for manager in record["managers"]], "5.29")
    organisation.write(record)


def appoint(context: Context, action: Record) -> None:
    organisation = named_organisation(context, action, token=object)
    record = organisation.record
    require("suspended" not in record, "5.27")
    require(len(record["appointments"]) < APPOINTMENTS_MAX, "5.16")
    wallet_id = organisation.find_signer(action["token"], "manager")
    appointment = {"confirmed": False, "manager": wallet_id, "nodes": []}
    if context.version >= 3:
        require(wallet_id not in record["managers"] and not organisation.find_waiting(wallet_id), "5.03")
        appointment |= {"key": current_key(context, wallet_id), "not_before": context.iat + WAIT_SECONDS}
    else:
        organisation.take_office(wallet_id, len(record["appointments"]) + 1)
    organisation.update(appointments=[*record["appointments"], appointment])


def accept(context: Context, action: Record) -> None:
    """The appointee sends this action, and not an admin."""
    organisation, sender = named_organisation(context, action), read_wallet(context.now, context.sender)
    number = organisation.find_waiting(context.sender) or 0
    require(number and "revoked" not in sender, "5.02")
    appointment = organisation.record["appointments"][number - 1]
    require(appointment["confirmed"] or context.iat >= appointment["not_before"], "5.02")
    require(sender.get("organisation", organisation.name) == organisation.name, "5.29")
    organisation.take_office(context.sender, number)
    organisation.end_waiting(number)


# Actions of an organisation

def own_organisation(context: Context, action: Record, **kinds: type) -> Organisation:
    check_arguments(action, **kinds)
    require(ORGANISATION_ACTIONS[action["action"]].may_send(context.now, context.sender), "5.02")
    return Organisation(context, context.now.get("wallets", context.sender)["organisation"])


def add_staff(context: Context, action: Record) -> None:
    organisation = own_organisation(context, action, roles=object, token=object)
    organisation.check_role_lists(action["roles"])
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
    organisation = own_organisation(context, action)
    if context.version >= 3:
        organisation.take_network_roles()
        organisation.update(left=True)
    organisation.suspend()


def cancel(context: Context, action: Record) -> None:
    organisation = own_organisation(context, action, appointment=object)
    appointments, number = organisation.record["appointments"], action["appointment"]
    require(is_integer(number, 1, len(appointments)) and "key" in appointments[number - 1], "5.03", "/appointment")
    organisation.end_waiting(number, cancelled=True)


def confirm(context: Context, action: Record) -> None:
    organisation = own_organisation(context, action, appointment=object)
    appointments, sender = list(organisation.record["appointments"]), context.sender
    require(is_integer(action["appointment"], 1, len(appointments)), "5.03", "/appointment")
    appointment = appointments[action["appointment"] - 1]
    require("cancelled" not in appointment, "5.03", "/appointment")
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
    "organisation.accept": Action(20_000, accept, lambda _state, _wallet_id: True, 3),
    "organisation.appoint": Action(20_000, appoint),
    "organisation.cancel": Action(20_000, cancel, is_manager, 3),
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
