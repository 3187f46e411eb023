"""In an open network with two admins, an organisation asks with a taken id, is declined, asks again, and waits
through restarts of both nodes.  Its tab is closed, so Home offers to add the node."""
import re

from browser.devtools import Browser
from browser.office import ANNA, IVO, Page, create_office
from browser.organisations import CODE, Tally, ask_to_join, let_in, send_request
from harness import wait_for
from waiting_services import WaitingService

office = create_office("Laboratories", *IVO.registration("admin"), template="calibration", organisation="alpha=Alpha")
office.start("--api-rate", 0)
link = f"{office.api}/#welcome/organisation/{office.network}"
assert "another network" in WaitingService("wrong", link[:-64] + "0" * 64).ask_setup()["join"]["problem"]
browser, beta = Browser(), WaitingService("beta", link)
admin = Page(browser, office)
admin.sign_in(ANNA)

# An open network shows the taken id at once, and the admin sees the taken name.
page, code = ask_to_join(browser, Tally(), beta.link, "Alpha", "Wen Tanaka", short_id="alpha_2")
admin.go("#members")
admin.see("An organisation has this name already.")
assert "Review" not in admin.text("main")
admin.click("Decline")
admin.click("Decline")
page.see("Your request was declined")
assert "was declined" in beta.cli("status", code=1)
page.fill("Name of the organisation", "Beta Labs")
page.fill("Short ID", "alpha")
page.click("Continue")
page.click("Ask to join")
page.see("An organisation has the id alpha already.")
page.click("Back")
assert page.run("document.querySelector('[name=organisation]').value") == "Beta Labs"
page.fill("Short ID", "beta_labs")
page.check_accessibility("setup_declined")
page.click("Continue")
code = send_request(page)
page.open("about:blank")

beta.kill()
office.kill()
beta.start_service()
assert (state := beta.ask_setup()["join"])["problem"] and (state["state"], state["code"]) == ("waiting", code), state
office.start("--api-rate", 0, "--api-port", office.api.rpartition(":")[2], port=office.port)
wait_for("the code in the status", lambda: code in beta.cli("status", code=1))

# The second admin sees the same code, and no other.
let_in(admin, code, "clerk", button="Propose")
proposals = wait_for("the proposal", lambda: office.get("/v1/attention")["changes"])  # signing out could cancel it
admin.sign_in(IVO)
admin.go(f"#approvals/{proposals[0]['id']}")
admin.see("Beta Labs node")
assert set(re.findall(CODE, admin.text())) == {code}
admin.click("Approve")

manager = Page(browser, beta.wait_until_ready())
wait_for("the blocks", lambda: beta.status().get("member"))
manager.open_wallet(page.wallet_file)
manager.click("Add this node to your organisation")
manager.see("Invite an organisation that runs a node.")
READS = ["reads_calibrations", "reads_instruments"]
staff = {one["name"]: set(one["roles"]) for one in office.get("/v1/organisations/beta_labs")["staff"]}
assert staff["Wen Tanaka"] == {"clerk", *staff["Beta Labs node"]} and staff["Beta Labs node"] >= set(READS), staff
assert not (beta.home / "joining.json").exists() and not beta.get("/v1/attention")["changes"]
