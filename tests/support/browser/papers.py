"""For tests of certificates: students with grades, a printer, a camera, and the website of the university."""
import base64
import functools
import http.server
import json
import pathlib
import re
import threading
import urllib.parse

from browser.devtools import Tab
from harness import FOLDER, student, wait_for
from browser.office import ANNA, SCREENSHOTS, WAIT_SECONDS, npm

READ_PIXELS = """(async (png) => {
  const image = Object.assign(new Image(), {src: `data:image/png;base64,${png}`});
  await image.decode();
  const {width, height} = image, context = new OffscreenCanvas(width, height).getContext("2d");
  context.drawImage(image, 0, 0);
  const bytes = context.getImageData(0, 0, width, height).data;
  return {width, height, pixels: btoa(Array.from(bytes, (byte) => String.fromCharCode(byte)).join(""))};
})"""


def grade(number, course, value):
    return {"action": "issue_grade", "course": course, "student": f"S{number:03}", "grade": value}


def submit_final(node, *actions):
    for start in range(0, len(actions), 48):
        last = ANNA.submit(node, *actions[start:start + 48])["id"]
    wait_for("finality", lambda: node.get(f"/v1/transactions/{last}")["final"], WAIT_SECONDS / 10)


def wait_until_final(node, client):
    """Waits for all transactions, because a site proves only final records."""
    wait_for("finality", lambda: (status := node.get("/v1/status", signed_in=True))["pending"] == 0 and all(
        row["height"] <= status["finality"]["final"]["height"]
        for row in client.request("/v1/transactions")["transactions"]))


def add_students(node, courses, students):
    """`courses` are names by id.  `students` says for each name in how many of them the student has a B."""
    actions = [{"action": "add_course", "course": {"id": key, "name": name, "department": "History"}}
               for key, name in courses.items()]
    for number, (name, count) in enumerate(students.items(), 1):
        actions.append(json.loads(student(number, name, "History")))
        for course in list(courses)[:count]:
            actions += [{"action": "enrol_student", "course": course, "student": f"S{number:03}"},
                        grade(number, course, "B")]
    submit_final(node, *actions)


def wait_for_issued(page):
    """Returns the id of the new certificate."""
    page.see("Print it.")
    return urllib.parse.unquote(page.run("location.hash")).removeprefix("#certificates/")


def choose_logo(page):
    """Chooses a picture with a script in the form of the site.  The form keeps only its pixels."""
    file = FOLDER / "logo.svg"
    file.write_text('<svg xmlns="http://www.w3.org/2000/svg" width="90" height="60" onload="window.top.hacked = 1">'
                    '<circle cx="30" cy="30" r="28" fill="#b3261e"/><path d="M35 58 62 4 88 58z" fill="#1f3a5f"/></svg>')
    page.choose_file(file, "dialog input[type=file]")
    page.wait("the logo", "document.querySelector('dialog img')?.src.startsWith('data:image/png') && !window.hacked")


def count_printed_pages(page, name):
    pdf = base64.b64decode(page.call("Page.printToPDF", preferCSSPageSize=True)["data"])
    if SCREENSHOTS:
        pathlib.Path(SCREENSHOTS, f"{name}.pdf").write_bytes(pdf)
        size = page.run("[innerWidth, innerHeight]")
        page.call("Emulation.setEmulatedMedia", media="print")
        page.size(680, 1009)  # A4 without its margins
        page.screenshot(f"{SCREENSHOTS}/{name}_print.png")
        page.call("Emulation.setEmulatedMedia", media="")
        page.size(*size)
    return len(re.findall(rb"/Type /Page\b", pdf))


def scan(page):
    """Returns the link in the QR code, from a screenshot of the printed form."""
    page.front()
    page.call("Emulation.setEmulatedMedia", media="print")
    clip = page.run("""(code => {
      code.scrollIntoView({block: "center", behavior: "instant"});
      const {x, y, width, height} = code.getBoundingClientRect();
      return {x: x + scrollX, y: y + scrollY, width, height, scale: 1};
    })(document.querySelector(".paper svg.qr"))""")
    # The decoder misses a few codes at one size, as a camera does at one distance.
    for scale in 1, 1.5, 2, 2.5, 3:
        png = page.call("Page.captureScreenshot", clip=clip | {"scale": scale})["data"]
        if link := npm.node("qr_decode.cjs", **page.run(f"{READ_PIXELS}('{png}')")):
            page.call("Emulation.setEmulatedMedia", media="")
            return link
    raise AssertionError("The QR code cannot be read.")


class SiteHandler(http.server.SimpleHTTPRequestHandler):
    def guess_type(self, path):
        return "application/statuslist+jwt" if path.endswith(".jwt") else super().guess_type(path)


class WebSite:
    """A server for static files, and a stranger who visits it."""

    def __init__(self, browser):
        self.folder, self.tab = FOLDER / "site", Tab(browser)
        handler = functools.partial(SiteHandler, directory=self.folder)
        server = http.server.ThreadingHTTPServer(("127.0.0.1", 0), handler)
        threading.Thread(target=server.serve_forever, daemon=True).start()
        self.url = f"http://127.0.0.1:{server.server_port}"

    def check(self, link_or_file, verdict):
        """Returns the text of the page."""
        tab, is_link = self.tab, isinstance(link_or_file, str)
        tab.front()
        tab.open("about:blank")
        tab.wait("an empty page", "location.href === 'about:blank'")
        tab.open(link_or_file if is_link else self.url)
        if not is_link:
            field = "document.querySelector('input[type=file]')"
            tab.wait("the field for a file", f"!!{field}")
            handle = tab.call("Runtime.evaluate", expression=field)["result"]["objectId"]
            tab.call("DOM.setFileInputFiles", files=[str(link_or_file)], objectId=handle)
        shown = tab.wait("the verdict", "document.querySelector('.verdict h1')?.innerText")
        assert shown == verdict, shown
        return " ".join(tab.run("document.body.innerText").split())
