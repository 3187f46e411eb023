"""Daily work with a register whose records refer to each other: typed dates, the history, printing and CSV files.  Then
a manager tells the two wallets of one person apart."""
import base64
import csv
import datetime
import pathlib
import re

from browser.devtools import Browser
from browser.explorer import Explorer
from browser.office import ANNA, INES, IVO, SCREENSHOTS, create_office
from harness import FOLDER, wait_for
from laboratories import register_contract

WIDE = " ".join(f"measurement_{number}?: string(1..20);" for number in range(20))
SOURCE = """contract store version 1;
utc_offset "+14:00";
collection deliveries { key id: string(1..9); day: date default today; create by clerk; }
collection lots title "{id} {name}" {
    key id: string(1..32);
    name: string(1..60);
    parent?: ref lots;
    best_before?: date;
    notes?: text;
    state: string("open", "closed") initial "open";
    create, update by clerk;
}
collection mixtures { key id: string(1..9); parts: [ref lots](0..9); create by clerk; }
collection samples { key id: string(1..9); lot?: ref lots; WIDE create by clerk; }
action reject(lot: ref lots) by clerk { lots[lot].state = "closed"; }
action cancel(lot: ref lots) by clerk { lots[lot].state = "closed"; }
labels "de" { lots.parent: "Stammlos"; lots.state."open": "offen"; }
""".replace("WIDE", WIDE)
NOTES = "Stored in the second hall, behind the shelves for the returns of the previous quarter"
CONTACT = "desk 12, +1 555 0100"
# Returns the cells of the printed table that are cut, that reach beyond the paper, or that break a date.
FIND_CUT_CELLS = """[...document.querySelectorAll(".printout .cell")].filter((e) => e.scrollWidth > e.clientWidth + 1 ||
  e.getBoundingClientRect().right > innerWidth || (e.closest(".whole") && e.offsetHeight > 20))
  .map((e) => e.innerText)"""

node = create_office("Store", template="none").start("--alone", "--api-rate", 0)
register_contract(node, SOURCE)
ANNA.submit(node, {"action": "set_roles", "wallet": ANNA.id, "give": ["clerk"], "take": []})
LOTS = [{"action": "create_lot", "record": {"id": f"L{number:03}", "name": "Flour", "best_before": "2027-09-30",
                                            "notes": NOTES if number else CONTACT}} for number in range(236)]
for start in range(0, len(LOTS), 60):
    ANNA.submit(node, *LOTS[start:start + 60])
page = Explorer(Browser(), node)
page.sign_in(ANNA)


def set_locale(locale: str) -> None:
    page.call("Emulation.setUserAgentOverride", userAgent=page.run("navigator.userAgent"), acceptLanguage=locale)
    page.wait("the locale", f"navigator.language === '{locale}'")


def add_lot_under_lot() -> None:
    page.go("#records/lots/L001")
    cases = [("en-US", "5/6/2027", "2027-05-06"), ("en-US", "May 7, 2027", "2027-05-07"),
             ("en-US", "5.6.2027", "2027-06-05"), ("en-GB", "5/6/2027", "2027-06-05"),
             ("en-CA", "25/6/2027", "2027-06-25")]
    for number, (locale, typed, saved) in enumerate(cases):
        set_locale(locale)
        key = f"X{number}"
        page.click("Add lot")
        page.fill("ID", key)
        page.fill("Name", "Bread")
        if locale == "en-CA":  # It writes the year first, so it gives no order to the other two.
            page.fill("Best before", "5/6/2027")
            page.key("Enter", 13, "\r")
            page.see("Best before must be a date such as 31 Dec 2027.", ".error")
        page.fill("Best before", typed)
        page.key("Enter", 13, "\r")
        record = wait_for("the lot", lambda key=key: node.records("lots").get(key))
        assert (record.get("parent"), record["best_before"]) == ("L001", saved), record
        page.wait("the end of the dialog", "!document.querySelector('dialog')")


def check_history() -> None:
    ANNA.submit(node, {"action": "reject", "lot": "L002"}, {"action": "cancel", "lot": "L003"})
    for key, action in ("L002", "Reject"), ("L003", "Cancel"):
        page.go(f"#records/lots/{key}")
        page.expect(".history .action", [action, "Add lot"])
    page.check_accessibility("lots_history")


def check_paper(name: str, layout: str, rows: int) -> None:
    page.expect(".printout", [layout], "e.dataset.layout")
    pdf = base64.b64decode(page.call("Page.printToPDF", preferCSSPageSize=True)["data"])
    sizes = {tuple(map(float, size)) for size in re.findall(rb"/MediaBox \[0 0 ([\d.]+) ([\d.]+)\]", pdf)}
    assert [width > height for width, height in sizes] == [layout == "landscape"], sizes
    page.call("Emulation.setEmulatedMedia", media="print")
    page.size(1009 if layout == "landscape" else 680, 900)
    assert page.each("tbody tr", "e.checkVisibility()").count(True) == rows
    assert not page.run(FIND_CUT_CELLS), page.run(FIND_CUT_CELLS)
    if SCREENSHOTS:
        pathlib.Path(SCREENSHOTS, f"{name}.pdf").write_bytes(pdf)
        page.screenshot(f"{SCREENSHOTS}/{name}_print.png", whole=False)
    page.call("Emulation.setEmulatedMedia", media="")
    page.size(1280, 900)


def print_lists() -> None:
    page.go("#records/lots")
    page.fill("Search", "shelves")
    page.see("of 235", ".pages")
    page.expect("p.printed", ["This is only a part of the table. Its button “Print” prints all records."])
    page.check_accessibility("lots_table")
    page.run("window.printed = 0; print = () => ++printed; 0")  # No test can close the browser's dialog.
    page.click("Print")
    check_paper("lots", "portrait", 235)
    values = {f"measurement_{number}": "within limits" for number in range(20)}
    ANNA.submit(node, *[{"action": "create_sample", "record": {"id": key, "lot": "L001", **values}} for key in "AB"])
    page.go("#records/samples")
    page.see("1–2 of 2", ".pages")
    page.call("Input.dispatchKeyEvent", type="keyDown", key="p", modifiers=2)  # Ctrl+P
    check_paper("samples", "blocks", 2)
    page.click("Columns")
    for number in range(10, 20):
        page.click(f"Measurement {number}")
    page.click("Close")
    page.click("Print")
    check_paper("samples_fewer", "landscape", 2)
    assert page.run("printed") == 3


def export_csv() -> None:
    def read_contact(file: pathlib.Path) -> str:
        return next(csv.DictReader(file.read_text("utf-8-sig").splitlines()))["notes"]
    page.go("#records/lots")
    page.fill("Search", "flour")
    page.see("of 241", ".pages")  # The bread shows the name of its parent.
    assert read_contact(page.download("Export")) == "desk 12,' +1 555 0100"
    page.see("The file has apostrophes before =, +, - or @ in texts of notes.", "dialog")
    page.check_accessibility("lots_apostrophes")
    assert read_contact(page.download("Export exact CSV")) == CONTACT
    page.click("Close")


def export_references() -> None:
    """`Parent (ID, Name)` must not count as the column of another member."""
    ANNA.submit(node, {"action": "create_mixture", "record": {"id": "M1", "parts": ["L001", "X0"]}})
    assert node.cli("export", "mixtures", "--labels").splitlines() == [
        'ID,"Parts (ID, Name)",Parts,revision', 'M1,"L001 Flour; X0 Bread","[""L001"",""X0""]",1']
    assert node.cli("export", "lots", "--language", "de", "--where", "id=X0").splitlines() == [
        'ID,Name,"Stammlos (ID, Name)",Stammlos,Best before,Notes,State,revision',
        "X0,Bread,L001 Flour,L001,2027-05-06,,offen,1"]
    for collection, count in ("lots", 241), ("mixtures", 1):
        node.cli("export", collection, "--language", "de", "-o", FOLDER / "labelled.xlsx")
        report = node.cli("import", FOLDER / "labelled.xlsx", "--action", collection, "--dry-run")
        assert f"0 new, 0 corrected, {count} unchanged, 0 faulty" in report, report


def import_children_first() -> None:
    (FOLDER / "tree.csv").write_text("id,name,parent\nT3,Slice,T2\nT2,Loaf,T1\nT1,Dough,\n")
    page.go("#records/lots")
    page.click("Import")
    page.choose_file(FOLDER / "tree.csv")
    page.click("Check the rows")
    page.click("Save 3 rows")
    page.see("3 rows are saved.")
    assert node.records("lots")["T3"]["parent"] == "T2"


def show_default_day() -> None:
    """The contract's day is 14 hours ahead of UTC, and it may end during this test."""
    page.go("#records/deliveries")
    earliest = datetime.datetime.now(datetime.UTC) + datetime.timedelta(hours=14)
    page.click("Add delivery")
    page.see("If you leave it empty", "dialog")
    days = [f" {day.day} {day:%b}" for day in (earliest, earliest + datetime.timedelta(minutes=10))]
    assert any(day in page.run("document.querySelector('dialog').innerText") for day in days)
    page.click("Cancel")


def tell_wallets_apart() -> None:
    token = ANNA.registration_request(ANNA.name, node.network, organisation="mill", post="first_manager")
    ANNA.submit(node, {"action": "organisation.create", "id": "mill", "name": "Mill", "roles": [], "token": token})
    for wallet in INES, IVO:
        token = wallet.registration_request("Klara", node.network, organisation="mill", post="staff")
        ANNA.submit(node, {"action": "staff.add", "token": token, "roles": []})
    page.go("#organisations/mill")
    page.see(f"Klara ({INES.id[:10]}) Older wallet with this name. Admitted on", ".members")
    page.see(f"Klara ({IVO.id[:10]}) Newest wallet with this name. Admitted on", ".members")
    assert len(page.each(".admission")) == 2
    page.check_accessibility("lots_namesakes")
    page.click("Change", "Older wallet")
    page.click("Revoke")
    page.see(f"Klara ({INES.id[:10]})", "dialog h2")
    page.see("Older wallet with this name.", "dialog")
    page.check_accessibility("lots_revoke")


add_lot_under_lot()
check_history()
print_lists()
export_csv()
export_references()
import_children_first()
show_default_day()
tell_wallets_apart()
assert not [one for one in page.complaints() if '"source": "network"' not in one], page.complaints()
