"""Uses *New register*, *Change the register* and the menus of columns as an admin does, in English or in German.

A `KeyboardPage` does the same without a mouse."""
import pathlib
from collections.abc import Mapping, Sequence

from browser.keyboard import KeyboardPage
from browser.office import Page

GERMAN = {
    "New register": "Neues Register",
    "Adjust": "Anpassen",
    "Not private": "Nicht privat",
    "These columns will never be private": "Diese Spalten werden nie privat sein",
    "Create and import": "Anlegen und importieren",
    "The register is ready.": "Das Register ist fertig.",
    "Change the register": "Register ändern",
    "Apply the change": "Änderung übernehmen",
    "Propose the change": "Änderung vorschlagen",
    "The register is changed.": "Das Register ist geändert.",
    "Change the type": "Typ ändern",
    "Options": "Optionen",
    "Close": "Schließen",
    "New type": "Neuer Typ",
    "Choices": "Auswahl, ein Wert",
    "New value": "Neuer Wert",
    "I have read this": "Ich habe das gelesen",
    "The type is changed.": "Der Typ ist geändert.",
}


def say(page: Page, text: str) -> str:
    return GERMAN[text] if page.run("document.documentElement.lang") == "de" else text


def adjust_all(page: Page) -> None:
    """Opens the forms of all proposed tables, and that of their rights and history."""
    page.see(say(page, "Adjust"), ".adjust")
    for label in page.run("[...document.querySelectorAll('.adjust')].map((e) => e.ariaLabel)"):
        page.click(label)


def design_register(page: Page, workbook: pathlib.Path, public: Sequence[str]) -> None:
    """Chooses the file, and makes these columns public."""
    page.click(say(page, "New register"))
    page.choose_file(workbook)
    adjust_all(page)
    for column in public:
        page.click(f"{say(page, 'Not private')}: {column}")
        page.see(column, ".sentences")


def create_register(page: Page) -> None:
    """Confirms the design, and waits until its rows are imported.  The user must be the only admin."""
    page.click(say(page, "These columns will never be private"))
    page.click(say(page, "Create and import"))
    page.see(say(page, "The register is ready."))


def apply_changes(page: Page) -> None:
    page.click(say(page, "Apply the change"))
    page.see(say(page, "The register is changed."))


def choose_in_heading(page: Page, column: str, item: str) -> None:
    """Chooses an item in the menu of a column."""
    if isinstance(page, KeyboardPage):
        page.go_to_heading(column)
        page.press("Alt+ArrowDown")
    else:
        page.click(f"{say(page, 'Options')}: {column}")
    page.see(item, ":popover-open")
    page.click(item)


def apply_in_dialog(page: Page) -> None:
    page.click(say(page, "Apply the change"))
    page.wait("the end of the dialog", "!document.querySelector('dialog')")


def choose_type(page: Page, column: str, new_type: str, choices: Sequence[str] = ()) -> None:
    """Begins on the table.  Without `choices`, a choice gets the most frequent values."""
    choose_in_heading(page, column, say(page, "Change the type"))
    page.fill(say(page, "New type"), new_type)
    if choices:
        page.fill(say(page, "Choices"), "\n".join(choices))


def correct_values(page: Page, corrections: Mapping[str, str]) -> None:
    for old, new in corrections.items():
        page.fill(f"{say(page, 'New value')}: {old}", new)


def confirm_type(page: Page, *, needs_approval: bool = False) -> None:
    """Proposes the change.  Without other admins, it also waits until the change has ended."""
    page.see("_2", ".sentences")  # The node has named the new member, so the list to confirm is complete.
    page.click(say(page, "I have read this"))
    page.click(say(page, "Propose the change" if needs_approval else "Change the type"))
    if not needs_approval:
        page.see(say(page, "The type is changed."))
        page.click(say(page, "Close"))
