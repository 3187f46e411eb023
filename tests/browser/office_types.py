"""The forms and the import with running numbers, a formula, times, parties, and readers that follow from one."""
from browser.devtools import Browser
from browser.importer import ImportPage
from browser.office import ANNA, WEN
from deliveries import find_readers, start_yard
from harness import wait_for

node, anna = start_yard()
page = ImportPage(Browser(), node, ANNA)
page.call("Emulation.setTimezoneOverride", timezoneId="Europe/Berlin")


def save_revision(revision: int) -> None:
    page.click("Save")
    wait_for("the correction", lambda: anna.record("deliveries", "forest-1")["revision"] == revision)


def add_in_form() -> None:
    page.go("#functions/create_delivery")
    page.see("gets its running number when you save.")
    page.see("It is calculated when you save: Day + 30 days")
    for label, text in [("Day", "1.3.2027"), ("Arrived", "28.3.2027 2:30"), ("Buyer", "Sawmill"),
                        ("Driver", WEN.name), ("Price", "12.5")]:
        page.fill(label, text)
    page.see("Only Forst Müller and Sawmill can read")
    page.click("Sign and send")
    page.see("Arrived is a time that does not exist")  # The clocks skip this hour.
    page.fill("Arrived", "28.3.2027 3:30")
    page.check_accessibility("types_form")
    page.click("Sign and send")
    page.see("Add delivery: forest-1", "form .note")
    record = anna.record("deliveries", "forest-1")
    assert (record["arrived"], record["buyer"], record["driver"]) == ("2027-03-28T01:30:00Z", "mill", WEN.id)
    assert find_readers(anna, "forest-1") == ["forest", "mill"]


def change_buyer() -> None:
    page.go("#records/deliveries/forest-1")
    page.see("03:30")
    page.click("Correct")
    page.wait("the result of the formula", "[...document.querySelectorAll('dialog input[readonly]')]"
                                           ".some(({value}) => value.includes('31'))")
    page.wait("the local time", "[...document.querySelectorAll('dialog input')]"
                                ".some(({value}) => value === '2027-03-28 03:30')")
    page.fill("Buyer", "Trader")
    page.see("Sawmill can still read the private values as they were", "dialog")
    page.check_accessibility("types_correction")
    save_revision(2)
    assert find_readers(anna, "forest-1") == ["forest", "trade"]
    assert anna.record("deliveries", "forest-1", private=True)["price"] == "12.50"


def import_twins() -> None:
    lines = "Day;Arrived;Buyer;Price;Payable by", *["2027-07-01;25.07.2027 14:30;Sawmill;5;2027-08-01"] * 2
    page.check("create_delivery", *lines)
    page.see("The row has no running number")
    page.click("Add the rows without a running number as new records")
    page.see("Payable by is calculated, so this cell is ignored. The result is 2027-07-31.")
    page.check_accessibility("types_import")
    page.save(2)
    assert anna.record("deliveries", "forest-3")["arrived"] == "2027-07-25T12:30:00Z"
    assert find_readers(anna, "forest-3") == ["forest", "mill"]
    page.check("create_delivery", *lines, lines[-1])
    page.click("Add the rows without a running number as new records")
    page.save(1)
    assert len(node.records("deliveries")) == 4


add_in_form()
change_buyer()
import_twins()
assert not page.complaints()
