"""A page whose `click` and `fill` use only the keyboard, so they fail for a control that Tab does not reach."""
import json

from browser.cells import GridPage
from browser.office import BUTTONS, END_GUARD, FIELDS, FIND_MENU, GUARD, find


class KeyboardPage(GridPage):
    def tab_to(self, label: str, element: str) -> None:
        """Afterwards, `window.wanted` has the focus."""
        def approach() -> bool:
            direction = self.run(f"""((e) => {{
              window.wanted = e?.control ?? e;
              return wanted && (wanted === document.activeElement ? "" : document.activeElement
                .compareDocumentPosition(wanted) & Node.DOCUMENT_POSITION_PRECEDING ? "Shift+Tab" : "Tab");
            }})({element})""")
            for _ in range(100 if direction else 0):
                self.press(direction)
                if self.run("wanted === document.activeElement"):
                    return True
            return direction == ""
        self.front()
        self.wait_until(f"Tab to reach {label!r}", approach)

    def click(self, label: str, within: str | None = None) -> None:
        target, menu = find(BUTTONS, label, within), f"{FIND_MENU}({json.dumps(label)})"

        def activate() -> bool:
            self.press(" " if self.run(f"{GUARD}(wanted), wanted.matches('input')") else "Enter")
            return self.run(END_GUARD)

        def try_click() -> bool:
            self.tab_to(label, f"{target} ?? {menu}")
            is_menu = self.run(f"wanted === {menu} && !{target}")
            # `poll` returns None if the key has left the document.  It must not be repeated then.
            return self.poll(activate) is not False and not is_menu
        self.wait_until(f"a key to activate {label!r}", try_click)
        self.clicks += 1

    def fill(self, label: str, text: object, within: str | None = None) -> None:
        """A date field takes the digits in the order of the browser's locale."""
        self.tab_to(label, find(FIELDS, label, within))
        if self.run("wanted.matches('select')"):
            is_meant = f"(one) => [one.label, one.value].includes({json.dumps(str(text))})"
            index = self.wait(f"the option {text!r}", f"[...wanted.options].findIndex({is_meant}) + 1") - 1
            steps = index - self.run("wanted.selectedIndex")
            self.press(*["ArrowDown" if steps > 0 else "ArrowUp"] * abs(steps))
        elif self.run("wanted.type === 'date'"):
            self.type(str(text))
        else:
            self.press("Ctrl+a", "Backspace")
            self.call("Input.insertText", text=str(text))
