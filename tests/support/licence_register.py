"""A licensing office after some years: one node of a closed network, with three tables that keep their history.

The 500 holders H001 to H500 have a dozen private columns.  The first 60 have the licences L001 to L060, and each of
these has a fee, F001 to F060.  Every tenth holder has ended in 2015.  Every 25th has no e-mail address.

Since the first day, Town was renamed to City, and Fax was removed.  H010 and F010 were corrected with a reason.  H501
was deleted, and so was F061, a fee of L010.  Only H007 is called Quentin Zabriskie.

Anna is the admin, and may do everything.  Ivo is a clerk who may not erase.  Ines, a trainee, sees only the names and
districts of the holders.  Their wallets are the files NAME.jwe in the working directory, beside licensing.jot
and the workbook of licensing_office.py.  The script serves a browser as usual_register.py does."""
import csv
import os
import pathlib

from browser.office import ANNA, INES, IVO, create_office
from harness import ENV, FOLDER, Node, cache_passphrase_keys, clock_ahead
from laboratories import sign_in
from licensing_office import DISTRICTS, FIRST_NAMES, SURNAMES, TRADES, write_workbook
from releases.register import wait_until_readable
from usual_register import serve_browser

HOLDERS, LICENCES = 500, 60
CLERK_ROLES = ["clerk", "reads_holders", "reads_licences", "reads_fees"]
FIRST_VERSION = """contract licensing version 1;

collection holders title "{id} {name}", keep history {
    key id: string(1..64) label "Holder ID";
    name: private string(1..100);
    email?: private string(1..100);
    phone?: private string(1..100);
    fax?: private string(1..100);
    street?: private string(1..100);
    postcode?: private string(1..100);
    town?: private string(1..100);
    district?: private string("North", "Harbour", "Centre");
    born?: private date;
    ended?: private date;
    deposit?: private decimal(2);
    notes?: private string(1..1000);
    create, update, delete by clerk;
    erase by officer;
    read name, district by trainee;
}

collection licences title "{id}", keep history {
    key id: string(1..64) label "Licence no.";
    holder: ref holders;
    trade: string("Taxi", "Market stall", "Alcohol");
    issued?: private date;
    create, update, delete by clerk;
    erase by officer;
}

collection fees title "{id}", keep history {
    key id: string(1..64) label "Fee no.";
    licence: ref licences;
    amount: private decimal(2);
    receipt?: private file;
    create, update, delete by clerk;
    erase by officer;
}
"""
SECOND_VERSION = (FIRST_VERSION.replace("version 1", "version 2")
                  .replace("town?: private string(1..100)", "city?: private string(1..100) was town")
                  .replace("fax?: private string(1..100)", "removed fax"))


def make_holder(n: int) -> dict[str, str]:
    name = "Quentin Zabriskie" if n == 7 else f"{FIRST_NAMES[n % 10]} {SURNAMES[n // 10 % 10]}"
    return {"id": f"H{n:03}", "name": name, "email": f"holder{n}@example.org" if n % 25 else "",
            "phone": f"555 01{n:03}", "fax": f"555 02{n:03}", "street": f"{n} Quay Street", "postcode": f"PX{n % 40}",
            "town": "Porto" if n % 2 else "Turku", "district": DISTRICTS[n % 3], "born": f"{1950 + n % 50}-03-17",
            "ended": "" if n % 10 else "2015-06-30", "deposit": f"{n}.50", "notes": "" if n % 4 else "Prefers letters"}


def import_rows(node: Node, table: str, rows: list[dict[str, str]]) -> None:
    with pathlib.Path(f"{table}.csv").open("w", newline="", encoding="utf-8") as file:
        writer = csv.DictWriter(file, list(rows[0]))
        writer.writeheader()
        writer.writerows(rows)
    node.cli("import", f"{table}.csv", "--action", table, "--yes")


def register_version(node: Node, source: str) -> None:
    pathlib.Path("licensing.jot").write_text(source)
    node.cli("contract", "register", "licensing.jot")


def start_licence_register(seconds_ahead: int = 0) -> Node:
    cache_passphrase_keys()
    if seconds_ahead:
        ENV.update(clock_ahead(seconds_ahead))
    os.chdir(FOLDER)
    write_workbook(FOLDER / "Licensing.xlsx")
    for person in IVO, INES:
        (FOLDER / f"{person.name}.jwe").symlink_to(person.wallet_file)
    wallets = [*IVO.registration(",".join(CLERK_ROLES)), *INES.registration("trainee")]
    node = create_office("Licensing Office", *wallets, template="none", closed=True).start("--alone")
    register_version(node, FIRST_VERSION)
    sign_in(node, ANNA).submit_and_follow(
        {"action": "set_roles", "wallet": ANNA.id, "give": sorted([*CLERK_ROLES, "officer"]), "take": []})
    import_rows(node, "holders", [make_holder(n) for n in range(1, HOLDERS + 2)])
    import_rows(node, "licences", [{"id": f"L{n:03}", "holder": f"H{n:03}", "trade": TRADES[n % 3],
                                    "issued": "2012-04-01"} for n in range(1, LICENCES + 1)])
    import_rows(node, "fees", [{"id": f"F{n:03}", "licence": f"L{n if n <= LICENCES else 10:03}",
                                "amount": f"{100 + n}.25"} for n in range(1, LICENCES + 2)])
    register_version(node, SECOND_VERSION)
    node.cli("submit", "update_holder", "id=H010", "city=Århus", "reason=She has moved")
    node.cli("submit", "update_fee", "id=F010", "amount=99.75", "reason=Typing error")
    node.cli("submit", "delete_holder", "id=H501", "reason=Entered twice")
    node.cli("submit", "delete_fee", "id=F061", "reason=Entered twice")
    return wait_until_readable(node, "holders")


if __name__ == "__main__":
    serve_browser(start_licence_register(), ANNA.wallet_file, "holders")
