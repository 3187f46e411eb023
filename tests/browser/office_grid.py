"""A clerk works in the grid with the keyboard, while a colleague changes the same records."""
from typing import Any

from browser.cells import ACTIVE, NEW_ROW, GridPage, find_cell
from browser.devtools import Browser
from browser.office import ANNA, INES, IVO, create_office
from cases import run_tests
from harness import wait_for
from laboratories import ROLES, register_contract, sign_in, wait_for_reader

SOURCE = """contract office version 1;

collection people singular person, title "{name}" {
    key id: string(1..8);
    name: string(1..40);
    create by clerk;
    update by clerk with reason;
}

// Who has attended which training.
collection proofs {
    key no: number;
    person: ref people;
    kind: string("First aid", "Fire drill", "Forklift");
    day: date;
    valid_until = day + 365 days;
    fee: decimal(2);
    paid: bool default false;
    room?: string(1..12);
    check fee < 5000.00, "it is too expensive";
    create, delete by clerk;
    update by clerk if !exists(room) || room != "Archive", "an archived proof stays as it is";
}

collection instruments owned {
    key id: string(1..8);
    maker: string(1..40);
    customer: private(owner) string(1..40);
    create, update, delete, erase by clerk;
}

view "Open fees" = proofs where !paid group kind show fee, person;
"""
NAMES = ["Amara Rossi", "Jun Novák", "Tove Okoye", "Zoë Jensen", "Mateo Haddad", "Lena Fischer"]
KINDS = ["First aid", "Fire drill", "Forklift"]
PROOFS = 130
# The node gets the next transaction, but the page gets no answer until `isCut` is false.
CUT = """{
  const original = fetch;
  window.fetch = async (url, options) => {
    const response = window.isCut || await original(url, options);
    if (String(url).endsWith("/v1/tokens")) window.isCut ??= true;
    if (window.isCut) throw new TypeError("Failed to fetch");
    return response;
  };
}"""

node = create_office("Trainings", template="none").start("--alone", "--api-rate", 0)
anna = sign_in(node, ANNA)
page = GridPage(Browser(), node)


def start_register() -> None:
    register_contract(node, SOURCE)
    for key, manager in ("alpha", ANNA), ("beta", IVO):
        token = manager.registration_request(manager.name, node.network, organisation=key, post="first_manager")
        anna.submit_and_follow(
            {"action": "organisation.create", "id": key, "name": key.title(), "roles": ROLES, "token": token})
    token = INES.registration_request(INES.name, node.network, organisation="alpha", post="staff")
    ANNA.submit(node, {"action": "staff.set_roles", "wallet": ANNA.id, "give": ROLES, "take": []},
                {"action": "staff.add", "token": token, "roles": ["clerk"]})
    wait_for_reader(node)
    anna.submit_and_follow(
        *({"action": "create_person", "record": {"id": f"P{n}", "name": name}} for n, name in enumerate(NAMES)),
        *({"action": "create_instrument", "@readers": ["beta"],
           "record": {"id": key, "maker": "Acme", "customer": "Zoë"}} for key in ("I1", "I2")))
    proofs = [{"action": "create_proof", "record": {
        "person": f"P{n * 5 % 6}", "kind": KINDS[n % 3], "day": f"2026-{n % 12 + 1:02}-{n % 28 + 1:02}",
        "fee": f"{n}.10", "paid": n % 4 == 0, "room": "Archive" if n == 9 else f"Room {n % 7}"}}
        for n in range(1, PROOFS + 1)]
    for first in range(0, PROOFS, 10):
        anna.submit_and_follow(*proofs[first:first + 10])
    page.sign_in(ANNA)


def stored(key: str, collection: str = "proofs") -> dict[str, Any]:
    return node.records(collection).get(key, {})


def expect_stored(key: str, collection: str = "proofs", **members: object) -> None:
    page.wait_until(f"{key} to have {members}",
                    lambda: {name: stored(key, collection).get(name) for name in members} == members)
    page.wait_until_saved()


def change_as_colleague(key: str, **members: object) -> None:
    record = stored(key) | members
    revision = record.pop("revision")
    del record["valid_until"]
    INES.submit(node, {"action": "update_proof", "record": record, "revision": revision})


def open_list(address: str = "#records/proofs?sort=key") -> None:
    page.go("#guide")
    page.visit(address)
    page.enter_grid()
    page.press("Ctrl+Home")


def close_dialog(button: str) -> None:
    page.click(button)
    page.wait("the end of the dialog", "!document.querySelector('dialog')")


def test_keys_move_through_rows_that_load_meanwhile() -> None:
    open_list()
    page.press("ArrowDown", "End", "ArrowLeft", "Shift+Tab")
    assert page.position() == [1, 5]
    page.check_accessibility("grid")
    assert len(page.each("tr.record")) < 50 and page.each("[role=grid]", "e.ariaRowCount") == [str(PROOFS + 3)]
    assert len(page.each("[role=grid] :is([tabindex='0'], :is(a, button, input):not([tabindex], [popover] *))")) == 1
    page.press("Ctrl+End", "ArrowUp", "PageUp", "PageDown", "Home")
    page.expect(ACTIVE, ["130 "])
    page.see("–130 of 130", ".pages")
    page.press("ArrowUp", " ")
    page.see("129", "h1")
    page.run("history.back()")
    page.wait("the row", "document.activeElement.closest('tr')?.ariaRowIndex === '130'")
    page.see("–130 of 130", ".pages")
    page.press("End", "Tab")
    assert not page.run("document.activeElement.closest('[role=grid]')")


def test_mouse_selects_edits_and_widens() -> None:
    def drag(start: str, end: str, clicks: int = 1) -> None:
        page.wait("both cells", f"!!{start} && !!{end} && !document.querySelector('tr.loading')")
        points = [page.run(f"(({{x, y, width, height}}) => ({{x: x + width - 3, y: y + height / 2}}))"
                           f"({element}.getBoundingClientRect())") for element in (start, end)]
        for kind, point in zip(["mousePressed", "mouseMoved", "mouseReleased"], [*points, points[1]], strict=True):
            page.call("Input.dispatchMouseEvent", type=kind, button="left", buttons=1, clickCount=clicks, **point)
    open_list()
    drag(find_cell("2", "Fee"), find_cell("3", "Paid"))
    page.expect("[aria-selected=true]", ["2.10", "No", "3.10", "No"])
    drag(find_cell("4", "Room"), find_cell("4", "Room"), clicks=2)
    page.expect(".editor input", ["Room 4"], "e.value")
    page.press("Escape")
    width = f"{find_cell('2', 'Fee')}.offsetWidth"
    wanted = page.run(f"{width} + {find_cell('2', 'Paid')}.offsetWidth")
    drag("document.querySelector('thead [data-column=\"5\"]')", find_cell("2", "Paid"))
    page.wait("a wider column", f"Math.abs({width} - {wanted}) < 5")
    page.press("Shift+ArrowLeft")
    page.wait("a narrower column", f"Math.abs({width} + 32 - {wanted}) < 5")


def test_row_is_one_action_and_can_be_undone() -> None:
    open_list()
    page.go_to("1", "Person")
    page.enter("tove")
    page.check_accessibility("grid_picker")
    page.press("Tab", *"Fo", "Tab", *"3.2.2027", "Tab", *"12.5", "Tab", " ")
    assert stored("1")["revision"] == 1
    page.expect_cell("1", "Person", "Tove Okoye")
    page.press("ArrowDown")
    edited = {"person": "P2", "kind": "Forklift", "day": "2027-02-03", "fee": "12.50", "paid": True}
    expect_stored("1", revision=2, **edited)
    page.expect_cell("1", "Valid until", "3 Feb 2028")
    page.edit("1", {"Room": "Attic"})
    page.press("Ctrl+z", "Ctrl+z")
    expect_stored("1", revision=5, person="P5", fee="1.10", room="Room 1")
    page.press("Ctrl+y")
    expect_stored("1", revision=6, room="Room 1", **edited)
    change_as_colleague("1", room="Cellar")
    page.press("Ctrl+z")
    page.see("1 record was not changed.", "dialog")
    page.see("1 It was changed again afterwards.", "dialog")
    close_dialog("Skip these records")
    assert stored("1")["revision"] == 7


def test_refused_cell_keeps_its_text() -> None:
    open_list()
    page.edit("2", {"Fee": "dear"})
    page.see("Fee must be a number", ".bubble")
    page.expect(".editor input", ["dear"], "e.value")
    page.press("Escape", "Escape")
    page.edit("2", {"Fee": "9000"})
    page.see("1 row is not saved. It is too expensive.", ".pages")
    page.expect_cell("2", "Fee", "9,000.00")
    page.click("Show")
    page.see("It is too expensive.", ".bubble")
    page.check_accessibility("grid_refusal")
    page.press("Escape")
    page.expect_cell("2", "Fee", "2.10")
    assert stored("2")["revision"] == 1


def test_cells_say_why_they_are_read_only() -> None:
    open_list()
    for row, column, reason in [("2", "No", "running number"), ("2", "Valid until", "computed as Day + 365 days"),
                                ("9", "Fee", "An archived proof stays as it is.")]:
        page.go_to(row, column)
        page.see(reason, ".pages")
        page.type("7")
        page.see(reason, ".bubble")
        assert not page.each(".editor")


def test_change_of_a_colleague_is_never_overwritten_unseen() -> None:
    open_list()
    page.go_to("3", "Room")
    page.type("Mine")
    change_as_colleague("3", fee="77.00")
    page.expect_cell("3", "Fee", "77.00")
    page.press("Enter")
    expect_stored("3", fee="77.00", room="Mine")

    page.go_to("3", "Room")
    page.type("Ag")
    change_as_colleague("3", room="Hers", fee="78.00")
    page.expect_cell("3", "Fee", "78.00")
    page.press(*"ain", "Enter")
    page.see("Somebody has just changed Room to “Hers”.", ".pages")
    page.press("ArrowUp", "Ctrl+Enter")
    page.expect_cell("3", "Room", "Again")
    assert stored("3")["room"] == "Hers"
    page.press("Enter", "Enter")
    expect_stored("3", room="Again", revision=5)


def test_entry_outlasts_its_record() -> None:
    open_list("#records/proofs?sort=key&to.fee=8.50")
    page.go_to("4", "Room")
    page.type("Ya")
    change_as_colleague("4", fee="400.00")
    page.expect("tr.record:has(+ .new) th a", ["4"])
    page.press(*"rd", "Enter")
    expect_stored("4", room="Yard", fee="400.00")


def test_lost_answer_applies_an_edit_once() -> None:
    open_list()
    page.run(CUT)
    page.edit("5", {"Room": "Once"})
    wait_for("the edit", lambda: stored("5")["room"] == "Once")
    page.edit("5", {"Fee": "55"})
    page.see("Waiting", "tbody")
    page.run("isCut = false")
    expect_stored("5", room="Once", fee="55.00", revision=3)


def test_closed_tab_loses_no_saved_edit_and_repeats_none() -> None:
    tab = GridPage(page.browser, node)
    tab.sign_in(ANNA)
    tab.visit("#records/proofs?sort=key")
    tab.enter_grid()
    tab.edit("14", {"Room": "Saved"})
    tab.wait_until_saved()
    tab.run(CUT)
    tab.edit("15", {"Room": "Unanswered"})
    wait_for("the edit", lambda: stored("15")["room"] == "Unanswered")
    page.browser.call("Target.closeTarget", targetId=tab.target)
    page.front()
    open_list()
    page.edit("15", {"Fee": "15"})
    expect_stored("15", room="Unanswered", fee="15.00", revision=3)
    expect_stored("14", room="Saved", revision=2)
    page.edit("15", {"Fee": "15.10"})
    expect_stored("15", fee="15.10")


def test_last_row_adds_a_record() -> None:
    open_list()
    page.add_row({"Person": "lena", "Kind": "Fire", "Fee": "20"})
    page.see("Day", ".bubble")
    page.check_accessibility("grid_new_row")
    page.press(*"2027-05-04", "Enter")
    expect_stored("131", person="P5", kind="Fire drill", day="2027-05-04", paid=False)
    assert page.position() == [PROOFS + 1, 1]
    page.press("Ctrl+z")
    expect_stored("131", no=None)
    page.press("Ctrl+Shift+z")
    expect_stored("131", fee="20.00")
    page.go_to("131", "No")
    page.press("Shift+ ")
    page.click("Delete")
    page.see("Delete 131?", "dialog")
    close_dialog("Delete")
    expect_stored("131", no=None)
    page.go_to(NEW_ROW, "Fee")
    page.press("Ctrl+z")
    expect_stored("131", fee="20.00")
    page.press("Ctrl+z")
    expect_stored("131", no=None)


def test_range_is_filled_and_emptied_in_one_step() -> None:
    open_list()
    page.go_to("10", "Room")
    page.press("Shift+ArrowDown", "Shift+ArrowDown")
    page.expect("[aria-selected=true]", ["Room 3", "Room 4", "Room 5"])
    page.press("Ctrl+d")
    expect_stored("12", room="Room 3")
    page.expect_cell("12", "Room", "Room 3")
    page.press("Delete")
    expect_stored("12", room=None)
    page.press("Ctrl+z", "Ctrl+z")
    expect_stored("11", room="Room 4")
    assert [stored(key)["room"] for key in ("10", "12")] == ["Room 3", "Room 5"]


def test_required_reason_is_asked_for() -> None:
    open_list("#records/people")
    page.edit("P0", {"Name": "Amara Berg"})
    page.see("1 row is not saved.", ".held-rows")
    page.press("Ctrl+Enter")
    page.see("Reason for the change", "dialog")
    page.press(*"Married", "Enter")
    expect_stored("P0", "people", name="Amara Berg")
    assert next(anna.history("people", "P0"))["actions"][0]["reason"] == "Married"
    page.wait("the next row", "document.activeElement.closest('tr')?.ariaRowIndex === '3'")


def test_private_value_keeps_its_readers_and_stays_out_of_addresses() -> None:
    def read() -> tuple[str, list[list[str]]]:
        found = anna.list("instruments", private=True, key=["I1"])
        return found["records"][0]["value"]["customer"], list(found["readers"].values())
    open_list("#records/instruments")
    page.edit("I1", {"Customer": "Yan"})
    expect_stored("I1", "instruments", revision=2)
    assert read() == ("Yan", [["alpha", "beta"]])
    page.press("Ctrl+z")
    expect_stored("I1", "instruments", revision=3)
    assert read() == ("Zoë", [["alpha", "beta"]])

    page.edit("I2", {"Customer": "Eva"})
    expect_stored("I2", "instruments", revision=2)
    anna.submit_and_follow({"action": "erase_instrument", "id": "I2", "erased": ["customer"]})
    page.press("Ctrl+z")
    page.see("1 record was not changed.", "dialog")
    close_dialog("Close")

    for column, value in ("Customer", "Zoë"), ("Maker", "Acme"):
        page.click("Filter")
        page.fill("Column", column)
        page.click(value)
        close_dialog("Apply")
    page.fill("Search", "zoe")
    page.expect("tbody th a", ["I1"])
    assert page.run("location.hash") == "#records/instruments?sort=key&in.maker=%5B%22Acme%22%5D"
    page.click("Save as view")
    page.fill("Name", "Mine")
    page.see("leaves out the search", "dialog")
    close_dialog("Save")
    page.see("Mine", "h1")
    page.expect("tbody th a", ["I1"])
    kept = page.run("[location.hash, ...Object.values(localStorage)].join()")
    assert not any(text in kept for text in ("customer", "Zo%", "Zoë", "zoe")), kept


def test_groups_and_totals_are_in_the_address() -> None:
    open_list("#records/proofs?sort=key&from.fee=100.00&to.fee=112.50&columns=fee,day,person,missing")
    page.see("No Fee Day Person", "thead")
    page.see("Sum 1,379.30", "tfoot")
    page.click("Group by")
    page.click("Day (month)")
    page.see("May 2026 2 Sum 212.20 100 100.10 17 May 2026", "tbody")
    page.click("Sum")
    page.click("Mean")
    page.see("Mean 106.10", "tfoot")
    page.check_accessibility("grid_groups")
    page.go_to("108", "Fee")
    page.press("ArrowUp", "Enter")
    page.see("January 2026 1 Mean 108.10 February", "tbody")
    address = page.run("location.hash")
    guest = GridPage(page.browser, node, address)
    guest.see("May 2026 2 Mean 106.10 100 100.10", "tbody")
    guest.go_to("100", "Fee")
    guest.see("Sign in to change records.", ".pages")
    guest.visit("#records/proofs?sort=nothing&group=month:fee&in.kind=[&total.fee=toString")
    guest.see(f"of {len(node.records('proofs'))}", ".pages")
    open_list("#views/proofs/Open%20fees")
    page.see("No Fee Person", "thead")
    page.see("First aid", "tr.group")


def test_action_takes_all_that_match() -> None:
    open_list("#records/proofs?sort=-fee&from.fee=60.00&to.fee=130.10")
    matches = {key for key, record in node.records("proofs").items() if 60 <= float(record["fee"]) <= 130.1}
    page.click("Select 130")
    page.click(f"Select all {len(matches)} that match")
    page.see(f"{len(matches)} selected", ".bulk")
    page.check_accessibility("grid_selected")
    assert "Delete" not in page.text(".bulk")
    page.click("Correct")
    page.fill("Column", "Room")
    page.fill("Room", "Annex")
    close_dialog("Save")
    assert {key for key, record in node.records("proofs").items() if record.get("room") == "Annex"} == matches


def test_phone_opens_the_record() -> None:
    open_list()
    page.size(390, 844)
    page.wait("the rows", "document.querySelector('.cells').offsetHeight > 2 / 3 * innerHeight")
    assert page.run("document.documentElement.scrollWidth") <= 390 and not page.each("tr.new")
    page.each("tr.record:first-child > [data-column='2']", "e.click()")
    page.see("Correct", ".head")
    page.size(1280, 900)


def test_page_has_not_complained() -> None:
    assert not [one for one in page.complaints() if '"source": "network"' not in one], page.complaints()


start_register()
run_tests()
