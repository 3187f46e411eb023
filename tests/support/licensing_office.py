"""A licensing office on its first day: one node of an empty closed network, and the workbook that it has kept so far.

Licensing.xlsx has four sheets with 500 rows, two formulas and five drop-downs.  So far, no licence has more than one
invoice.  Three further people have no role yet, and their wallets are the files NAME.jwe beside the workbook.
The script serves a browser as usual_register.py does."""
import datetime
import os
import pathlib

from browser.office import ANNA, INES, IVO, WEN, create_office
from harness import FOLDER, cache_passphrase_keys
from usual_register import serve_browser
from workbook_files import Cell, Formula, write_xlsx

STAFF = IVO, INES, WEN
HOLDERS, LICENCES, INVOICES, INSPECTIONS = 100, 200, 150, 50
FIRST_NAMES = ["Zoë", "Łukasz", "Ana", "Tom", "Søren", "Mei", "Omar", "Ida", "Raj", "Eva"]
SURNAMES = ["O'Neill", "Müller", "Nguyễn", "da Silva", "Berg", "Okafor", "Rossi", "Kaya", "Novak", "Lind"]
DISTRICTS = ["North", "Harbour", "Centre"]
TRADES = ["Taxi", "Market stall", "Alcohol"]
STATES = ["Applied", "Granted", "Refused", "Expired"]
METHODS = ["Transfer", "Card", "Cash"]
RESULTS = ["Passed", "Failed"]
DROP_DOWNS = {"Holders!D2:D999": DISTRICTS, "Licences!C2:C999": TRADES, "Licences!D2:D999": STATES,
              "Invoices!F2:F999": METHODS, "Inspections!C2:C999": RESULTS}


def pick_day(n: int) -> datetime.date:
    return datetime.date(2025, 1 + n % 12, 1 + n % 28)


def make_holder(n: int) -> list[Cell]:
    return [f"H{n:03}", f"{FIRST_NAMES[n % 10]} {SURNAMES[n // 10 % 10]}", f"holder{n}@example.org", DISTRICTS[n % 3]]


def make_licence(n: int) -> list[Cell]:
    """No licence has expired yet, so only the drop-down knows that state."""
    return [f"L{n:03}", f"H{(n - 1) % HOLDERS + 1:03}", TRADES[n % 3], STATES[min(n % 10, 1) + (n % 10 == 9)],
            pick_day(n), Formula(f"EDATE(E{n + 1},12)", pick_day(n).replace(year=2026))]


def make_invoice(n: int) -> list[Cell]:
    """Every fifth invoice is unpaid, and has an empty cell."""
    amount = 120.5 + n % 4 * 30.25
    paid = amount if n % 5 else 0
    return [f"L{n:03}", pick_day(n), amount, paid or "", Formula(f"C{n + 1}-D{n + 1}", amount - paid),
            METHODS[n % 3] if paid else ""]


def make_inspection(n: int) -> list[Cell]:
    return [f"L{1 + n % 40:03}", pick_day(n), RESULTS[n % 7 == 0]]


def write_workbook(path: pathlib.Path) -> None:
    write_xlsx(path, {
        "Holders": ["Holder ID;Name;Email;District", *map(make_holder, range(1, HOLDERS + 1))],
        "Licences": ["Licence no.;Holder;Trade;Status;Issued;Expires", *map(make_licence, range(1, LICENCES + 1))],
        "Invoices": ["Licence;Due;Amount;Paid;Balance;Method", *map(make_invoice, range(1, INVOICES + 1))],
        "Inspections": ["Licence;Visited;Result", *map(make_inspection, range(1, INSPECTIONS + 1))],
    }, drop_downs={cells: ",".join(choices) for cells, choices in DROP_DOWNS.items()})


if __name__ == "__main__":
    cache_passphrase_keys()
    wallets = [option for person in STAFF for option in person.registration("")]
    node = create_office("Licensing Office", *wallets, template="none", closed=True).start("--alone")
    for person in STAFF:
        (FOLDER / f"{person.name}.jwe").symlink_to(person.wallet_file)
    os.chdir(FOLDER)
    write_workbook(FOLDER / "Licensing.xlsx")
    serve_browser(node, ANNA.wallet_file, "licences")
