"""The page is accessible: enough contrast in light and dark mode, no content wider than a phone with 360
pixels, names for all controls, landmarks, and everything can be reached with the keyboard."""
import json

from browser.devtools import Browser
from browser.explorer import Explorer
from harness import create_network, student, wait_until_idle

# The contrast of each visible text with its background (WCAG 2, 1.4.3).
CONTRAST = """(() => {
  const parse = (text) => text.match(/[\\d.]+/g)
    .map((part, index) => Number(part) * (index < 3 && text.startsWith('color(srgb ') ? 255 : 1));
  const light = ([r, g, b]) => [r, g, b].map((c) => (c /= 255) <= 0.04045 ? c / 12.92
    : ((c + 0.055) / 1.055) ** 2.4).reduce((sum, c, i) => sum + c * [0.2126, 0.7152, 0.0722][i], 0);
  const behind = (node) => {
    for (; node; node = node.parentElement) {
      const color = parse(getComputedStyle(node).backgroundColor);
      if (color.length === 3 || color[3] === 1) return color;
    }
    return [255, 255, 255];
  };
  const walker = document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT);
  const found = [];
  while (walker.nextNode()) {
    const node = walker.currentNode.parentElement;
    if (!walker.currentNode.data.trim() || !node.checkVisibility()) continue;
    if (node.closest('button:disabled, noscript')) continue;
    const [a, b] = [light(parse(getComputedStyle(node).color)), light(behind(node))];
    found.push([(Math.max(a, b) + 0.05) / (Math.min(a, b) + 0.05), node.className,
                walker.currentNode.data.slice(0, 40)]);
  }
  return found;
})()"""
OPERATED = {"button", "link", "textbox", "searchbox", "DisclosureTriangle"}

node = create_network("Registry", 1, "--interval", 1)[0].start("--alone", "--api-rate", 0)
node.cli("submit", "[" + ",".join(student(number, department=f"Faculty {number}") for number in range(9)) + "]")
node.cli("submit", student(10, department="Unbroken" * 25))
node.cli("submit", json.dumps({"action": "generate_nft", "nft": {
    "id": "N" * 32, "name": "W" * 200, "metadata": {
        "artist": "a" * 200, "creation_date": "2" * 40, "description": "d" * 1000}}}))
node.cli("submit", json.dumps({"action": "vote_proposal", "proposal": {
    "id": "P" * 20, "description": "M" * 1000}}))

wait_until_idle([node])
tab = Explorer(Browser(), node)
all_roles, stops = set(), set()


def check_contrast():
    backgrounds = set()
    for theme in "dark", "light":
        tab.set_theme(theme)
        contrasts = tab.run(CONTRAST)
        assert len(contrasts) > 15 and min(contrasts)[0] >= 4.5, (theme, sorted(contrasts)[:5])
        backgrounds.update(tab.each("html", "getComputedStyle(e).backgroundColor"))
    assert len(backgrounds) == 2, backgrounds


def check_widths():
    for width in 360, 768, 1280:
        tab.size(width, 800)
        wide = tab.each("main *", "e.checkVisibility() && !e.closest('.chain, .scroller table, svg') && "
                        "e.getBoundingClientRect().right > innerWidth + 1 && e.outerHTML.slice(0, 80)")
        assert not any(wide), (width, set(wide))
        assert tab.run("document.documentElement.scrollWidth") <= width, width


def check_phone():
    tab.size(360, 800)
    low = tab.each("button, nav a, .chain a, [aria-label=Blocks] a, summary",
                   "e.checkVisibility() && e.getBoundingClientRect().height < 24 && e.outerHTML")
    assert not any(low), set(low)  # WCAG 2.2, 2.5.8
    tree = [n for n in tab.call("Accessibility.getFullAXTree")["nodes"] if not n.get("ignored")]
    roles = [n["role"]["value"] for n in tree]
    assert [roles.count(role) for role in ("banner", "navigation", "main")] == [1, 1, 1] and "status" in roles, roles
    nameless = [n for n in tree if n["role"]["value"] in OPERATED and not n["name"]["value"].strip()]
    assert not nameless, nameless
    all_roles.update(roles)


def check_headings():
    levels = tab.each("h1, h2, h3, h4", "+e.tagName[1]")
    assert levels[0] == 1 and levels.count(1) == 1, levels
    assert all(b - a <= 1 for a, b in zip(levels, levels[1:])), levels


def check_keyboard():
    """The first control skips the menu, and each element with the focus has an outline."""
    assert "skip" in tab.each("a, button", "e.className")[0]
    tab.each(".skip", "e.focus()")
    tab.key("Enter", 13, "\r")
    tab.wait("the content to have the focus", "document.activeElement.tagName === 'MAIN'")
    for _ in range(400):
        tab.key("Tab", 9)
        focused = tab.each("main :focus", "[e.tagName, e.className || e.type, getComputedStyle(e).outlineStyle]")
        if not focused:
            return
        (tag, kind, outline), = focused
        assert outline != "none", focused
        stops.add((tag, kind))
    raise AssertionError("the focus never leaves the content")


for address in ("#network", "#network/block/2", "#guide", "#home", "#records/proposals", "#records/nfts", "#records/nfts/" + "N" * 32,
                "#records/votes", "#records/students/S010", "#records/students"):
    print(address)
    tab.visit(address)
    if "block" in address:
        tab.open_block(2)
    for check in check_contrast, check_phone, check_widths, check_headings, check_keyboard:
        check()
    if address.startswith(("#network", "#guide")):
        tab.check_accessibility()
assert OPERATED - {"textbox"} <= all_roles, all_roles
assert {("BUTTON", "button"), ("INPUT", "search"), ("PRE", "json"), ("PRE", "raw")} <= stops, stops

# The search covers all rows.
tab.fill("Search", "faculty 7")
tab.see("1–1 of 1", ".pages")
assert len(tab.each("tbody tr")) == 1 and "Faculty 7" in tab.text("tbody")
assert not tab.complaints(), tab.complaints()

# The list of blocks has pages.
while node.status()["height"] < 20:
    node.cli("submit", student(100 + node.status()["height"]))
head = wait_until_idle([node])["height"]
tab.visit("#network")
for button, top in (None, head), ("Older", head - 20), ("Newer", head):
    if button:
        tab.click(button)
    tab.expect("[aria-label=Blocks] a", [f"Block {height}" for height in range(top, -1, -1)][:20])
