"""One clerk keeps training records in German, with the keyboard alone, and without a shell or a line of source.  She
begins with a workbook that has no key, a formula and a folder of PDFs."""
import collections
import datetime
import random

import openpyxl

from browser import designer, transfer
from browser.cells import NEW_ROW
from browser.devtools import Browser
from browser.keyboard import KeyboardPage
from browser.office import ANNA, create_office
from harness import FOLDER, wait_for
from laboratories import sign_in
from workbook_files import Formula, write_xlsx

PROOFS, CORRECTIONS, PAPERS = 236, 20, 12
YEAR = datetime.timedelta(365)
NAMES = [f"{first} {last}" for first in ("Zoë", "Jörg", "Aylin", "Tom") for last in ("Ünal", "Berg", "Weiß", "Lind")]
TRAININGS = {"EH": "Erste Hilfe", "BS": "Brandschutz", "GS": "Gabelstapler"}
PLACES = ["Halle", "Werkstatt", "Online"]


def write_workbook() -> list[datetime.date]:
    """Returns the day of each proof.  Only some have the number of a paper, and one place has its old name."""
    chance = random.Random(51)
    days = [datetime.date(2026, 1, 5) + datetime.timedelta(chance.randrange(350)) for _ in range(PROOFS)]
    proofs = [[f"P{chance.randrange(len(NAMES)):02}", chance.choice([*TRAININGS]), day,
               Formula(f"C{index + 2}+365", day + YEAR), "Schreinerei" if index == 100 else chance.choice(PLACES),
               f"Z-{700 + index}" if index < PAPERS else ""] for index, day in enumerate(days)]
    write_xlsx(FOLDER / "Schulungsnachweise.xlsx", {
        "Personen": ["Personalnr.;Name", *[f"P{number:02};{name}" for number, name in enumerate(NAMES)]],
        "Schulungen": ["Kürzel;Titel", *[f"{key};{title}" for key, title in TRAININGS.items()]],
        "Nachweise": ["Person;Schulung;Datum;Gültig bis;Ort;Zeugnis", *proofs]})
    return days


class KeysOnlyPage(KeyboardPage):
    def call(self, method, **parameters):
        assert method not in ("Input.dispatchMouseEvent", "Input.dispatchDragEvent"), method
        return super().call(method, **parameters)


def read_proofs() -> dict[int, dict]:
    return {int(row["key"]): row["value"] for row in anna.records("nachweise", private=True)}


def open_proofs() -> None:
    page.click("Nachweise")
    page.wait("the grid", "location.hash.startsWith('#records/nachweise') && !!document.querySelector('tr.record')")


def make_register() -> None:
    designer.design_register(page, FOLDER / "Schulungsnachweise.xlsx", ["Titel", "Datum"])
    page.click("Schlüssel: Kürzel")
    page.see("Schulungen: Kürzel, Titel", ".sentences")
    page.see("=C2+365 wird bei jeder Änderung berechnet.")
    page.check_accessibility("training_design")
    designer.create_register(page)
    assert [proof["gultig_bis"] for _, proof in sorted(read_proofs().items())] == [str(day + YEAR) for day in days]


def correct_twenty_cells() -> None:
    open_proofs()
    page.go_to("1", "Datum")
    for index in range(CORRECTIONS):
        days[index] += datetime.timedelta(7)
        page.type(f"{days[index]:%d.%m.%Y}")
        page.press("Enter")
    page.wait_until_saved()
    proofs = read_proofs()
    assert [proofs[number + 1]["gultig_bis"] for number in range(PROOFS)] == [str(day + YEAR) for day in days]
    assert sum(proof["revision"] for proof in proofs.values()) == PROOFS + CORRECTIONS
    page.check_accessibility("training_table")


def enter_refresher() -> None:
    """All people attend.  She pastes them from the list of attendance, and types the one who came later."""
    day = datetime.date(2027, 1, 18)
    page.go_to(NEW_ROW, "Person")
    transfer.paste_cleanly(page, *[f"P{number:02}\tEH\t{day:%d.%m.%Y}\t\tHalle" for number in range(len(NAMES) - 1)])
    page.add_row({"Person": NAMES[-1], "Schulung": "Erste", "Datum": f"{day:%d.%m.%Y}", "Ort": "Halle"})
    page.wait_until_saved()
    days.extend([day] * len(NAMES))
    added = [proof for number, proof in sorted(read_proofs().items()) if number > PROOFS]
    assert [(one["nr"], one["person"], one["gultig_bis"]) for one in added] == [
        (PROOFS + 1 + number, f"P{number:02}", str(day + YEAR)) for number in range(len(NAMES))]


def undo_deletion() -> None:
    before = read_proofs()[3]
    page.press("Ctrl+Home")
    page.go_to("3", "Ort")
    page.press("Shift+ ")
    page.click("Löschen")
    page.see("Löschen", "dialog")
    page.click("Löschen")
    wait_for("the deletion", lambda: 3 not in read_proofs())
    page.go_to("4", "Ort")
    page.press("Ctrl+z")
    assert wait_for("the record", lambda: read_proofs().get(3)) == before | {"revision": before["revision"] + 1}


def attach_papers() -> None:
    folder = FOLDER / "Zeugnisse"
    folder.mkdir()
    for name in *(f"Zeugnis Z-{700 + index}" for index in range(PAPERS)), "Einladung":
        (folder / f"{name}.pdf").write_text(f"%PDF-1.4\n% {name}\n")
    designer.choose_in_heading(page, "Ort", "Spalte hinzufügen")
    page.fill("Name der Spalte", "PDF")
    page.fill("Typ", "Datei")
    designer.apply_in_dialog(page)
    open_proofs()
    transfer.choose_folder(page, folder, "Ordner anhängen")
    page.see(f"{PAPERS} anzuhängen 1 ausgelassen", "dialog")
    page.check_accessibility("training_folder")
    assert f"{PAPERS} Dateien wurden angehängt." in transfer.attach_matches(page)
    assert {number for number, proof in read_proofs().items() if "pdf" in proof} == set(range(1, PAPERS + 1))
    page.go_to("2", "PDF")
    page.see("Zeugnis Z-701.pdf", "tbody")


def turn_text_into_choice() -> None:
    places = ["Werkstatt" if one["ort"] == "Schreinerei" else one["ort"] for one in read_proofs().values()]
    designer.choose_type(page, "Ort", "Auswahl", PLACES)
    designer.correct_values(page, {"Schreinerei": "Werkstatt"})
    designer.confirm_type(page)
    assert [proof["ort_2"] for proof in read_proofs().values()] == places


def see_what_expires() -> None:
    months = collections.Counter(f"{day + YEAR:%Y-%m}" for day in days)
    open_proofs()
    page.click("Gruppieren")
    page.click("Gültig bis (Monat)")
    page.see(f"Januar 2027 {months['2027-01']}", "tr.group")
    page.click("Als Ansicht speichern")
    page.fill("Name", "Läuft ab")
    page.click("Speichern")
    page.see("Läuft ab", "h1")
    page.see(f"Januar 2027 {months['2027-01']}", "tr.group")
    page.check_accessibility("training_months")

    exported = page.download("Für Excel exportieren")
    totals = [row[:2] for row in openpyxl.load_workbook(exported).worksheets[1].values]
    assert totals[1:] == [*sorted(months.items()), ("Gesamt", len(days))], totals
    page.click("Import")
    page.choose_file(exported)
    page.click("Zeilen prüfen")
    page.see(f"{len(days)} unverändert")


days = write_workbook()
node = create_office("Sägewerk Lind", template="none").start("--alone", "--api-rate", 0)
anna = sign_in(node, ANNA)
page = KeysOnlyPage(Browser(), node)
page.sign_in(ANNA)
page.go("#settings")
page.click("Deutsch")
page.see("Neues Register")
make_register()
correct_twenty_cells()
enter_refresher()
undo_deletion()
attach_papers()
turn_text_into_choice()
see_what_expires()
assert not [one for one in page.complaints() if '"source": "network"' not in one], page.complaints()
