"""Debian's Firefox prints each letter of a batch with its address in the window of an envelope."""
import pathlib
import re
import subprocess

from browser.firefox import ENTER, start_firefox
from browser.office import ANNA, PASSPHRASE
from licence_register import start_licence_register

LETTERS = ["L001", "L002", "L003"]
MILLIMETRES_PER_POINT = 25.4 / 72


def locate_word(pdf: pathlib.Path, word: str) -> list[tuple[int, int]]:
    """Returns the millimetres from the left and from the top edge, for each page."""
    boxes = subprocess.run(["pdftotext", "-bbox", pdf, "-"], check=True, capture_output=True, text=True).stdout
    found = re.findall(rf'xMin="([\d.]+)" yMin="([\d.]+)"[^>]*>{word}<', boxes)
    assert len(found) == boxes.count("<page "), boxes
    return [(round(float(x) * MILLIMETRES_PER_POINT), round(float(y) * MILLIMETRES_PER_POINT)) for x, y in found]


def test_each_letter_has_its_margins(tmp_path: pathlib.Path) -> None:
    node = start_licence_register()
    node.cli("contract", "register", "documents")
    node.cli("roles", ANNA.id, "--give", "document_editor")
    node.cli("submit", "create_document_wording", "id=a", "subject=licences", "name=Reminder", "locale=en-GB",
             "addressee=Addressee {holder.name}", "wording=Please renew {id}.")
    with start_firefox(tmp_path / "firefox") as firefox:
        firefox.call("Navigate", url=f"{node.api}/#records/licences")
        firefox.type("//input[@name='file']", str(ANNA.wallet_file))
        firefox.type("//input[@name='passphrase']", PASSPHRASE + ENTER)
        for key in LETTERS:
            firefox.click(f"//tr[contains(., '{key}')]//input[@type='checkbox']")
        firefox.click("//*[@class='bulk']//button[.='Documents']")
        firefox.find(f"//article[{len(LETTERS)}]")
        firefox.find("//small[contains(., 'Print headers and footers')]")
        (tmp_path / "letters.pdf").write_bytes(firefox.print_a4())
    assert locate_word(tmp_path / "letters.pdf", "Addressee") == [(25, 55)] * len(LETTERS)
