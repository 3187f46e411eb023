"""Visits pages of the web application, and reads their tables and blocks."""
import json
import re

from browser.office import Page
from harness import TESTS

IS_LOADED = "!!document.querySelector('h1') && !document.querySelector('[aria-busy=true]')"


def list_pages():
    """Returns the first parts of all addresses.  #login only leads to another page."""
    source = (TESTS.parent / "web/src/shell/pages.ts").read_text()
    return set(re.findall(r'\[\s*"([\w-]+)",\s*{\s*load:', source)) - {"login"}


def set_certificate_site(node, issuer):
    """The wallet of the node must be an admin."""
    node.cli("submit", json.dumps(
        {"action": "set_certificate_site", "url": "https://ostervik.example/certificates", "name": issuer}))


class Explorer(Page):
    def visit(self, address):
        """Waits until the page has loaded its data."""
        self.go(address)
        self.wait(address, IS_LOADED)

    def each(self, selector, expression="e.textContent"):
        """Evaluates the expression for each element `e`."""
        return self.run(f"[...document.querySelectorAll({json.dumps(selector)})].map((e) => ({expression}))")

    def expect(self, selector, wanted, expression="e.textContent"):
        self.wait_until(f"{selector} to be {wanted}", lambda: self.each(selector, expression) == wanted)

    def has_open_requests(self):
        self.run("new Promise((resolve) => setTimeout(resolve))")  # An answer can cause the next request.

        def ids(*methods):
            return {event["params"]["requestId"] for event in self.browser.events
                    if event["method"] in methods and event["sessionId"] == self.session}
        return bool(ids("Network.requestWillBeSent") - ids("Network.loadingFinished", "Network.loadingFailed"))

    def open_block(self, height):
        """Opens all entries and tokens, and waits for their checks."""
        self.visit(f"#network/block/{height}")
        self.expect("h1", [f"Block {height}"])
        self.each(".entries details", "e.open = true")
        self.wait("the checks", f"{IS_LOADED} && !document.querySelector('.entries > li:not(:has(.checks))')")
        self.each("details", "e.open = true")

    def issue_certificate(self, student):
        """Returns the address of the certificate."""
        self.visit(f"#issue/{student}")
        self.click("Issue")
        self.see("Print it.")
        return self.run("location.hash")
