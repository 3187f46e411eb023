"""Clerks give reasons, a reviewer signs, an officer erases, and an admin asks for all this in a new register."""
import zipfile

from browser.importer import ImportPage
from browser.office import ANNA, INES, IVO, PASSPHRASE, SCREENSHOTS, Page
from browser.passkeys import add_authenticator, make_certificate, start_trusting_browser, with_host_name
from browser.terminal import Login
from harness import FOLDER, wait_for
from laboratories import register_contract, sign_in
from samples import find_last_reason, read_signed_actions, sample, start_samples

# Lets the node say that no sign-off holds, as if a contract had forged them.
HIDE_SIGNER = """{
  const original = fetch;
  window.fetch = async (url, options) => {
    const response = await original(url, options);
    if (!String(url).includes("sign_offs=true")) return response;
    const body = await response.json();
    for (const row of body.records) row.sign_offs = {};
    return Response.json(body);
  };
}"""

PERMITS = """contract permits version 1;
collection holders keep history {
    key id: string(1..9); name: private(owner) string(1..60); sponsor?: ref holders; photo?: private(owner) file;
    sign seen "Seen" by clerk;
    create, erase by clerk;
}
collection permits keep history {
    key id: string(1..9); holder: ref holders; plate: private(owner) string(1..60);
    create, erase by clerk;
    update by clerk with reason;
}
collection fees keep history {
    key id: string(1..9); permit: ref permits; payer?: ref holders; account: private(owner) string(1..60);
    create, delete, erase by clerk;
}
certificate "Parking permit" for permits { show plate; issue by clerk; }
""".replace(" keep history", " owned, keep history")

node = start_samples(*make_certificate())
IVO.submit(node, *(sample(f"S{number}") for number in range(1, 7)))
browser = start_trusting_browser()
clerk, officer, reviewer = ImportPage(browser, node, IVO), Page(browser, node), Page(browser, with_host_name(node))
officer.sign_in(ANNA)
reviewer.sign_in(INES)


def confirm(page: Page, button: str) -> None:
    page.click(button)
    page.wait("the end of the dialog", "!document.querySelector('dialog')")


def expect_reason(reason: str, *keys: str) -> None:
    wait_for(reason, lambda: all(find_last_reason(node, key) == reason for key in keys))


def correct_with_reasons() -> None:
    clerk.go("#records/samples/S1")
    clerk.click("Correct")
    clerk.fill("Name", "Plasma")
    clerk.see("Reason for the change required", ".reason")
    clerk.see_no("not private", ".reason")
    clerk.click("Save")
    clerk.see("Reason for the change is missing.", ".reason .error")
    clerk.check_accessibility("reason_missing")
    assert node.records("samples")["S1"]["revision"] == 1
    clerk.fill("Reason for the change", "Wrong label")
    confirm(clerk, "Save")
    expect_reason("Wrong label", "S1")
    assert "Wrong label" not in read_signed_actions(node, "S1")

    clerk.go("#records/samples")
    for key in "S2", "S3":
        clerk.click(f"Select {key}")
    clerk.click("Correct")
    clerk.fill("Name", "Urine")
    clerk.fill("Reason for the change", "Whole rack")
    confirm(clerk, "Save")
    expect_reason("Whole rack", "S2", "S3")

    clerk.check("create_sample", "id;name;donor", "S2;Saliva;Zoë", "S3;Saliva;Tom", "S7;Serum;Eva")
    clerk.click("Save 3 rows")
    clerk.see("Reason for the change is missing.", ".reason .error")
    clerk.fill("Reason for the change", "List of the ward")
    clerk.check_accessibility("reason_import")
    clerk.save(3)
    expect_reason("List of the ward", "S2", "S3")
    assert "ward" not in read_signed_actions(node, "S2")


def sign() -> None:
    reviewer.go("#records/samples/S1")
    reviewer.see("Checked Not signed", ".signs")
    reviewer.click("Sign: Checked")
    reviewer.see("ID S1 Name Plasma Purpose empty Checked by empty Donor Donor of S1", "dialog")
    reviewer.fill("Passphrase", "not the passphrase")
    reviewer.check_accessibility("sign_form")
    reviewer.click("Sign")
    reviewer.see("This is not the passphrase of your wallet.")
    assert "checked" not in node.records("samples")["S1"]
    reviewer.fill("Passphrase", PASSPHRASE)
    confirm(reviewer, "Sign")
    reviewer.see("Checked Signed by Ines Duarte Alpha Labs", ".signs")
    reviewer.see("GMT", ".signs")
    reviewer.see("signed it as “Checked”", ".history")
    reviewer.check_accessibility("sign_record")
    reviewer.call("Emulation.setEmulatedMedia", media="print")
    assert "Signed by Ines Duarte" in reviewer.text(".signs") and "Withdraw" not in reviewer.text(".signs")
    if SCREENSHOTS:
        reviewer.screenshot(f"{SCREENSHOTS}/sign_print.png")
    reviewer.call("Emulation.setEmulatedMedia", media="")

    clerk.go("#records/samples/S1")
    clerk.see("This record is locked by its sign-off “Checked”.")
    clerk.click("Actions that are not possible now")
    clerk.see("Correct A sign-off locks this record. A signer must withdraw it first. Delete A sign-off locks")
    clerk.go("#records/samples")
    clerk.see("Ines Duarte, ", "tbody .signed")
    clerk.check_accessibility("sign_table")


def sign_only_what_is_shown() -> None:
    reviewer.go("#records/samples/S4")
    reviewer.click("Sign: Checked")
    reviewer.fill("Passphrase", PASSPHRASE)
    ANNA.submit(node, {"action": "update_sample", "record": {"id": "S4", "name": "Blood"}, "revision": 1,
                       "reason": "Typo"})
    reviewer.see("Name Blood", "main .facts")
    reviewer.click("Sign")
    reviewer.see("Somebody has changed this record just now.", "dialog")
    confirm(reviewer, "Cancel")
    officer.go("#records/samples/S4")
    officer.click("Actions that are not possible now")
    officer.see("You have written this record, so somebody else must sign it.")


def sign_with_passkey_and_withdraw() -> None:
    device = add_authenticator(reviewer, has_prf=True)
    reviewer.sign_out()
    reviewer.go("#sign-in")
    reviewer.click("Use a passkey")
    reviewer.sign_in(INES)
    reviewer.wait("the passkey", "!!localStorage['passkey-wallets']")
    confirm(reviewer, "Close")
    reviewer.sign_out()
    reviewer.go("#sign-in")
    reviewer.click(f"Continue as {INES.name}")
    reviewer.see(INES.name, ".me")
    reviewer.go("#records/samples/S4")
    reviewer.click("Sign: Checked")
    confirm(reviewer, "Sign")
    reviewer.click("Withdraw sign-off: Checked")
    reviewer.click("Withdraw sign-off")
    reviewer.see("Reason is missing.", ".reason .error")
    reviewer.fill("Reason", "Too early")
    confirm(reviewer, "Withdraw sign-off")
    reviewer.see("Checked Not signed", ".signs")
    expect_reason("Too early", "S4")
    reviewer.call("WebAuthn.setUserVerified", isUserVerified=False, **device)
    reviewer.click("Sign: Checked")
    reviewer.click("Sign")
    reviewer.see("You have not confirmed the sign-off.")
    confirm(reviewer, "Cancel")
    assert "checked" not in node.records("samples")["S4"]


def sign_in_terminal() -> None:
    """The command reads its passphrase from a file, so changing that shows whether it asks again."""
    file = FOLDER / "passphrase"
    file.touch(0o600)
    file.write_text(PASSPHRASE)
    login = Login(INES.home, "--node", node.api, "--no-open", "--passphrase-file", file)
    page = Page(browser, node, login.link.removeprefix(f"{node.api}/"))
    page.see(INES.name, ".me")
    page.go("#records/samples/S3")
    page.click("Sign: Checked")
    page.see("The terminal will ask for your passphrase.", "dialog")
    for count, passphrase, result in (1, "not the passphrase", "not submitted"), (2, PASSPHRASE, "accepted"):
        assert "checked" not in node.records("samples")["S3"]
        file.write_text(passphrase)
        page.click("Sign")
        login.wait("Type yes or no.", count)
        login.type("yes")
        login.wait(result)
    page.see("Signed by Ines Duarte", ".signs")
    browser.call("Target.closeTarget", targetId=page.target)


def refuse_sign_off_of_another_wallet() -> None:
    reviewer.run(HIDE_SIGNER)
    reviewer.go("#records/samples")
    reviewer.see("not valid", "tbody")
    reviewer.go("#records/samples/S1")
    reviewer.see("This sign-off is not valid.", ".signs")


def delete_and_erase() -> None:
    clerk.go("#records/samples/S5")
    clerk.click("Delete")
    clerk.see("stay in the history for 10 years, unless they are erased. Your roles do not allow", "dialog")
    clerk.fill("Reason", "Spilled")
    confirm(clerk, "Delete")
    expect_reason("Spilled", "S5")

    officer.go("#records/samples/S5")
    officer.see("These were its last values. The private values stay in the history")
    officer.see("Donor of S5", ".facts")
    officer.see("Spilled", ".history")
    assert "will be deleted" not in officer.text(".history")
    officer.check_accessibility("deleted_record")
    officer.click("Erase private values")
    officer.fill("Ground", "Another ground")
    officer.see("and nobody can erase it. Write no personal data here", "dialog")
    officer.fill("Reason", "Request 17")
    confirm(officer, "Erase")
    officer.see("Erase private values of sample: S5 Serum")

    officer.go("#records/samples")
    for key in "S6", "S7":
        officer.click(f"Select {key}")
    officer.click("Delete")
    officer.check_accessibility("delete_history")
    officer.click("Delete and erase")
    officer.see("Delete and erase 2 records?", "dialog h2")
    officer.see("the private reasons of all changes", "dialog")
    officer.fill("Ground", "It was entered by mistake")
    officer.check_accessibility("delete_and_erase")
    confirm(officer, "Delete and erase")
    wait_for("the deletions", lambda: sorted(node.records("samples")) == ["S1", "S2", "S3", "S4"])
    assert read_signed_actions(node, "S6").count('"erased": ["donor"]') == 2

    officer.go("#data/samples/S2")
    officer.see("Only donor")
    officer.click("Erase…")
    officer.fill("Ground", "The person has asked for it")
    confirm(officer, "Erase the data")
    officer.see("Deleted, but in the history until")
    expect_reason("The person has asked for it", "S2")


def add_permits() -> None:
    """The permit P2 has gone from Zoë to Tom, whom she sponsors, and P3 the other way.  Tom has paid her fee F3."""
    register_contract(node, PERMITS)
    anna = sign_in(node, ANNA)
    tables = ["fees", "holders", "permits", "permits_certificates"]
    roles = {"give": [f"reads_{table}" for table in tables], "take": []}
    anna.submit_and_follow({"action": "staff.set_roles", "wallet": ANNA.id, **roles})
    (FOLDER / "photo.txt").write_text("A face")
    node.cli("submit", "create_holder", "id=H1", "name=Zoë <b>", f"photo=@{FOLDER / 'photo.txt'}")

    def create(noun: str, **record: str) -> dict:
        return {"action": f"create_{noun}", "record": record}
    anna.submit_and_follow(
        create("holder", id="H2", name="Tom", sponsor="H1"), {"action": "sign_holder_seen", "id": "H1", "revision": 1},
        *(create("permit", id=key, holder=holder, plate=f"Car of {holder}")
          for key, holder in [("P1", "H1"), ("P2", "H1"), ("P3", "H2")]),
        *(create("fee", id=key, permit="P1", account=f"Bank {key}") for key in ("F1", "F2")),
        create("fee", id="F3", permit="P1", payer="H2", account="Bank of Tom"))
    anna.submit_and_follow(
        {"action": "delete_fee", "id": "F2"}, {"action": "set_permit_site", "url": "https://example.org", "name": "A"},
        {"action": "certify_permit", "id": "c" * 45, "record": "P1", "link": "L" * 66, "shows": "0" * 64},
        *({"action": "update_permit", "record": {"id": key, "holder": holder, "plate": f"Van of {holder}"},
           "revision": 1, "reason": "Sold"} for key, holder in [("P2", "H2"), ("P3", "H1")]))
    register_contract(node, PERMITS.replace("version 1", "version 2")
                      .replace("sign seen", 'zone: string(1..9) default "North"; sign seen')
                      .replace("permit: ref permits", "paid_for: ref permits was permit"))


def mark_unsigned_value_and_invent_no_reason() -> None:
    officer.go("#records/holders/H1")
    officer.see("North (not signed)", ".facts")
    officer.see("The sign-off does not cover Zone.", ".signs")
    assert 'does not cover: ["zone"]' in node.cli("history", "holders", "H1")
    sign_in(node, ANNA).submit_and_follow({"action": "update_permit", "revision": 2, "reason": "Scrapped",
                                           "record": {"id": "P2", "holder": "H2", "plate": []}})
    officer.go("#records/permits/P2")
    officer.click("Show all columns")
    officer.see("Plate empty", ".facts")
    assert 'plate: "Van of H2" → (emptied)' in node.cli("history", "permits", "P2")
    officer.click("Restore revision 1")
    officer.see("Car of H1", "dialog")
    officer.click("Restore")
    officer.see("Reason for the change is missing.", ".reason .error")
    confirm(officer, "Cancel")


def export_and_erase_all_data() -> None:
    officer.go("#data/holders/H1")
    officer.see("Records found: 6")
    with zipfile.ZipFile(officer.download("Export")) as export:
        page, data = (export.read(name).decode() for name in ("index.html", "data.json"))
        assert export.read("files/1-photo.txt") == b"A face"
    for text in "Zoë &lt;b&gt;", "Bank F1", "Bank F2", "c" * 45, "may concern others: 3", "Permits P3: versions":
        assert text in page, (text, page)
    key = next(iter(sign_in(node, ANNA).history("holders", "H1", private=True)))["value"]["photo"]["secret"]["key"]
    for text in key, "L" * 66, "Tom", "of H2":
        assert text not in page + data, text

    officer.click("Erase…")
    for text in "the private reasons of all changes", "its sign-offs and their locks end", "H2 It is another record":
        officer.see(text, "dialog")
    confirm(officer, "Erase the data")
    officer.see_no("Bank F2", ".related")
    for fate, records in [("erased", "holders/H1 permits/P1 permits/P3 fees/F1 fees/F2"),
                          ("kept", "holders/H2 permits/P2 fees/F3")]:
        for record in records.split():
            versions = node.get(f"/v1/history/{record}")["versions"]
            assert {one["fate"] for version in versions for one in version.get("fates", [])} == {fate}, record
    assert node.records("permits_certificates")["c" * 45]["state"] == "withdrawn"
    assert "seen" not in node.records("holders")["H1"]
    officer.see("Erased since: Name and Photo", ".history")
    assert 'Erased since: "account"' in node.cli("history", "fees", "F2")


def make_register() -> None:
    file = FOLDER / "Freezers.csv"
    file.write_text("ID;Keeper\nF1;Zoë\nF2;Tom\n")
    officer.go("#design")
    officer.choose_file(file)
    officer.click("Adjust: Rights and history")
    officer.fill("For how long", "5 years")
    officer.click("Require a reason")
    officer.click("Let a person sign")
    officer.fill("Meaning of the sign-off", "Released")
    officer.fill("Role of those who sign", "releaser")
    officer.click("A signed record cannot be changed")
    officer.click("These columns will never be private")
    officer.run("document.querySelector('.trail').scrollIntoView()")
    officer.check_accessibility("designer_trail")
    officer.click("Create and import")
    officer.see("The register is ready.")
    contract = node.get("/v1/contracts/freezers")
    described = contract["collections"]["freezers"]
    assert described["history"] == {"years": 5}, described
    assert described["signs"] == [
        {"name": "released", "meaning": "Released", "roles": ["releaser"], "not_author": True, "locks": True}]
    assert contract["description"]["actions"]["update_freezer"]["reason"] == "required"
    assert "releaser" in node.get("/v1/organisations/alpha")["roles"]


def read_in_german() -> None:
    officer.go("#settings")
    officer.click("Deutsch")
    officer.go("#records/samples/S1")
    officer.see("Abgezeichnet von Ines Duarte", ".signs")
    officer.check_accessibility("sign_record_de")


correct_with_reasons()
sign()
sign_only_what_is_shown()
sign_with_passkey_and_withdraw()
sign_in_terminal()
refuse_sign_off_of_another_wallet()
delete_and_erase()
add_permits()
mark_unsigned_value_and_invent_no_reason()
export_and_erase_all_data()
make_register()
read_in_german()
for page in clerk, officer, reviewer:
    assert not [one for one in page.complaints() if '"source": "network"' not in one], page.complaints()
