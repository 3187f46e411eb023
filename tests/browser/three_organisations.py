"""Three organisations need 3 commands, 9 steps and 2 codes, and the founder three steps to an imported spreadsheet.
Home then says that the network would survive the loss of the founder's node, and it does."""
import json

from browser.designer import create_register, design_register
from browser.devtools import Browser
from browser.office import Page
from browser.organisations import (
    CountedPage,
    Tally,
    ask_to_join,
    found_network,
    let_in,
    share_the_work,
    show_next_step, take_invitation,
)
from harness import FOLDER, wait_for
from key_limits import list_key_sizes
from waiting_services import WaitingService

HAS_NETWORK = """!!document.querySelector("nav.side [href='#network']")"""
browser, tally = Browser(), Tally()


def run_setup(name: str, invitation: str | None = None) -> WaitingService:
    tally.commands += 1
    return WaitingService(name, invitation)


def list_wallets(node: WaitingService) -> dict[str, tuple[str | None, list[str]]]:
    return {one["name"]: (one.get("organisation"), one["roles"]) for one in node.get("/v1/state/wallets").values()}


def join(node: WaitingService, organisation: str, name: str) -> CountedPage:
    page, code = ask_to_join(browser, tally, node.link, organisation, name)
    page.check_accessibility("setup_code")
    ada.front()
    ada.wait("the network in the menu", HAS_NETWORK)
    let_in(ada, code, "clerk", "Tools")
    page.see(name, ".me")
    node.wait_until_ready()
    wait_for("the staff", lambda: list_wallets(forest)[f"{organisation} node"][0])
    return page


forest = run_setup("forest")
ada = found_network(browser, tally, forest.link, "Timber", "Bergs Försäljning", "Ada Berg")
assert forest.wait_until_ready().get("/v1/welcome")["closed"] and not ada.run("location.hash").count("setup")
ada.see_no("The network depends on")
assert not ada.run(HAS_NETWORK)
show_next_step(ada)
ada.see("The network depends on the node “Bergs Försäljning node”.")
ada.check_accessibility("survival_alone")
assert "next step: Get a further node" in forest.cli("status"), "a node that has never had a peer misses none"

# The admin belongs to an organisation.  This is no step of the invitation, so it has a tally of its own.
ada.tally = Tally(steps=list(tally.steps))
(FOLDER / "Tools.csv").write_text("ID;Name;Borrower\nT1;Drill;Zoë Ünal\nT2;Wrench;Tom Berg\n")
design_register(ada, FOLDER / "Tools.csv", ["Name"])
create_register(ada)
assert len(ada.tally.steps) == 3, ada.tally
ada.tally = tally

invitation = take_invitation(ada)
assert invitation == json.loads(forest.cli("organisation", "invite", "--json"))["link"]
visitor = Page(browser, forest, invitation.removeprefix(f"{forest.api}/"))
visitor.see(f"sudo jotchain setup --domain NAME --join '{invitation}'")
visitor.check_accessibility("invited")

sawmill = run_setup("sawmill", invitation)
ben = join(sawmill, "Holm Sawmill", "Ben Holm")
assert forest.status()["survival"]["next"]["step"] == "invite", "a second witness would only add a risk"
wait_for("a node that waits for its roles to have no problem", lambda: not sawmill.status()["advice"])
trader = run_setup("trader", invitation)
cem = join(trader, "Kaya Timber", "Cem Kaya")
assert list_key_sizes(forest).items() >= {"Ada Berg": 3072, "Ben Holm": 3072, "Cem Kaya": 3072}.items()
share_the_work(ada)
for page in ada, ben, cem:
    page.front()
    page.see("The network would survive the loss of “Bergs Försäljning node”.")
ada.see("Have three admins, for example with Ben Holm (Holm Sawmill) and Cem Kaya (Kaya Timber).")
ada.check_accessibility("survival_three")
print(tally)
assert (tally.commands, len(tally.steps), len(tally.codes)) == (3, 9, 2), tally
NODE, PERSON = ["miner", "reads_tools", "witness"], ["clerk", "reads_tools"]
assert list_wallets(forest) == {
    "Ada Berg": ("bergs_forsaljning", ["admin", *PERSON]), "Bergs Försäljning node": ("bergs_forsaljning", NODE),
    "Ben Holm": ("holm_sawmill", PERSON), "Holm Sawmill node": ("holm_sawmill", NODE),
    "Cem Kaya": ("kaya_timber", PERSON), "Kaya Timber node": ("kaya_timber", NODE)}, list_wallets(forest)

# Home asks a manager for a second one, and tells her that her node lacks a role.
ben.front()
ben.see("Make a colleague a second manager.", ".survival")
sawmill_node = sawmill.status()["wallet"]
ben.go("#organisations/holm_sawmill")
ben.click("Change: Holm Sawmill node")
ben.click("Tools")
ben.click("Save")
wait_for("the step", lambda: f"--give reads_tools -- {sawmill_node}" in sawmill.cli("status"))
ben.go("#home")
ben.see("Everyone who runs Holm Sawmill node (Holm Sawmill) could then read: Tools (Borrower)", ".prompts")
assert "Nothing needs your attention" not in ben.text("main")
ben.check_accessibility("survival_own_steps")
ben.click("Give the roles: Reads “Tools”…")
ben.click("Save")
ben.see_no("could then read")

wait_for("the values", lambda: all(node.status()["private"]["values"] >= 2 for node in (sawmill, trader)))
forest.kill()
ben.go("#records/tools/T1")
ben.see("Zoë Ünal")
ben.click("Correct")
ben.fill("Borrower", "Ivo Petrov")
ben.click("Save")
cem.go("#records/tools/T1")
cem.front()
cem.see("Ivo Petrov")
height = trader.get("/v1/history/tools/T1")["versions"][0]["height"]
wait_for("finality", lambda: trader.status()["finality"]["final"]["height"] >= height)
