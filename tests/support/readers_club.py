"""A closed network whose readers have their own records, and single sign-on.  Anna is its admin and its manager.

As a script, it serves a browser as usual_register.py does.  Two accounts then claim the record R4."""
from typing import Any

from browser.office import ANNA
from harness import cache_passphrase_keys
from laboratories import register_contract
from sign_on import Office, Person
from usual_register import serve_browser

FIRST_VERSION = """contract club version 1;

collection readers title "{name}", keep history 10 years {
    key id: string(1..32);
    name: private string(1..100);
    town?: string(1..100);
    motto?: string(1..100);
    account?: wallet unique;
    create by clerk;
    update by clerk with reason;
    update account by sign_on if !exists(account);
    update motto by reader if account == caller;
    erase by officer;
    read by reader if account == caller;
}
"""
SECOND_VERSION = FIRST_VERSION.replace("version 1", "version 2").replace(
    "town?: string(1..100)", "city?: string(1..100) was town")
RECORD_OPTION = ("--sign-on-record", "employee_id=readers")


def add_reader(key: str, name: str, **others: str) -> dict[str, Any]:
    return {"action": "create_reader", "record": {"id": key, "name": name, **others}}


def start_club(*options: str) -> Office:
    """The records R1 to R5 are older than the present version of their table."""
    office = Office("--sign-on-role", "readers=reader", *options, closed=True)
    register_contract(office.node, FIRST_VERSION)
    roles = ["reader", "reads_readers", "sign_on"]
    office.manage({"action": "organisation.grant", "organisation": "alpha", "give": roles, "take": []})
    office.manage({"action": "staff.set_roles", "wallet": ANNA.id, "give": ["reads_readers"], "take": []})
    names = ["Zoë Adler", "Ben Okafor", "Cem Aydin", "Dora Lind", "Eva Roth"]
    office.manage(*(add_reader(f"R{number}", name, town="Ulm") for number, name in enumerate(names, 1)))
    register_contract(office.node, SECOND_VERSION)
    return office.make_ready()


def claim_record(office: Office, login: str, key: str) -> Person:
    return office.person(login, "readers", employee_id=key)


if __name__ == "__main__":
    cache_passphrase_keys()
    club = start_club(*RECORD_OPTION)
    claim_record(club, "dora", "R4").sign_in()
    claim_record(club, "dora2", "R4").finish()
    serve_browser(club.node, ANNA.wallet_file, "readers")
