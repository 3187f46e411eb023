"""Uses the grid of a list as people do.  A row is named by the text of its first cell, and a column by its heading.

    page = GridPage(Browser(), node, "#records/tools")
    page.go_to("T1", "Location")
    page.type("Cellar")
    page.press("Enter")
    page.wait_until_saved()

`go_to` and the methods that call it use only the keyboard."""
import json
from typing import Any

from browser.explorer import IS_LOADED, Explorer

NEW_ROW = "+"
MODIFIERS = {"Alt": 1, "Ctrl": 2, "Shift": 8}
KEYS = {"Backspace": 8, "Tab": 9, "Enter": 13, "Escape": 27, " ": 32, "PageUp": 33, "PageDown": 34, "End": 35,
        "Home": 36, "ArrowLeft": 37, "ArrowUp": 38, "ArrowRight": 39, "ArrowDown": 40, "Delete": 46, "F2": 113}
COMMANDS = {"Ctrl+a": "selectAll", "Ctrl+c": "copy", "Ctrl+v": "paste"}
ACTIVE = "[role=grid] [data-column][tabindex='0']"
# Returns the cell if its row is rendered.
FIND_CELL = """((row, heading) => {
  const grid = document.querySelector("[role=grid]");
  const column = [...grid?.querySelectorAll("thead th") ?? []].find((e) => e.innerText.trim() === heading);
  const line = row === "+" ? [...grid?.querySelectorAll("tr.new") ?? []].at(-1)
    : [...grid?.querySelectorAll("tr.record") ?? []].find((e) => e.querySelector("th a")?.innerText === row);
  return line?.querySelector(`[data-column="${column?.dataset.column}"]`);
})"""
POSITION = "((e) => e && [Number(e.parentElement.dataset.line), Number(e.dataset.column)])"


def find_cell(row: str, column: str) -> str:
    return f"{FIND_CELL}(...{json.dumps([row, column])})"


class GridPage(Explorer):
    def press(self, *keys: str) -> None:
        """Presses keys such as "Enter", "Shift+ArrowDown" or "Ctrl+z"."""
        for combination in keys:
            *held, key = [combination] if len(combination) == 1 else combination.split("+")
            text = "" if "Ctrl" in held else "\r" if key == "Enter" else key if len(key) == 1 else ""
            code = KEYS.get(key, ord(key.upper()[0]) if key.isalnum() and key.isascii() else 0)
            shared: dict[str, Any] = {"key": key, "windowsVirtualKeyCode": code,
                                      "modifiers": sum(MODIFIERS[name] for name in held)}
            commands = [COMMANDS[combination]] if combination in COMMANDS else []
            self.call("Input.dispatchKeyEvent", type="keyDown", text=text, commands=commands, **shared)
            self.call("Input.dispatchKeyEvent", type="keyUp", **shared)

    def type(self, text: str) -> None:
        self.press(*text)

    def position(self) -> list[int]:
        """Returns the line and the column of the active cell.  The header and the tick boxes have -1."""
        return self.run(f"{POSITION}(document.querySelector({json.dumps(ACTIVE)}))")

    def enter_grid(self) -> None:
        """Presses Tab until the grid has the focus."""
        self.front()
        self.wait("the grid", f"{IS_LOADED} && !!document.querySelector('[role=grid]')")
        for _ in range(200):
            if self.run("!!document.activeElement.closest('[role=grid]')"):
                return
            self.press("Tab")
        raise AssertionError("Tab does not reach the grid")

    def go_to(self, row: str, column: str) -> None:
        """Goes to a cell of a row that is near the screen, or of `NEW_ROW`."""
        self.enter_grid()
        if row == NEW_ROW:
            self.press("Ctrl+End")
        self.move_to(f"the cell {column!r} of {row!r}", find_cell(row, column))

    def go_to_heading(self, column: str) -> None:
        self.enter_grid()
        self.move_to(column, f"[...document.querySelectorAll('th')].find((e) => e.ariaLabel === {json.dumps(column)})")

    def move_to(self, what: str, cell: str) -> None:
        def approach() -> bool:
            target, (line, at) = self.run(f"{POSITION}({cell})"), self.position()
            if target:
                self.press(*["ArrowDown" if target[0] > line else "ArrowUp"] * abs(target[0] - line))
                self.press(*["ArrowRight" if target[1] > at else "ArrowLeft"] * abs(target[1] - at))
            return self.run(f"document.activeElement === {cell}")
        self.wait_until(what, approach)

    def enter(self, text: str) -> None:
        """Replaces the value of the active cell, and leaves its field open.  A reference waits for its matches."""
        self.type(text)
        if self.run("document.activeElement.role === 'combobox'"):
            self.wait("the matches", "!!document.querySelector('.editor .hint')?.textContent || "
                                     "document.activeElement.ariaExpanded === 'true'")

    def edit(self, row: str, cells: dict[str, str]) -> None:
        """Types into cells of one row, from left to right, and presses Enter.  It does not wait for the node."""
        self.go_to(row, next(iter(cells)))
        for column, text in cells.items():
            wanted = self.run(f"{POSITION}({find_cell(row, column)})")[1]
            for _ in range(wanted):
                if self.position()[1] < wanted:
                    self.press("Tab")
            self.enter(text)
        if self.each(".editor:has(.hint) [aria-activedescendant]"):
            self.press("Enter")
        self.press("Enter")

    def add_row(self, cells: dict[str, str]) -> None:
        self.edit(NEW_ROW, cells)

    def cell(self, row: str, column: str) -> str | None:
        return self.run(f"{find_cell(row, column)}?.querySelector('.cell')?.innerText.trim()")

    def expect_cell(self, row: str, column: str, text: str) -> None:
        self.wait_until(f"{column} of {row} to be {text!r}", lambda: self.cell(row, column) == text)

    def wait_until_saved(self) -> None:
        """Waits until no cell has an entry that the node's list does not show."""
        self.wait("the entries to be saved", "!document.querySelector('[role=grid] [data-entry]')")

    def paste(self, text: str) -> None:
        """Pastes at the active cell what another program has copied."""
        self.run(f"""{{
          const clipboardData = new DataTransfer();
          clipboardData.setData("text/plain", {json.dumps(text)});
          document.activeElement.dispatchEvent(
            new ClipboardEvent("paste", {{clipboardData, bubbles: true, cancelable: true}}));
        }}""")
