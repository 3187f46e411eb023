"""Creates a network and lets organisations join, as people do it on the pages of `jotchain setup --domain`.

    tally = Tally()
    ada = found_network(browser, tally, link, "Timber", "Berg Forest", "Ada Berg")
    ben, code = ask_to_join(browser, tally, link_of_second_setup, "Sawmill", "Ben Holm")
    let_in(ada, code, "clerk")

The links are those that the commands print.  The caller counts its commands."""
import dataclasses
import pathlib
import re
import types

from browser.devtools import Browser
from browser.office import BUTTONS, PASSPHRASE, Page, find

CODE = r"\b(?:[0-9A-Z]{4}-){3}[0-9A-Z]{4}\b"


@dataclasses.dataclass
class Tally:
    commands: int = 0
    steps: list[str] = dataclasses.field(default_factory=list)
    codes: set[str] = dataclasses.field(default_factory=set)


class CountedPage(Page):
    """Counts each press of a button as a step, unless it only opens a form, as *Adjust* and those with "…" do.  Links
    and tick boxes decide nothing.  It also collects all codes that it shows at a step."""

    wallet_file: pathlib.Path

    def __init__(self, browser: Browser, tally: Tally, link: str) -> None:
        self.tally = tally
        origin, address = link.split("/#")
        super().__init__(browser, types.SimpleNamespace(api=origin), f"#{address}")

    def click(self, label: str, within: str | None = None) -> None:
        self.front()
        tag, text = self.wait(label, f"((e) => e && [e.tagName, e.innerText])({find(BUTTONS, label, within)})")
        if tag == "BUTTON" and text != "Adjust" and not text.endswith("…"):
            self.tally.steps.append(text)
            self.tally.codes.update(re.findall(CODE, self.text()))
        super().click(label, within)


def make_wallet(page: CountedPage, name: str) -> None:
    for label, text in ("Your name", name), ("Passphrase", PASSPHRASE), ("Repeat", PASSPHRASE):
        page.fill(label, text)
    page.wallet_file = page.download("Make it and save the file")


def found_network(browser: Browser, tally: Tally, link: str, network: str, organisation: str, name: str) -> CountedPage:
    """Returns the page on which the admin is signed in."""
    page = CountedPage(browser, tally, link)
    page.fill("Name of the network", network)
    page.fill("Name of the organisation", organisation)
    make_wallet(page, name)
    page.click("Create the network")
    page.see(name, ".me")
    return page


def show_next_step(admin: Page) -> None:
    """Home has it, but a lone office finds it through Settings."""
    admin.go("#settings")
    admin.see("Appearance")
    if "Further sites" in admin.text():
        admin.click("Show how")
    else:
        admin.go("#home")


def take_invitation(admin: Page) -> str:
    """Returns the link that the page offers while the network has too few nodes."""
    show_next_step(admin)
    admin.see("/#welcome/organisation/", ".survival")
    return admin.text(".survival .copy code")


def send_request(page: CountedPage) -> str:
    """Confirms the form, and returns the code."""
    page.click("Ask to join")
    page.see("Tell this code")
    page.tally.codes.update(re.findall(CODE, page.text()))
    return page.text(".big code")


def ask_to_join(browser: Browser, tally: Tally, link: str, organisation: str, name: str,
                short_id: str | None = None) -> tuple[CountedPage, str]:
    """Returns the page that waits, and its code.  After the admission, the manager is signed in on it."""
    page = CountedPage(browser, tally, link)
    page.fill("Name of the organisation", organisation)
    if short_id:
        page.fill("Short ID", short_id)
    make_wallet(page, name)
    return page, send_request(page)


def let_in(admin: Page, code: str, *roles: str, button: str = "Same code: let in") -> None:
    """`roles` are the labels of the boxes to tick."""
    admin.go("#home")
    admin.click("Answer")
    admin.click("Review…", within=code)
    admin.see(code, "dialog")
    for role in roles:
        admin.click(role)
    admin.click(button)
    admin.wait("the dialog to close", "!document.querySelector('dialog[open]')")


def share_the_work(admin: Page) -> None:
    """Takes the step that Home offers when three nodes run."""
    admin.go("#home")
    admin.click("Give the roles: Miner, Witness")
