"""A register with the proposed columns, which are nearly all private, and a key of two of them, lasts through a week of
ordinary work in German: corrections, a deletion, a newer workbook, an export, and the import of that export."""
import datetime

import openpyxl
from browser.designer import choose_in_heading
from browser.devtools import Browser
from browser.explorer import Explorer
from browser.office import ANNA, create_office
from harness import FOLDER
from workbook_files import Formula, write_xlsx

STAFF = ["Personal-Nr.;Name;Abteilung;Revision", "1059;Jörg Weiß;Lager;a", "1060;Eva Lind;Lager;b",
         "1061;Tom Berg;Versand;c"]
LICENCES = ["Personal-Nr.;Kurs;Gültig bis;Gebühr", "1059;STAP;25.01.2027;45,50", "1059;KRAN;14.06.2027;120,00",
            "1060;STAP;30.09.2027;45,50", "1061;STAP;02.02.2028;45,50"]

node = create_office("Werk", template="none").start("--alone", "--api-rate", 0)
page = Explorer(Browser(), node)
page.sign_in(ANNA)
page.go("#settings")
page.click("Deutsch")


def confirm(button: str) -> None:
    page.click(button)
    page.wait("the end of the dialog", "!document.querySelector('dialog')")


def open_list(label: str, count: int) -> None:
    page.go("#home")
    page.click(label)
    page.see(f"1–{count} von {count}", ".pages")


def check_file(label: str, count: int, file: object) -> None:
    open_list(label, count)
    page.click("Import")
    page.choose_file(file)
    page.click("Zeilen prüfen")


def make_register() -> None:
    page.click("Neues Register")
    page.choose_file(write_xlsx(FOLDER / "Schulungen.xlsx", {
        "Personal": STAFF, "Nachweise": [*LICENCES[:4], ["1061", "STAP", "02.02.2028", Formula("D2", 45.5)]]}))
    page.see("Gebühr: =D2 wird zu Werten", ".note")
    page.click("Anpassen: Nachweise")
    page.click("Jedem Eintrag eine laufende Nummer geben", within="Nachweise")
    page.see("Nachweise: Personal-Nr., Kurs")
    page.click("Diese Spalten werden nie privat sein")
    page.check_accessibility("week_proposal")
    page.click("Anlegen und importieren")
    page.see("Das Register ist fertig.")


def correct_private_column_of_several_records() -> None:
    open_list("Personal", 3)
    for title in "1059 Jörg Weiß", "1060 Eva Lind":
        page.click(title + " auswählen")
    page.click("Korrigieren")
    page.expect("dialog option", ["Name", "Abteilung", "Revision"])
    page.fill("Spalte", "Abteilung")
    page.fill("Abteilung", "Halle 2")
    page.check_accessibility("week_bulk")
    confirm("Speichern")
    page.see("1059 Jörg Weiß Halle 2 a 1060 Eva Lind Halle 2 b 1061 Tom Berg Versand c", "tbody")
    assert "Halle" not in str(node.records("personal"))


def delete_record() -> None:
    open_list("Nachweise", 4)
    page.click("1061 Tom Berg")
    address = page.run("location.hash")
    page.click("Löschen")
    confirm("Löschen")
    page.see("1–3 von 3", ".pages")
    page.go(address)
    page.see("Dieser Eintrag wurde gelöscht.")
    page.see("1061 Tom Berg Kurs STAP Gültig bis 02.02.2028 Gebühr 45,50", ".facts")
    page.expect(".head :is(a.button, button)", ["Wiederherstellen", "Mehr", "Stichtag…", "Alle Daten",
                                                "Private Werte löschen"], "e.textContent")
    page.check_accessibility("week_deleted")


def import_newer_workbook() -> None:
    newer = [LICENCES[0], "1059;STAP;25.01.2029;45,50", *LICENCES[2:4], "1060;KRAN;01.03.2029;130,00"]
    check_file("Nachweise", 3, write_xlsx(FOLDER / "Schulungen.xlsx", {"Personal": STAFF, "Nachweise": newer}))
    page.click("1 zu überschreiben")
    page.see("Gültig bis: 25.01.2027 25.01.2029", ".result")
    page.click("2 Zeilen speichern")
    page.see("2 Zeilen sind gespeichert.")
    open_list("Nachweise", 4)
    page.see("1059 Jörg Weiß STAP 25.01.2029 45,50 1060 Eva Lind KRAN 01.03.2029 130,00", "tbody")


def export_and_import() -> None:
    file = page.download("Für Excel exportieren")
    node.cli("export", "nachweise", "--language", "de", "--totals", "gebuhr", "-o", FOLDER / "expected.xlsx")
    assert file.read_bytes() == (FOLDER / "expected.xlsx").read_bytes()
    book = openpyxl.load_workbook(file)
    assert list(book.active.values)[:3] == [
        ("Personal-Nr. (Personal-Nr., Name)", "Personal-Nr.", "Kurs", "Gültig bis", "Gebühr", "revision"),
        ("1059 Jörg Weiß", "1059", "KRAN", datetime.datetime(2027, 6, 14), 120, 1),
        ("1059 Jörg Weiß", "1059", "STAP", datetime.datetime(2029, 1, 25), 45.5, 2)], list(book.active.values)
    check_file("Nachweise", 4, file)
    page.see("Es gibt nichts zu speichern.")
    page.see("4 unverändert")
    book.active["E2"] = 125.5
    book.save(FOLDER / "edited.xlsx")
    check_file("Nachweise", 4, FOLDER / "edited.xlsx")
    page.click("1 Zeile speichern")
    page.see("1 Zeile ist gespeichert.")
    open_list("Nachweise", 4)
    page.see("1059 Jörg Weiß KRAN 14.06.2027 125,50", "tbody")
    # A column of the workbook is also called Revision.
    open_list("Personal", 3)
    check_file("Personal", 3, page.download("Für Excel exportieren"))
    page.see("3 unverändert")


def change_register() -> None:
    open_list("Nachweise", 4)
    choose_in_heading(page, "Gebühr", "Spalte entfernen")
    page.see("Gebühr in Nachweise entfällt. Ihre privaten Werte bleiben im Verlauf", ".sentences")
    assert not page.each(".sentences [lang=en]")
    page.check_accessibility("week_change")


make_register()
correct_private_column_of_several_records()
delete_record()
import_newer_workbook()
export_and_import()
change_register()
assert not [one for one in page.complaints() if '"source": "network"' not in one], page.complaints()
