"""The offline page in Chromium, with a statement."""
import json
import types
from pathlib import Path

from browser.devtools import Browser
from browser.office import Page
from harness import TESTS

PAGE = TESTS.parent / "web/verify.html"


class OfflinePage(Page):
    def __init__(self, browser: Browser) -> None:
        super().__init__(browser, types.SimpleNamespace(api=PAGE.parent.as_uri()), PAGE.name)
        self.wait("the script", "document.readyState === 'complete'")

    def verify(self, statement: Path, known: str, selector: str = "#file") -> str:
        """Chooses a file, and returns the text of the result."""
        self.run(f"document.querySelector('#known').value = {json.dumps(known)}")
        self.run("document.querySelector('#result').replaceChildren()")
        self.choose_file(statement, selector)
        self.wait("the verdict", "!!document.querySelector('.verdict')")
        return str(self.text("#result"))

    def read_table(self, name: str) -> list[list[str]]:
        """Returns the head, the shown lines and the totals."""
        return list(self.run(f"[...document.querySelectorAll('#{name} tr')]"
                             ".map((line) => [...line.cells].map((cell) => cell.innerText.trim()))"))
