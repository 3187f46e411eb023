"""Clerks give reasons, a reviewer signs, an officer erases, and an admin asks for all this in a new register."""
from browser.importer import ImportPage
from browser.office import ANNA, INES, IVO, PASSPHRASE, SCREENSHOTS, Page
from browser.passkeys import add_authenticator, make_certificate, start_trusting_browser, with_host_name
from browser.terminal import Login
from harness import FOLDER, wait_for
from samples import find_last_reason, read_signed_actions, sample, start_samples

# Lets the history say that somebody else has sent each change, as if a contract had forged the sign-off.
HIDE_SIGNER = """{
  const original = fetch;
  window.fetch = async (url, options) => {
    const response = await original(url, options);
    if (!String(url).includes("/v1/history/")) return response;
    const body = await response.json();
    for (const version of body.versions) version.wallet = "%s";
    return Response.json(body);
  };
}"""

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
    clerk.see("The reason is private.", "dialog")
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
    reviewer.run(HIDE_SIGNER % IVO.id)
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
    officer.see("All participants can read the reason", "dialog")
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
    officer.fill("Reason", "Request 18")
    officer.check_accessibility("delete_and_erase")
    confirm(officer, "Delete and erase")
    wait_for("the deletions", lambda: sorted(node.records("samples")) == ["S1", "S2", "S3", "S4"])
    assert read_signed_actions(node, "S6").count('"erased": ["donor"]') == 2

    officer.go("#data/samples/S2")
    officer.see("Only donor")
    officer.click("Erase…")
    officer.fill("Reason", "Request 19")
    confirm(officer, "Erase the data")
    officer.see("Deleted, but in the history until")
    expect_reason("Request 19", "S2")


def make_register() -> None:
    file = FOLDER / "Freezers.csv"
    file.write_text("ID;Keeper\nF1;Zoë\nF2;Tom\n")
    officer.go("#design")
    officer.choose_file(file)
    officer.fill("For how long", "5 years")
    officer.click("Require a reason")
    officer.click("Let a person sign")
    officer.fill("Meaning of the sign-off", "Released")
    officer.fill("Role of those who sign", "releaser")
    officer.click("A signed record cannot be changed")
    officer.click("These columns may be public permanently")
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
make_register()
read_in_german()
for page in clerk, officer, reviewer:
    assert not [one for one in page.complaints() if '"source": "network"' not in one], page.complaints()
