"""In protocol version 3, 12 sheets with 25 private columns need several contracts, but their users see one register."""
from browser.devtools import Browser
from browser.office import ANNA, IVO, Page, create_office
from harness import FOLDER, wait_for
from laboratories import sign_in
from workbook_files import make_wide_sheets, write_xlsx

SHEETS = make_wide_sheets(12, 25)
WORKBOOK = write_xlsx(FOLDER / "Survey.xlsx", SHEETS)

node = create_office("Survey", *IVO.registration("clerk"), template="none", closed=True, protocol=3)
node.start("--alone", "--api-rate", 0)
anna = sign_in(node, ANNA)
anna.submit_and_follow({"action": "set_roles", "wallet": IVO.id, "give": ["admin"], "take": []})
page = Page(Browser(), node)


def list_proposals() -> list[str]:
    return [change["id"] for change in anna.request("/v1/attention")["changes"]]


def propose() -> None:
    page.click("New register")
    page.choose_file(WORKBOOK)
    for site in SHEETS:  # their ids are no series
        wait_for(f"the key of {site}", lambda name=site: page.run(
            f"""(document.querySelectorAll('[name="{name} key 0"]')[1]?.click(),
                 document.querySelector('.published-columns')?.innerText.includes('{name}: ID'))"""))
    page.click("Adjust: Rights and history")
    page.click("Require a reason for each correction and deletion")
    page.click("Let a person sign each record")
    page.click(f"Signs: {ANNA.name}")
    page.click("These columns will never be private")
    page.see("the register is saved in 6 parts")
    page.click("Propose the register")
    page.see(f"{ANNA.name} would have 17 roles, and the limit is 16.")
    assert not list_proposals()
    page.click(f"Signs: {ANNA.name}")
    page.click("Propose the register")
    page.see("The import begins afterwards.")


def finish_after_interruption() -> None:
    anna.submit_and_follow({"action": "withdraw_change", "change": list_proposals()[-1]})
    page.reload()
    page.sign_in(ANNA)
    page.go("#design")
    page.see("Some tables of the register are still missing.")
    page.click("Finish the register")
    wait_for("the missing proposal", lambda: len(list_proposals()) == 6)
    page.see("The import begins afterwards.")


def approve_once() -> None:
    page.sign_in(IVO)
    page.go("#approvals")
    page.wait("one proposal", "document.querySelectorAll('.votes .meter').length === 1")
    page.go(f"#approvals/{list_proposals()[0]}")
    page.see("Survey part 6", "main")
    page.click("Approve")
    page.see("The admins have approved this.")
    assert not list_proposals()


def import_and_change() -> None:
    page.sign_in(ANNA)
    page.go("#design")
    page.see("Choose the file again")
    page.choose_file(WORKBOOK)
    for name in SHEETS:
        page.see(f"{name}: 2 rows are saved.")
    page.see(" ".join(SHEETS), "nav.side")
    page.click("Change the register")
    page.click("Site 1", "Change other tables of this register")
    page.see("Site 2", "main select")
    assert page.text("h1") == "Change the register: Survey"
    page.click("Open the table: Site 1")
    page.click("Add a column")
    page.fill("Name of the column", "Location")
    page.see("Location in Site 1 is new", ".sentences")


page.sign_in(ANNA)
propose()
finish_after_interruption()
approve_once()
import_and_change()
