"""A clerk pastes and copies ranges, restores records, attaches a folder, and prints and exports what she sees.
She uses only the keyboard, except to drop a folder."""
# Threat: script-in-record
import csv
import io

import openpyxl
from browser.attachments import write_file, write_pdf
from browser.devtools import Browser
from browser.keyboard import KeyboardPage
from browser.office import ANNA, IVO, SCREENSHOTS, create_office
from browser.transfer import (
    attach_matches,
    choose_folder,
    close_dialog,
    confirm_dialog,
    copy_range,
    drop_folder,
    paste_cleanly,
    paste_range,
    restore,
    save_preview,
)
from cases import run_tests
from harness import FOLDER, claims_of, wait_for
from laboratories import register_contract, sign_in

CONTRACT = """contract school version 1;

collection proofs owned, keep history, title "{course} {no}" {
    key no: number label "No.";
    course: string(1..60);
    kind: string("basic", "refresher") default "basic";
    day: date;
    fee?: decimal(3);
    note?: text(1..200);
    trainee?: private(owner) string(1..60);
    paper?: private(owner) file(1 MB, "application/pdf");
    state: string("open", "closed") initial "open";
    valid_until = day + 365 days;
    create, update, delete, erase by clerk;
}

action close(proof: ref proofs) by clerk {
    proofs[proof].state = "closed";
}
"""
ROLES = ["clerk", "reads_proofs"]

node = create_office("School", template="none", organisation="a=Alpha").start("--alone", "--api-rate", 0)
register_contract(node, CONTRACT)
anna = sign_in(node, ANNA)
anna.submit_and_follow({"action": "organisation.grant", "organisation": "a", "give": ROLES, "take": []})
anna.submit_and_follow({"action": "staff.set_roles", "wallet": ANNA.id, "give": ROLES, "take": []})
anna.submit_and_follow({"action": "organisation.create", "id": "b", "name": "Beta", "roles": ["clerk"], "token":
                        IVO.registration_request(IVO.name, node.network, organisation="b", post="first_manager")})
wait_for("a reader", lambda: "proofs" in node.get("/v1/status", signed_in=True).get("private", {}).get("reads", []))
page = KeyboardPage(Browser(), node)
page.sign_in(ANNA)


def add(*records: dict) -> list[str]:
    """Beta may read the private values.  Returns the keys."""
    before = set(node.records("proofs"))
    for start in range(0, len(records), 40):
        anna.submit_and_follow(*({"action": "create_proof", "record": {"day": "2027-03-04", **record},
                                  "@readers": ["b"]} for record in records[start:start + 40]))
    return sorted(set(node.records("proofs")) - before, key=lambda key: int(key[2:]))


def read(key: str, *names: str) -> list[object]:
    record = anna.record("proofs", key, private=True) or {}
    return [record.get(name) for name in names]


def expect(key: str, **values: object) -> None:
    wait_for(f"{key} to have {values}", lambda: read(key, *values) == list(values.values()))


def read_last_action(key: str) -> dict:
    transaction = node.get(f"/v1/history/proofs/{key}")["versions"][0]["transaction"]
    return claims_of(node.get(f"/v1/transactions/{transaction}")["token"])["actions"][0]


def open_list(search: str, query: str = "", label: str = "Search") -> None:
    page.go("#guide")
    page.go(f"#records/proofs?sort=key{query}")
    page.fill(label, search)
    page.wait("the list", "!!document.querySelector('.list[aria-busy=false]')")


def test_clean_paste_is_one_step_without_dialog() -> None:
    first, second = add({"course": "Crane A", "trainee": "Zoë"}, {"course": "Crane B", "trainee": "Tom"})
    open_list("crane")
    page.go_to(second, "Course")
    paste_cleanly(page, 'Crane "B"\trefresher\t25.01.2028\t1.234,50\t"two\nlines"\tTim',
                  "Crane C\t\t03.02.2028\t7,50\t\tEva")
    expect(second, course='Crane "B"', kind="refresher", day="2028-01-25", fee="1234.500", note="two\nlines",
           trainee="Tim", valid_until="2029-01-24")
    assert read_last_action(second)["@readers"] == ["b"]
    third, = set(node.records("proofs")) - {first, second}
    expect(third, course="Crane C", kind="basic", fee="7.500", trainee="Eva")
    page.press("Ctrl+z")
    expect(second, course="Crane B", fee=None, trainee="Tom")
    expect(third, course=None)

    page.go_to(first, "Note")
    page.press("Shift+ArrowDown")
    paste_cleanly(page, "Hall 2")
    for key in first, second:
        expect(key, note="Hall 2")


def test_doubtful_paste_is_shown_first() -> None:
    first, second = add({"course": "Forklift A"}, {"course": "Forklift B"})
    open_list("forklift")
    page.go_to(first, "Day")
    paste_range(page, "03/04/2028\t1.5", "05/06/2028\tfree")
    page.see("In which order is Day written?", "dialog")
    page.click("Day, month")
    page.see("1 row needs attention.", "dialog")
    page.check_accessibility("paste_preview")
    assert read(first, "revision") == [1]
    page.fill("Fee, row 3", "0")
    page.see("2 rows are ready.", "dialog")
    save_preview(page)
    expect(first, day="2028-04-03", fee="1.500")
    expect(second, day="2028-06-05", fee="0.000")

    page.go_to(first, "Kind")
    paste_range(page, "\t2028-04-04")
    page.see("An empty cell does not remove the value of Kind.", "dialog")
    close_dialog(page)
    page.go_to(first, "No.")
    paste_range(page, f"{second}\tForklift C")
    page.see("No. cannot change. Each row goes to the record that it names", "dialog")
    save_preview(page)
    expect(second, course="Forklift C")
    page.go_to(first, "Valid until")
    paste_range(page, "2030-01-01")
    page.see("Valid until is calculated", "dialog")
    close_dialog(page)
    paste_range(page, *["basic"] * 10_001)
    page.see("A range can have 10,000 rows", "dialog")
    close_dialog(page)
    assert read(first, "revision") == [2]


def test_copy_pastes_back_unchanged() -> None:
    values = {"course": "=Ladder(1)", "kind": "refresher", "day": "2027-05-06", "fee": "1.500",
              "note": '"<b>007</b>"\n+49 30', "trainee": "Zoë"}
    source, target = add(values, {"course": "Ladder"})
    open_list("ladder")
    page.go_to(source, "Course")
    page.press(*["Shift+ArrowRight"] * 5)
    clipboard = copy_range(page)
    assert clipboard["text/plain"] == '\'=Ladder(1)\trefresher\t2027-05-06\t1.500\t"""<b>007</b>""\n\'+49 30"\tZoë\n'
    assert "<b>" not in clipboard["text/html"] and 'sdval="1.5"' in clipboard["text/html"]
    page.go_to(target, "Course")
    paste_cleanly(page)
    expect(target, **values)


def test_restore_keeps_readers_and_erasures() -> None:
    key, = add({"course": "First aid", "trainee": "Zoë"})
    record = {"no": key, "course": "First aid II", "day": "2027-03-04", "trainee": "Tom"}
    anna.submit_and_follow({"action": "update_proof", "record": record, "revision": 1, "@readers": ["b"]})
    page.go(f"#records/proofs/{key}")
    page.click("Restore revision 1")
    page.see("Course First aid II First aid Trainee Tom Zoë", "dialog")
    page.check_accessibility("restore_revision")
    confirm_dialog(page)
    expect(key, course="First aid", trainee="Zoë", revision=3)
    assert [read_last_action(key)[name] for name in ("revision", "@readers")] == [2, ["b"]]
    page.see("Restores revision 1", ".history")
    page.check_accessibility("restore_record")

    anna.submit_and_follow({"action": "erase_proof", "no": key, "erased": ["trainee"]})
    page.see_no("Zoë", ".facts")
    assert "Trainee was erased." in restore(page, "Restore revision 2")
    expect(key, course="First aid II", trainee=None)


def test_deleted_record_is_found_and_restored() -> None:
    key, = add({"course": "Welding", "trainee": "Eva"})
    delete = {"action": "delete_proof", "no": key}
    anna.submit_and_follow({"action": "close", "proof": key})
    anna.submit_and_follow(delete)
    open_list("")
    page.click("Deleted records")
    page.fill("Search these records", "eva weld")
    page.see(f"Welding {key}", ".deleted")
    page.check_accessibility("deleted_records")
    page.click(f"Welding {key}")
    assert "State begins as in a new record. It was “closed”." in restore(page)
    expect(key, course="Welding", trainee="Eva", state="open")
    assert read_last_action(key)["@readers"] == ["b"]

    anna.submit_and_follow(delete)
    page.see("stay in the history until they are erased")
    page.click("Erase private values")
    confirm_dialog(page)
    page.see("It keeps no private ones.")
    assert "Eva" not in page.text(".facts") and "Erase" not in page.run("document.querySelector('.head').textContent")
    page.check_accessibility("deleted_erased")
    assert "Trainee was erased." in restore(page)
    expect(key, course="Welding", trainee=None)


def test_folder_is_attached_once() -> None:
    keys = add(*({"course": "Height", "trainee": name} for name in ("Jörg Müller", "Eva Lind", "Tom Berg", "Li Na")))
    (FOLDER / "papers/old").mkdir(parents=True)
    for name in "Joerg Mueller", "old/2027 eva_lind", "Nobody":
        write_pdf(f"papers/{name}.pdf", name)
    write_file("papers/Tom Berg.txt", b"text")
    write_file("papers/.DS_Store", b"x")
    open_list("height")
    page.go_to(keys[0], "Course")
    choose_folder(page, FOLDER / "papers")
    page.see(f"2 to attach 2 left out File Record 2027 eva_lind.pdf Height {keys[1]} · Eva Lind", "dialog")
    page.check_accessibility("folder_matches")
    assert "Tom Berg.txt does not fit." in attach_matches(page)
    assert read(keys[1], "paper")[0]["secret"]["name"] == "2027 eva_lind.pdf"
    assert read_last_action(keys[0])["@readers"] == ["b"]

    write_pdf("papers/Li Na.pdf")
    write_pdf("papers/Joerg Mueller.pdf", "Another one")
    drop_folder(page, FOLDER / "papers")
    page.see("1 to attach 1 would replace a file 2 left out 1 attached", "dialog")
    page.click("Also replace 1 file")
    assert "2 files were attached." in attach_matches(page)
    assert [read(key, "revision")[0] for key in keys] == [3, 2, 1, 2]


def test_print_and_export_have_groups_and_totals() -> None:
    keys = add(*({"course": "Gas", "day": day, "fee": fee} for day, fee in
                 [("2027-03-01", "1.250"), ("2027-04-01", "2.000"), ("2027-03-09", "0.500")]))
    open_list("gas", "&group=month:day&columns=no,day,fee")
    page.see("Sum 3.750")
    page.run("window.print = () => window.hasPrinted = true")
    page.click("Print")
    page.wait("the printout", "window.hasPrinted")
    page.call("Emulation.setEmulatedMedia", media="print")
    printed = page.text("main")
    if SCREENSHOTS:
        page.screenshot(f"{SCREENSHOTS}/printed_groups.png")
    page.call("Emulation.setEmulatedMedia", media="")
    assert (f"Search: gas No. Day Fee March 2027 · 2 records {keys[0]} 1 Mar 2027 1.250 {keys[2]} 9 Mar 2027 0.500 "
            f"Sum 1.750 April 2027 · 1 record {keys[1]} 1 Apr 2027 2.000 Sum 2.000 All groups Sum 3.750") in printed
    rows, totals = (list(sheet.values) for sheet in openpyxl.load_workbook(page.download("Export for Excel")))
    assert rows[0] == ("No.", "Day", "Fee", "revision") and [row[2] for row in rows[1:]] == [1.25, 0.5, 2], rows
    assert any(3.75 in row for row in totals), totals
    header, *_ = csv.reader(io.StringIO(page.download("Export").read_text("utf-8-sig")))
    assert header == ["no", "day", "fee", "revision"], header


def test_bulk_action_takes_all_matches() -> None:
    keys = add(*({"course": "Bulk", "trainee": f"Person {number}"} for number in range(120)))
    open_list("bulk")
    page.go_to(keys[0], "Course")
    page.press("Shift+ ")
    page.click("Select all 120")
    page.see("120", ".bulk [role=status]")
    page.click("Correct")
    page.see("Correct 120 records", "dialog")
    anna.submit_and_follow({"action": "close", "proof": keys[60]})
    page.fill("Column", "Trainee")
    page.fill("Trainee", "Crew")
    confirm_dialog(page)
    page.see(f"Done for 119 of 120 records. These were refused, and are still selected: Bulk {keys[60]}", "dialog")
    page.check_accessibility("bulk_refusals")
    close_dialog(page)
    expect(keys[-1], trainee="Crew")
    assert read_last_action(keys[-1])["@readers"] == ["b"]


def test_german_and_phone() -> None:
    key, = add({"course": "Kran"})
    page.go("#settings")
    page.click("Deutsch")
    open_list("kran", label="Suchen")
    page.go_to(key, "Fee")
    paste_range(page, "zwölf")
    page.see("Vor dem Einfügen prüfen", "dialog")
    page.check_accessibility("paste_german")
    close_dialog(page)
    page.go("#home")
    page.see("keine zweite Kopie", ".problems")
    assert not [one for one in page.complaints() if "Content" in one or "exception" in one], page.complaints()


run_tests()
