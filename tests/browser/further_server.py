"""`setup --join` adds a server to an organisation whose first one is lost.  Only its manager can admit it."""
import json

from browser.devtools import Browser
from browser.office import Page
from browser.organisations import CountedPage, Tally, ask_to_join, found_network, let_in, take_invitation
from harness import wait_for
from waiting_services import WaitingService

browser, tally = Browser(), Tally()
forest = WaitingService("forest")
ada = found_network(browser, tally, forest.link, "Timber", "Berg Forest", "Ada Berg")
forest.wait_until_ready()
lost = WaitingService("lost", take_invitation(ada))
first_page, code = ask_to_join(browser, tally, lost.link, "Sawmill", "Ben Holm")
let_in(ada, code)
first_page.see("Ben Holm", ".me")
wait_for("the staff", lambda: lost.wait_until_ready().status().get("organisation"))
lost.kill()

ada.reload()  # The session that the setup has begun goes on.
ada.see("Ada Berg", ".me")
ben = Page(Browser(), forest, "#organisations/sawmill")
ben.click("Sign in")
ben.open_wallet(first_page.wallet_file)
ben.go("#organisations/sawmill")
ben.click("Add a server…")
invitation = json.loads(forest.cli("organisation", "invite", "sawmill", "--server", "--json"))
ben.see(invitation["command"], "dialog")
ben.check_accessibility("add_server")
ben.click("Close")
assert "nobody" in forest.cli("organisation", "invite", "nobody", "--server", code=2)

server = WaitingService("server", invitation["link"])
page = CountedPage(browser, tally, server.link)


def ask():
    page.front()
    page.fill("Name of this server", "Sawmill 2")
    page.click("Ask to join")
    page.see("Tell this code to a manager of “sawmill”")
    return page.text(".big code")


page.see("This server will belong to the organisation “sawmill”.")
page.check_accessibility("server_form")
ben.front()
ben.see(ask())
ben.front()
ben.click("Decline")
ben.see("can be sent again", "dialog")
ben.click("Decline")
page.front()
page.see("Talk to a manager of your organisation.")
code = ask()
page.check_accessibility("server_code")

# The request outlasts a restart, and an admin cannot grant it.
server.kill()
server.start_service()
wait_for("the same code", lambda: server.ask_setup()["join"]["code"] == code)
assert server.ask_setup()["join"]["state"] == "waiting"
ada.front()
ada.go("#organisations/sawmill")
ada.see("Ben Holm", "tbody")
assert "It is the same" not in ada.text("main")

ben.front()
ben.see(code)
ben.click("It is the same")
ben.click("Let in")
server.wait_until_ready()
wait_for("the organisation", lambda: server.status().get("organisation") == "sawmill")
page.front()
page.open_wallet(first_page.wallet_file)
page.see("Ben Holm", ".me")
