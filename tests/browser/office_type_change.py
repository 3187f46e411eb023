"""An admin makes a register of a workbook without a key, extends it, and changes two types with the keyboard alone.
One change waits for another owner.  The other one waits twice for a second admin, and continues in another browser."""
import datetime

from browser import designer, transfer
from browser.devtools import Browser
from browser.keyboard import KeyboardPage
from browser.office import ANNA, INES, IVO, Page, create_office
from harness import FOLDER, wait_for
from laboratories import register_contract, sign_in
from workbook_files import Formula, write_xlsx

PROOFS = [("Zoë", datetime.date(2027, 1, 31), "Halle"), ("Tom", datetime.date(2027, 3, 1), "Werkstatt"),
          ("Zoë", datetime.date(2027, 3, 1), "Hale"), ("Tom", datetime.date(2027, 5, 4), "Halle")]
WORKBOOK = write_xlsx(FOLDER / "Schulung.xlsx", {"Nachweise": ["Person;Datum;Gültig bis;Ort", *[
    [person, day, Formula(f"EDATE(B{row},12)", day.replace(year=2028)), place]
    for row, (person, day, place) in enumerate(PROOFS, 2)]]})
YARD = """contract yard version 1;
collection piles owned { key id: string(1..9); weight?: string(1..20); create, update by clerk with reason; }
"""

node = create_office("Works", *IVO.registration("miner"), template="none", closed=True)
node.start("--alone", "--api-rate", 0)
register_contract(node, YARD)
anna = sign_in(node, ANNA)
anna.submit_and_follow(*[
    {"action": "organisation.create", "id": name.lower(), "name": name, "roles": ["clerk"],
     "token": manager.registration_request(manager.name, node.network, organisation=name.lower(), post="first_manager")}
    for name, manager in [("Alpha", ANNA), ("Beta", INES)]])
for person, piles in (ANNA, {"A1": "12,5", "A2": "viel"}), (INES, {"B1": "7", "B2": "?"}):
    client = sign_in(node, person)
    client.submit_and_follow({"action": "staff.set_roles", "wallet": person.id, "give": ["clerk"], "take": []})
    client.submit_and_follow(*[{"action": "create_pile", "record": {"id": key, "weight": weight}}
                               for key, weight in piles.items()])
browser = Browser()


def open_in_german(within: Browser) -> KeyboardPage:
    page = KeyboardPage(within, node, height=1600)
    page.sign_in(ANNA)
    page.go("#settings")
    page.click("Deutsch")
    page.see("Neues Register")
    return page


def approve() -> None:
    [change] = wait_for("the change", lambda: anna.request("/v1/attention")["changes"])
    sign_in(node, IVO).submit_and_follow({"action": "approve_change", "change": change["id"]})


def list_values(collection: str, member: str) -> list[object]:
    return [row["value"].get(member) for row in anna.records(collection, raw=True)]


def make_register() -> None:
    designer.design_register(admin, WORKBOOK, ["Datum"])
    admin.see("=EDATE(B2,12) wird bei jeder Änderung berechnet.")
    admin.see("Nachweise: Nr., Datum, Gültig bis", ".sentences")
    admin.check_accessibility("designer_formula")
    designer.create_register(admin)
    assert list_values("nachweise", "gultig_bis") == [f"2028-{day:%m-%d}" for _, day, _ in PROOFS]


def extend_register() -> None:
    admin.click("Register ändern")
    admin.click("Tabelle öffnen")
    designer.choose_in_heading(admin, "Ort", "Spalte hinzufügen")
    admin.fill("Name der Spalte", "Erinnerung")
    admin.fill("Typ", "Formel")
    admin.fill("Formel", "Gültig bis - 30")
    admin.see("Erinnerung in Nachweise wird als Gültig bis - 30 Tage berechnet.")
    admin.check_accessibility("designer_new_formula")
    designer.apply_changes(admin)
    admin.see("4 Einträge in Nachweise sind neu berechnet.")
    assert list_values("nachweise", "erinnerung")[0] == "2028-01-01"
    admin.go("#design/schulung")
    admin.click("Ansicht hinzufügen")
    admin.fill("Name der Ansicht", "Läuft ab")
    admin.click("Ihre Einträge brauchen Aufmerksamkeit")
    admin.fill("Plus Tage", 60)
    admin.fill("Gruppen", "Gültig bis, nach Monat")
    admin.click("Abzeichnung hinzufügen")
    admin.click("Tabelle hinzufügen")
    admin.fill("Name der Tabelle", "Räume")
    admin.see("Das Register erhält die Tabelle Räume.")
    admin.check_accessibility("designer_additions")
    designer.apply_changes(admin)
    admin.see("Läuft ab", "nav")


def convert_with_another_owner() -> None:
    admin.go("#records/piles")
    designer.choose_type(admin, "Weight", "Dezimalzahl")
    admin.see("1 Eintrag passt nicht.")
    designer.correct_values(admin, {"viel": "3,25"})
    admin.see("Alle 2 Werte passen.")
    admin.click("Ich habe das gelesen")
    admin.click("Typ ändern")
    admin.wait_until("the own records", lambda: list_values("piles", "weight_2") == ["12.50", "3.25", None, None])
    admin.see("Einträge, die auf andere warten: 2. Sie gehören Beta.")
    admin.run("localStorage.removeItem('language')")
    other = Page(browser, node)
    other.sign_in(INES)
    other.go("#records/piles")
    other.see("incomplete: 1 missing")
    assert "incomplete: 1 " in node.cli("totals", "piles")
    other.click("Continue the change")
    designer.correct_values(other, {"?": ""})
    other.see("Stays empty")
    other.check_accessibility("designer_other_owner")
    other.click("Convert 2 records")
    other.see("An admin now removes the old column")
    admin.click("Alte Spalte entfernen")
    admin.see("Der Typ ist geändert.")
    assert list_values("piles", "weight_2") == ["12.50", "3.25", "7.00", None]
    assert list_values("piles", "weight") == [None] * 4


def convert_with_approvals() -> None:
    anna.submit_and_follow({"action": "create_nachweise", "record": {
        "person": "Eva", "datum": "2027-06-01", "ort": "Werkstatt"}})
    anna.submit_and_follow({"action": "delete_nachweise", "nr": 5, "reason": "twice"})
    anna.submit_and_follow({"action": "set_roles", "wallet": IVO.id, "give": ["admin"], "take": []})
    admin.go("#records/nachweise")
    designer.choose_type(admin, "Ort", "Auswahl", ["Halle", "Werkstatt"])
    admin.click("Nicht privat")
    admin.see("Dieser Wert steht nicht zur Auswahl.")
    admin.see("Die Werte dieser Spalte werden nie wieder privat sein.")
    admin.check_accessibility("designer_misfits")
    designer.correct_values(admin, {"Hale": "Halle"})
    designer.confirm_type(admin, needs_approval=True)
    admin.see("Die Änderung geht über der Tabelle weiter")
    assert "Hale" not in admin.run("JSON.stringify(localStorage) + location.href")
    browser.close()
    approve()

    later = open_in_german(Browser())
    later.go("#records/nachweise")
    later.click("Änderung fortsetzen")
    designer.correct_values(later, {"Hale": "Halle"})
    later.click("4 Einträge umwandeln")
    later.see("Die Änderung geht über der Tabelle weiter")
    later.check_accessibility("designer_last_step")
    assert list_values("nachweise", "ort") == [[]] * 4, "The old private values are cleared before their member goes."
    approve()
    later.see("Der Typ ist geändert.")
    assert list_values("nachweise", "ort_2") == ["Halle", "Werkstatt", "Halle", "Halle"]
    later.click("Schließen")
    later.see("Person Datum Gültig bis Ort Erinnerung", "thead")
    follow_the_column(later)
    restore_across_the_change(later)


def follow_the_column(page: KeyboardPage) -> None:
    page.go("#records/piles?in.weight=%5B%227%22%5D")
    page.see("Weight", ".chips")
    page.see("B1", "table")
    assert "A1" not in page.run("document.querySelector('table').textContent")
    page.go("#records/nachweise?in.ort=%5B%22Hale%22%5D")
    page.see("Der Filter für Ort gilt nicht mehr.")
    page.go("#records/nachweise/3")
    page.see("Ort (neuer Typ)", ".history")
    page.see("Hale", ".history")
    assert not any("erased" in change for change in anna.request("/v1/change-log?collection=nachweise")["changes"])
    assert 'weight_2: "viel" → "3.25"' in node.cli("history", "piles", "A2")
    assert 'weight_2: "viel" → "3.25"' in node.cli("change-log", "piles")


def restore_across_the_change(page: KeyboardPage) -> None:
    page.go("#records/nachweise/5")
    page.click("Wiederherstellen")
    page.see("Ort hatte damals einen anderen Typ. Der Wert war „Werkstatt“.", "dialog")
    page.fill("Ort", "Werkstatt")
    page.check_accessibility("restore_after_type_change")
    transfer.confirm_dialog(page)
    wait_for("the record", lambda: list_values("nachweise", "ort_2")[4:] == ["Werkstatt"])
    page.go("#records/nachweise/2")
    page.click("Version 1 wiederherstellen")
    page.see("Ort behält den jetzigen Wert.", "dialog")
    page.see("Es gibt nichts wiederherzustellen.", "dialog")


admin = open_in_german(browser)
make_register()
extend_register()
convert_with_another_owner()
convert_with_approvals()
