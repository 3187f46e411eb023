"""A clerk looks at a register as it was two days ago, and lists, prints and exports its changes."""
# Threat: script-in-record
import csv

from browser.devtools import Browser
from browser.explorer import Explorer
from browser.office import ANNA
from cases import run_tests
from earlier_days import FORMULA, start_register

node, day = start_register()
page = Explorer(Browser(), node)
page.sign_in(ANNA)


def download_rows(button: str) -> list[dict[str, str]]:
    return list(csv.DictReader(page.download(button).read_text("utf-8-sig").splitlines()))


def print_page() -> list[str]:
    page.run("window.print = () => window.hasPrinted = true; window.hasPrinted = false")
    page.click("Print")
    page.wait("the printout", "hasPrinted")
    return page.each(".printout tbody tr")


def test_earlier_day() -> None:
    page.visit("#records/instruments")
    page.expect("tbody th a", ["A1", "A3"])
    page.check_accessibility("list")
    page.click("As of")
    page.fill("At the end of", day)
    page.click("Show")
    page.see("UTC+05:30 (block", ".note")
    page.expect("tbody th a", ["A1", "A2", "A3"])
    page.see("A1 Acme Zoë A2 Borealis Yan", "tbody")
    page.check_accessibility("as_of_list")
    assert [row["maker"] for row in download_rows("Export")] == ["Acme", "Borealis", "Kern"]
    assert page.download("Export for Excel").name == f"instruments-{day}-UTC+0530.xlsx"
    assert len(print_page()) == 3
    page.click("A2")
    page.see("Borealis", "h1")
    page.see("Yan", ".members")
    page.check_accessibility("as_of_record")
    page.visit("#as-of/2001-01-01/instruments")
    page.see("The network did not exist then.")


def test_history_has_the_reason() -> None:
    page.visit("#records/instruments/A1")
    page.see(f"Reason: {FORMULA} Correct instrument", ".history")
    page.see_no("will be deleted")
    page.check_accessibility("history")


def test_change_log() -> None:
    page.visit("#change-log")
    for text in ("Days and times are in UTC+05:30.", "maker from Acme to Apex", "customer from Zoë to Zoë Ng",
                 "the earlier private values of Customer", "Reason: Sold to Yan", FORMULA, "Shop Register",
                 "Anna Lindqvist Person"):
        page.see(text, "main")
    page.check_accessibility("change_log")
    page.fill("What", "Instruments")
    page.fill("Until", day)
    page.see("3 changes")
    page.fill("Until", "")
    page.fill("Person", "Anna Lindqvist")
    page.see("5 changes")
    assert len(print_page()) == 5
    page.fill("Action", "Delete instrument")
    page.see("1 change")
    assert [(row["Column"], row["Old value"], row["Reason"]) for row in download_rows("Export")] == [
        ("ID", "A2", "Sold to Yan"), ("Maker", "Borealis", "Sold to Yan"), ("Customer", "Yan", "Sold to Yan")]


def test_german() -> None:
    page.run("localStorage.setItem('language', 'de')")
    page.reload()
    page.visit("#change-log")
    page.see("Änderungsprotokoll", "h1")
    page.see("Grund: Request 17")
    page.see_no("Sold to Yan")  # The reload has signed Anna out.
    page.check_accessibility("change_log_german")
    rows = download_rows("Exportieren")
    assert "Zeit (UTC+05:30)" in rows[0] and "Yan" not in str(rows), rows
    cells = [tuple(row[name] for name in ("Eintrag", "Änderung", "Spalte", "Neuer Wert", "Aktion")) for row in rows]
    assert ("Apex", "Geändert", "Maker", "Apex", "Instrument korrigieren") in cells, cells
    assert ("Apex", "Geändert", "Customer", "(verborgen)", "Instrument korrigieren") in cells, cells
    assert (ANNA.name, "Geändert", "Rollen") in [row[:3] for row in cells], cells


run_tests()
