"""A register of several contracts from protocol version 3 is one register for its users, and can be changed after the
switch."""
from browser.devtools import Browser
from browser.office import ANNA, IVO, Page, create_office
from harness import TESTS, jotchain, wait_for

SITES = [f"Site {site}" for site in range(11, 0, -1)]

node = create_office("Survey", *IVO.registration("clerk"), template="none", closed=True, protocol=3)
node.start("--alone", "--api-rate", 0)
node.cli("roles", ANNA.name, "--give", "clerk,reads_site_1", "--new-role")
node.cli("roles", IVO.name, "--give", "admin")
page = Page(Browser(), node)


def list_proposals() -> list[str]:
    return [change["id"] for change in node.get("/v1/attention")["changes"]]


def approve_as_ivo() -> None:
    jotchain("approve", wait_for("the proposal", list_proposals)[0], "--yes", "--home", IVO.home, "--node", node.api)


def register_and_approve_once() -> None:
    for name in "survey", "survey_part_2":
        node.cli("contract", "register", TESTS / f"contracts/{name}.jot")
    page.sign_in(IVO)
    page.go("#approvals")
    page.wait("one proposal", "document.querySelectorAll('.votes .meter').length === 1")
    page.go(f"#approvals/{list_proposals()[0]}")
    page.see("Survey part 2", "main")
    page.click("Approve")
    page.see("The admins have approved this.")
    assert not list_proposals()


def work_before_the_switch() -> None:
    node.cli("submit", "--final", "create_site_1", "id=S1a", "measured_value_0=Before")
    page.sign_in(ANNA)
    page.see(" ".join(SITES), "nav.side")
    page.go("#design/survey")
    page.see("This network must first switch to protocol version 4.")
    page.see("Download the source")


def switch_and_change() -> None:
    node.cli("network", "params", "--protocol-version", 4, "--yes")
    approve_as_ivo()
    wait_for("the switch", lambda: node.get("/v1/network")["protocol_version"] == 4, 240)
    page.click("Site 1", "Change other tables of this register")
    page.see("Site 2", "main select")
    assert page.text("h1") == "Change the register: Survey"
    page.click("Open the table: Site 1")
    page.click("Add a column")
    page.fill("Name of the column", "Location")
    page.see("Location in Site 1 is new", ".sentences")
    page.click("Propose the change")
    approve_as_ivo()
    wait_for("the new version", lambda: node.get("/v1/contracts/survey_part_2")["version"] == 2)
    node.cli("submit", "--final", "update_site_1", "id=S1a", "location=Weir", "reason=Measured")
    assert "S1a,Before,Weir" in node.cli("export", "site_1", "--columns", "id,measured_value_0,location")
    page.see(" ".join(SITES), "nav.side")


register_and_approve_once()
work_before_the_switch()
switch_and_change()
