"""The forms treat texts as `jotchain submit` does, and lists follow the collation.  Any name fits into the pages, the
printed certificate and its picture.  The checks measure what the browser has drawn, so they hold with any fonts."""
import json
import urllib.parse

from browser.devtools import Browser
from browser.office import ANNA, IVO, SCREENSHOTS, Page, create_office
from browser.papers import submit_final, wait_for_issued
from harness import CLIENTS, wait_for

COMPOSED, DECOMPOSED = "Zoë", "Zoe\u0308"
WIDE = 200 * "W"
NAMES = [WIDE, "MAXIMILIAN WOLFESCHLEGELSTEINHAUSEN", "عبد الرحمن بن محمد بن خلدون الحضرمي الإشبيلي (الثاني)",
         "דָּוִד בֶּן־גּוּרִיּוֹן Jr.", 20 * "寿限無五劫の擦り切れ", "श्रीनिवासराघवन् वेङ्कटसुब्रह्मण्यम् कृष्णमूर्ति",
         "กรุงเทพมหานครอมรรัตนโกสินทร์มหินทรายุธยามหาดิลกภพ", "Z" + 30 * "\u0301\u0316" + "oe", "Li"]
# Returns the texts that reach beyond the page, or beyond the certificate or dialog that contains them.
FIND_OVERFLOWS = """(() => {
  const found = [], walker = document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT), range = new Range();
  while (walker.nextNode()) {
    const node = walker.currentNode, parent = node.parentElement;
    if (!parent.checkVisibility() || parent.closest(".visually-hidden, .compact, .toast, option")) continue;
    range.selectNodeContents(node);
    // On a screen, the grid scrolls sideways, and cuts a long text off within its cell.
    const isInGrid = !matchMedia("print").matches && parent.closest("[role=grid]");
    const text = ((isInGrid && parent.closest(".cell")) || range).getBoundingClientRect();
    const box = (parent.closest("td, th, .paper, dialog, nav, main") ?? document.body).getBoundingClientRect();
    const right = isInGrid ? box.right : Math.min(box.right, innerWidth);
    if (text.width && (text.left < box.left - 1 || text.right > right + 1))
      found.push(`${parent.tagName}.${parent.className}: ${node.data.slice(0, 20)}`);
  }
  return found;
})()"""
# Counts the dark pixels in the place of the name, and in the empty frame around that place.
DRAW_PICTURE = """(async (name) => {
  const facts = {site: {name, url: "https://example.org/" + "w".repeat(180)}, student: {name}};
  const svg = certificatePicture({facts, credential: "a.b.c"}, {title: "Transcript of records", date: "1 May 2026"});
  const image = Object.assign(new Image(), {src: `data:image/svg+xml,${encodeURIComponent(svg)}`});
  await image.decode();
  document.body.append(image);
  const context = new OffscreenCanvas(600, 600).getContext("2d");
  context.drawImage(image, 0, 0);
  const count = (...box) => context.getImageData(...box).data.filter((red, i) => i % 4 === 0 && red < 200).length;
  const group = new DOMParser().parseFromString(svg, "image/svg+xml").querySelectorAll("g[font-size]")[2];
  return {inside: count(44, 262, 512, 160), text: group.textContent,
    outside: count(32, 32, 10, 536) + count(558, 32, 10, 536) + count(32, 423, 536, 4) + count(32, 32, 536, 20)};
})"""

IVO.name = 60 * "W"
node = create_office(60 * "W", *IVO.registration(IVO.roles)).start("--alone", "--api-rate", 0)
LONG_ID = 32 * "W"
actions = [{"action": "set_certificate_site", "url": "https://example.org", "name": WIDE}]
for key, name in {"CAL-10": "Яна", "CAL-2": "Іван", DECOMPOSED: "Ärger", LONG_ID: WIDE}.items():
    actions.append({"action": "add_course", "course": {"id": key, "name": name, "department": name}})
for key, name in zip([LONG_ID, *(f"S{number}" for number in range(1, len(NAMES)))], NAMES, strict=True):
    actions += [{"action": "register_student", "student": {"id": key, "name": name, "department": name}},
                {"action": "enrol_student", "course": LONG_ID, "student": key},
                {"action": "issue_grade", "course": LONG_ID, "student": key, "grade": name[:20]}]
submit_final(node, *actions)
browser = Browser()
page = Page(browser, node)
page.sign_in(IVO)


def see_in_order(*texts):
    def is_in_order():
        places = [page.text("tbody").find(text) for text in texts]
        return -1 not in places and places == sorted(places)
    page.wait_until(f"the order {texts}", is_in_order)


page.go("#records/courses")
see_in_order("CAL-2", "CAL-10")
page.click("ID")
see_in_order("CAL-10", "CAL-2")
page.click("Name")
see_in_order("Ärger", "Іван", "Яна")
page.go(f"#records/courses/{urllib.parse.quote(COMPOSED)}")
page.see("Ärger", "h1")
page.go("#records/courses/cal-2")
page.see("The address may have been typed wrongly.")

# A new id gets its normal form, and a warning if it looks like another one.  A stored key stays as it is.
page.go("#functions/add_course")
for label, text in ("ID", "\u200bcal-2\u00a0"), ("Name", f" {DECOMPOSED}\u202c"), ("Department", "\u200b"):
    page.fill(label, text)
page.click("Sign and send")
page.see("Department is missing.")
page.fill("Department", "a\u200c b")
page.click("Sign and send")
page.see('"cal-2" looks like "CAL-2"')
assert node.status()["pending"] == 0 and "cal-2" not in node.records("courses")
page.click("Sign and send")
added = wait_for("the course", lambda: node.records("courses").get("cal-2"))
assert (added["name"], added["department"]) == (COMPOSED, "a\u200c b"), added
page.go("#functions/update_course")
page.see("Update course", "h1")
for label, text in ("ID", DECOMPOSED), ("Name", "Changed"), ("Department", "CS"):
    page.fill(label, text)
page.click("Sign and send")
wait_for("the change", lambda: node.records("courses")[DECOMPOSED]["name"] == "Changed")


def check_fit(name):
    for media, width in ("screen", 1280), ("screen", 360), ("print", 680):
        page.call("Emulation.setEmulatedMedia", media=media)
        page.size(width, 900)
        if SCREENSHOTS:
            page.screenshot(f"{SCREENSHOTS}/names_{name}_{width}.png")
        overflows = page.run(FIND_OVERFLOWS)
        assert not overflows, (name, media, width, overflows)
    page.call("Emulation.setEmulatedMedia", media="")
    page.size(1280, 900)


for name, address, text in [
        ("students", "records/students", NAMES[1]), ("student", f"records/students/{LONG_ID}", "Grades 1"),
        ("courses", "records/courses", "Яна"), ("course", f"records/courses/{LONG_ID}", NAMES[1]),
        ("data", f"data/students/{LONG_ID}", "What stays"),
        ("home", "home", ANNA.name), ("members", "members", IVO.name),
        ("issue", f"issue/{LONG_ID}", "Transcript of records")]:
    page.go(f"#{address}")
    page.see(text, "main")
    check_fit(name)
page.click("Issue")
wait_for_issued(page)
check_fit("certificate")
page.go(f"#records/students/{LONG_ID}")
page.click("Update student")
page.see("Born", "dialog")
check_fit("dialog")

# The library draws the picture.  The function needs only these two files.
sources = [(CLIENTS / f"js/src/{name}.js").read_text() for name in ("fitted_text", "certificate_picture")]
lines = [line.removeprefix("export ") for line in "".join(sources).splitlines() if not line.startswith("import ")]
page.open("about:blank")
page.wait("an empty page", "location.href === 'about:blank'")
page.run("\n".join(lines))
for name in *NAMES, 40 * "\ufdfd":  # the widest character
    picture = page.run(f"{DRAW_PICTURE}({json.dumps(name)})")
    assert picture["inside"] > 0 and picture["outside"] == 0, (name, picture)
    assert "".join(picture["text"].split()) == "".join(name.split()), picture
if SCREENSHOTS:
    page.size(2420, 900)
    page.screenshot(f"{SCREENSHOTS}/names_pictures.png")
