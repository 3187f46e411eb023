"""A page that signs in through the test provider."""
import json
from typing import Any

from browser.cells import GridPage
from browser.devtools import Browser, Tab
from browser.importer import ImportPage
from harness import Node

BUTTON = "Sign in with Example Login"
LOG_IN = """((account, field = document.querySelector("input[name=account]")) =>
  !!field && !!(field.value = account) && !!setTimeout(() => field.form.submit()))"""


def log_in(tab: Tab, account: str) -> None:
    """Fails unless the provider asks for the account."""
    tab.wait("the provider's form", f"{LOG_IN}({json.dumps(account)})")


class Window(Tab):
    """A window that a page has opened."""

    def __init__(self, browser: Browser, target: str) -> None:
        self.browser, self.target, self.alter = browser, target, None
        self.session = browser.call("Target.attachToTarget", targetId=target, flatten=True)["sessionId"]


class SignOnPage(GridPage, ImportPage):
    def __init__(self, browser: Browser, node: Node, address: str = "#home") -> None:
        super(ImportPage, self).__init__(browser, node, address)

    def sign_on(self, account: str) -> None:
        self.click(BUTTON)
        log_in(self, account)

    def list_targets(self) -> list[dict[str, Any]]:
        return self.browser.call("Target.getTargets")["targetInfos"]

    def log_in_window(self, account: str) -> None:
        """Logs in in the window that this page has opened, and waits until that has closed itself."""
        target = self.wait_until("the window", lambda: next(
            (one["targetId"] for one in self.list_targets() if "/login/" in one["url"]), None))
        log_in(Window(self.browser, target), account)
        self.wait_until("the window to close", lambda: all(one["targetId"] != target for one in self.list_targets()))

    def skip_time(self, seconds: int) -> None:
        self.run(f"{{ const {{now}} = Date; Date.now = () => now() + {1000 * seconds}; }}")
