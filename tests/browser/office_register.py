"""A clerk works with a declared register that the application does not know: its menu, tables, filters, forms and
records, in English and in German, and across a change of its members."""
# Threat: script-in-record
import json

from browser.devtools import Browser
from browser.explorer import IS_LOADED, Explorer
from browser.office import ANNA, INES, IVO, create_office
from harness import FOLDER, TESTS, fetch, wait_for
from laboratories import ROLES, register_contract, sign_in, wait_for_reader

SOURCE = (TESTS / "browser/workshop.jot").read_text()
IMAGE = "<img src=x>"
# Holds the next transaction back until `release()`, so that a colleague can be faster.
HOLD = """{
  const original = fetch;
  window.fetch = async (url, options) => {
    if (String(url).endsWith("/v1/tokens")) {
      window.fetch = original;
      await new Promise((resolve) => window.release = resolve);
    }
    return original(url, options);
  };
}"""
ANSWER_REGISTERS = """(body) => {
  const original = fetch;
  window.fetch = async (url, options) => (String(url).includes("/v1/registers?") && (window.wasAsked = true))
    ? new Response(body, {headers: {"Content-Type": "application/json"}}) : original(url, options);
}"""

node = create_office("Workshops", template="none").start("--alone", "--api-rate", 0)
anna = sign_in(node, ANNA)
page = Explorer(Browser(), node)


def instrument(key: str, maker: str, serial: str, **others: str) -> dict:
    return {"action": "create_instrument",
            "record": {"id": key, "maker": maker, "serial": serial, "customer": f"Customer of {key}", **others}}


def calibration(key: str, of: str, valid_until: str, fee: str, **others: str) -> dict:
    return {"action": "create_calibration", "record": {
        "id": key, "instrument": of, "day": "2020-01-10", "valid_until": valid_until, "fee": fee,
        "readings": [{"nominal": "10.000", "measured": "9.998"}], **others}}


def stored(collection: str, key: str) -> dict:
    return node.records(collection).get(key, {})


def fill_all(fields: dict) -> None:
    for label, text in fields.items():
        page.fill(label, text)


def confirm(button: str) -> None:
    page.click(button)
    page.wait("the end of the dialog", "!document.querySelector('dialog')")


def expect_rows(*keys: str) -> None:
    page.expect("tbody th a", list(keys))


def check_network_without_register() -> None:
    page.see("An admin can make one from a spreadsheet: Anna Lindqvist.")
    page.sign_in(ANNA)
    page.see("There is no register yet")
    page.expect("main a.main", ["#design"], "e.hash")
    page.check_accessibility("no_register")


def start_register() -> None:
    register_contract(node, SOURCE)
    for key, name, manager in ("alpha", "Alpha Labs", ANNA), ("beta", "Beta Metrology", IVO):
        token = manager.registration_request(manager.name, node.network, organisation=key, post="first_manager")
        anna.submit_and_follow(
            {"action": "organisation.create", "id": key, "name": name, "roles": sorted(ROLES), "token": token})
    token = INES.registration_request(INES.name, node.network, organisation="alpha", post="staff")
    ANNA.submit(node, {"action": "staff.set_roles", "wallet": ANNA.id, "give": ROLES, "take": []},
                {"action": "staff.add", "token": token, "roles": ["clerk"]})
    IVO.submit(node, {"action": "staff.set_roles", "wallet": IVO.id, "give": ["clerk"], "take": []})
    wait_for_reader(node)
    IVO.submit(node, instrument("B1", IMAGE, "1"))
    ANNA.submit(node, instrument("A1", "Acme", "7", phone="123"), instrument("A2", "Borealis", "8"),
                calibration("C1", "A1", "2021-01-25", "1234.50", remarks="Long remark. " * 20),
                calibration("C2", "A2", "2090-03-01", "99.00"), calibration("C3", "B1", "2022-06-30", "100.00"),
                {"action": "issue", "calibration": "C1"})


def check_menu_and_guide() -> None:
    page.see("Records Calibrations Due <b>soon</b> Courses Instruments Work", ".side")
    page.see("Calibrations 3 Due <b>soon</b> 1", ".tables")
    page.see("Anna Lindqvist Alpha Labs added to", ".feed")
    page.check_accessibility("register_home")
    page.visit("#guide")
    page.see("Find the right records")
    assert "student" not in page.text().lower()
    page.visit("#functions")
    page.see("Add instrument")
    assert "index" not in page.text()
    for address in "#certificates", "#issue/S1", "#records/workshop_index":
        page.visit(address)
        page.see("This page does not exist")


def check_table() -> None:
    page.click("Calibrations")
    page.see("ID Instrument Day Valid until Fee Readings Remarks State Owner", "thead")
    page.see("C1 Acme 7 10 Jan 2020 25 Jan 2021 1,234.50 1 entry Long remark.", "tbody")
    page.see(f"C3 {IMAGE} 1", "tbody")
    assert set(page.each("tr.record .number", "getComputedStyle(e).textAlign")) == {"right"}
    assert set(page.each(".cell", "e.offsetHeight < 2 * parseFloat(getComputedStyle(e).fontSize)")) == {True}
    page.check_accessibility("register_table")
    page.click("Fee")
    expect_rows("C2", "C3", "C1")
    page.click("Columns")
    page.click("Remarks")
    page.check_accessibility("register_columns")
    confirm("Close")
    page.reload()
    page.sign_in(ANNA)
    page.go("#records/calibrations")
    page.see("Fee Readings State", "thead")
    page.size(360, 800)
    assert page.run("document.documentElement.scrollWidth") <= 360
    page.size(1280, 900)


def add_filter(column: str, fields: dict, *ticks: str) -> None:
    page.click("Filter")
    fill_all({"Column": column, **fields})
    for label in ticks:
        page.click(label)
    confirm("Apply")


def check_filters() -> None:
    page.click("Filter")
    fill_all({"Column": "Valid until", "To": "30/2/2022"})
    page.click("Apply")
    page.see("Valid until is a day that does not exist", ".error")
    page.check_accessibility("register_filter")
    page.fill("To", "30 june 2022")
    confirm("Apply")
    expect_rows("C1", "C3")
    add_filter("Fee", {"From": "100.01"})
    expect_rows("C1")
    page.see("Valid until ≤ 30 Jun 2022 Fee ≥ 100.01", ".chips")
    page.check_accessibility("register_filtered")
    shown = "id,instrument,day,valid_until,fee,readings,state"
    for button, name, options in [
            ("Export", "expected.csv", [f"{shown},revision,owner"]),
            ("Export for Excel", "expected.xlsx", [f"{shown},owner", "--labels", "--totals", "fee"])]:
        expected = FOLDER / name
        node.cli("export", "calibrations", "--where", "id=C1", "-o", expected, "--columns", *options)
        exported = page.download(button).read_bytes()
        assert exported == expected.read_bytes(), (exported[:300], expected.read_bytes()[:300])
    add_filter("State", {}, "draft", "withdrawn")
    page.click("Clear the search and the filters")
    add_filter("Remarks", {"Condition": "is empty"})
    expect_rows("C2", "C3")
    add_filter("Instrument", {"Record": "bore"}, "Borealis 8")
    expect_rows("C2")
    page.see("Instrument is Borealis 8", ".chips")
    page.click("Remove the filter of Instrument")
    page.click("Remove the filter of Remarks")
    expect_rows("C1", "C2", "C3")
    page.click("Due <b>soon</b>")
    expect_rows("C1")
    page.see("State is issued Valid until ≤ today + 30 days", ".chips")
    page.go("#records/instruments")
    add_filter("Maker", {}, "Acme", "Borealis")
    expect_rows("A1", "A2")


def check_search_in_titles() -> None:
    page.go("#records/calibrations")
    page.fill("Search", "bore")
    expect_rows("C2")
    page.check_accessibility("register_search")
    page.fill("Search", "nowhere")
    page.see("Nothing found")
    page.click("Clear the search")
    expect_rows("C1", "C2", "C3")
    page.go("#records/instruments")


def check_form() -> None:
    page.click("Add instrument")
    page.expect("dialog .field label", ["ID", "Maker", "Serial no.", "Location", "Phone", "Customer"])
    page.expect("dialog .field input", ["", "", "", "unknown", "", ""], "e.value")
    page.see("As on the type plate.", "dialog")
    fill_all({"ID": "A1", "Maker": "Acme", "Serial no.": "7", "Customer": "Example Ltd"})
    page.click("Save")
    page.see("ID is already used by another record.", ".field .error")
    page.fill("ID", "A3")
    page.click("Save")
    page.see("Serial no. is already used by another record.", ".field .error")
    page.check_accessibility("register_refusal")
    page.key("Escape", 27)
    page.see("Press Escape again to discard them.", "dialog")
    page.fill("Serial no.", "9")
    confirm("Save")
    expect_rows("A1", "A2", "A3")


def check_record_and_what_refers_to_it() -> None:
    page.click("A1")
    page.see("Acme 7", "h1")
    page.see("Calibrations 1 Add calibration")
    page.click("Add course")
    page.expect("dialog [role=combobox]", ["Acme 7"], "e.value")
    page.see("1 to 2999", "dialog")
    fill_all({"Day": "2027-05-04", "Seats": 12})
    confirm("Save")
    page.see("4 May 2027 12", "tbody")
    page.check_accessibility("register_record")
    page.click("Add course")
    fill_all({"Day": "2027-05-04", "Seats": 3})
    page.click("Save")
    page.see("Another record already has the same Instrument and Day.", ".field .error")
    page.key("Escape", 27)
    page.see("Press Escape again", "dialog")
    page.key("Escape", 27)
    page.wait("the end of the dialog", "!document.querySelector('dialog')")
    page.go("#records/courses")
    page.expect("tbody .tick input", ["Select Acme 7 · 4 May 2027"], "e.ariaLabel")
    page.go("#functions/enlarge")
    page.fill("Course", "acme")  # Only the title of its instrument has this word.
    page.see("Acme 7 · 4 May 2027", "[role=option]")
    page.go("#records/instruments/A1")
    page.click("Delete")
    page.see("Delete: Acme 7", "dialog h2")
    page.see("Instrument A1 cannot be deleted while a record in", "dialog")
    page.check_accessibility("register_delete")
    confirm("Close")
    page.click("4 May 2027")
    page.see("Acme 7 · 4 May 2027", "h1")
    page.click("Delete")
    confirm("Delete")
    page.see("There are no records yet")


def check_actions_that_apply() -> None:
    page.go("#records/calibrations/C1")
    page.click("Actions that are not possible now")
    page.see("Correct Only a draft can be changed. Issue It is not a draft.")
    page.see("Nominal Measured 10.000 9.998", ".facts table")
    page.expect(".head :is(a.button, button)", ["More", "As of…", "All data", "Documents"], "e.textContent")
    page.check_accessibility("register_calibration")
    page.go("#records/instruments/A2")
    page.expect(".head :is(a.button, button)",
                ["Correct", "More", "As of…", "All data", "Documents", "Erase private values", "Delete"],
                "e.textContent")
    page.go("#records/instruments/B1")
    page.see("This record belongs to Beta Metrology.")
    page.wait("the actions", IS_LOADED)
    page.expect(".head :is(a.button, button)", ["More", "As of…", "All data", "Documents"], "e.textContent")


def check_conflict() -> None:
    page.go("#records/instruments/A1")
    page.click("Correct")
    page.fill("Maker", "Acme Works")
    page.run(HOLD)
    page.click("Save")
    page.wait("the signature", "!!window.release")
    INES.submit(node, {"action": "update_instrument", "revision": 1, "record": {
        "id": "A1", "maker": "Acme Inc", "serial": "7", "location": "Hall 2", "phone": "123"}})
    page.run("release()")
    page.see("Ines Duarte changed this too")
    page.click("Acme Works you")
    confirm("Save")
    page.see("Maker Acme Works As on the type plate. Serial no. 7 Location Hall 2 Phone 123 Customer Customer of A1",
             ".facts")
    assert stored("instruments", "A1")["revision"] == 3


def check_own_other_tab() -> None:
    page.go("#records/instruments/A1")
    page.click("Correct")
    page.fill("Location", "Hall 3")
    record = {"id": "A1", "maker": "Acme Works", "serial": "7"}
    ANNA.submit(node, {"action": "update_instrument", "revision": 3, "record": record | {"location": "Hall 4"}})
    page.click("Save")
    page.see("Anna Lindqvist changed this too")
    page.click("Cancel")
    ANNA.submit(node, {"action": "update_instrument", "revision": 4, "record": record | {"location": "Hall 2"}})


def check_several_rows() -> None:
    page.go("#records/calibrations")
    expect_rows("C1", "C2", "C3")
    for key in "C2", "C3":
        page.click(f"Select {key}")
    page.check_accessibility("register_selected")
    page.size(360, 800)
    assert page.run("document.querySelector('.bulk').offsetHeight") < 80
    assert page.run("document.documentElement.scrollWidth") <= 360
    page.size(1280, 900)
    page.click("Correct")
    page.fill("Column", "Fee")
    page.fill("Fee", "5")
    confirm("Save")
    page.expect("tr.record .number", ["1,234.50", "5.00", "5.00"])
    for key in "C1", "C2":
        page.click(f"Select {key}")
    page.click("Issue")
    page.see("Issue: 2 records", "dialog h2")
    page.click("Issue")
    page.see("Done for 1 of 2 records. These were refused, and are still selected: C1 It is not a draft.")
    confirm("Close")
    page.expect(".choice", ["issued", "issued", "draft"])
    ANNA.submit(node, calibration("C9", "A1", "2090-03-01", "1.00"))
    page.click("Select C9")
    page.click("Delete")
    page.see("Delete 2 records?", "dialog h2")
    page.click("Delete")
    page.see("1 of 2 records was deleted. These were refused, and are still selected: C1")
    confirm("Close")
    expect_rows("C1", "C2", "C3")


def check_changed_register() -> None:
    changed = SOURCE.replace("version 1", "version 2").replace("{maker}", "{manufacturer}")
    changed = changed.replace("maker: string(1..60);", "manufacturer: string(1..60) was maker;")
    register_contract(node, changed.replace("phone?: string(1..20);", "removed phone; shelf: int(1..9) default 1;"))
    page.go("#records/instruments/A1")
    page.see("Manufacturer Acme Works As on the type plate. Serial no. 7 Location Hall 2 Shelf 1 Customer", ".facts")
    page.click("Correct")
    page.fill("Location", "Hall 3")
    confirm("Save")
    page.expect(".history li:first-child p:first-child",
                ["Anna Lindqvist Alpha Labs changed location from Hall 2 to Hall 3"])
    page.see("changed manufacturer (then “maker”) from Acme Inc to Acme Works", ".history")
    page.check_accessibility("register_history")


def damage(value: object, depth: int) -> object:
    """Replaces everything at this depth with a value of another type."""
    if depth == 0:
        return [None, 7] if isinstance(value, dict | str) else {"__proto__": IMAGE}
    if isinstance(value, dict):
        return {name: damage(part, depth - 1) for name, part in value.items()}
    return [damage(item, depth - 1) for item in value] if isinstance(value, list) else value


def check_damaged_descriptions() -> None:
    """No rule checks a description, so an admin can register any JSON as one."""
    for depth in range(4):
        contract, = node.get("/v1/contracts")["contracts"]
        contract["description"] = damage(contract["description"], depth)
        for collection in contract["collections"].values():
            for name in collection.keys() - {"singular", "owned", "hidden"}:
                collection[name] = damage(collection[name], depth)
        request = json.dumps({"contract": contract, "language": "de"}).encode()
        status, parsed = fetch(f"{node.api}/v1/registers", request,
                               {"Authorization": f"Bearer {node.api_key()}", "Content-Type": "application/json"})
        assert status == 200, parsed
        body = json.dumps(json.dumps({"registers": [json.loads(parsed)]}))
        script = page.call("Page.addScriptToEvaluateOnNewDocument", source=f"({ANSWER_REGISTERS})({body})")
        page.reload()
        for address, text in ("#records/calibrations", "1–4 von 4"), ("#records/instruments/A1", "Hall 3"):
            page.visit(address)
            page.see(text, "main")
        assert page.run("window.wasAsked")
        page.call("Page.removeScriptToEvaluateOnNewDocument", **script)


def check_german() -> None:
    page.go("#settings")
    page.click("Deutsch")
    page.click("Kalibrierungen")
    page.see("Bald fällig", ".side")
    page.see("C1 Acme Works 7 10.01.2020 25.01.2021 1.234,50 1 Eintrag Ausgestellt", "tbody")
    page.check_accessibility("register_table_de")
    page.click("Kalibrierung anlegen")
    fill_all({"ID": "C4", "Gültig bis": "1.2.2091", "Gebühr": "1.500", "Soll": "-0,5", "Ist": "-0", "Messgerät": "X",
              "Bemerkungen": "eins\nzwei"})
    page.click("Speichern")
    page.see("Gebühr muss eine Zahl wie 12,50 mit höchstens 2 Nachkommastellen sein.", ".error")
    page.fill("Gebühr", "1.500,5")
    page.click("Speichern")
    page.see("Messgerät: Wählen Sie einen Eintrag aus der Liste.", ".error")
    page.fill("Messgerät", "acme")
    page.see("Acme Works 7 A1 Acme 9 A3", "[role=option]")
    page.check_accessibility("register_form_de")
    page.click("Acme 9")
    page.fill("Datum", "2092-01-01")
    page.click("Speichern")
    page.see("It must end after it begins.", ".field .error")
    assert page.run("document.activeElement.labels[0].innerText") == "Gültig bis"
    page.fill("Datum", "")
    confirm("Speichern")
    record = wait_for("the record", lambda: stored("calibrations", "C4"))
    assert [record[name] for name in ("instrument", "valid_until", "fee", "readings", "remarks")] == [
        "A3", "2091-02-01", "1500.50", [{"nominal": "-0.500", "measured": "0.000"}], "eins\nzwei"], record


check_network_without_register()
start_register()
check_menu_and_guide()
check_table()
check_filters()
check_search_in_titles()
check_form()
check_record_and_what_refers_to_it()
check_actions_that_apply()
check_conflict()
check_own_other_tab()
check_several_rows()
check_changed_register()
check_german()
check_damaged_descriptions()
assert not page.each("img")
assert not [one for one in page.complaints() if '"source": "network"' not in one], page.complaints()
