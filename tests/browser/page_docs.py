"""The application links to the documents.  The node serves each of them with its pictures, without scripts and without
other hosts, and every link between them leads to a page and a heading."""
import gzip
import html
import re
import urllib.parse

from browser.devtools import Browser
from browser.explorer import Explorer
from harness import TESTS, create_network, fetch

ROOT = TESTS.parent
node = create_network()[0].start("--api-rate", 0, mine=False)


def read(path):
    status, body = fetch(node.api + path)
    assert status == 200, (path, status)
    return gzip.decompress(body).decode()


def find_all(attribute, page):
    return [html.unescape(value) for value in re.findall(rf'<[^>]* {attribute}="([^"]*)"', page)]


sources = [ROOT / "README.md", ROOT / "CHANGELOG.md", *(ROOT / "docs").rglob("*.md")]
pages = {path: read(path) for path in ["/docs", "/docs/", *(f"/docs/{source.name}" for source in sources)]}
for index in "/docs", "/docs/":
    assert set(pages) - {"/docs"} <= {urllib.parse.urljoin(index, link) for link in find_all("href", pages[index])}
assert re.findall(r"<h2 .*?>(.*?)<", pages["/docs"]) == [
    "Start", "Use", "Build", "Operate", "Understand", "Reference", "Contribute"]
for program in (ROOT / "verifiers").glob("*.[ps][yh]"):
    page = pages[f"/docs/{program.name}.html"] = read(f"/docs/{program.name}.html")
    assert program.read_text() in html.unescape(page), program
ids = {path: {"", *find_all("id", page)} for path, page in pages.items()}
broken = []
for path, page in pages.items():
    for link in find_all("href", page):
        target, fragment = urllib.parse.urldefrag(urllib.parse.urljoin(path, link))
        if link.startswith("/") or target.startswith("/docs") and target != "/docs/style.css" and fragment not in ids.get(target, ()):
            broken.append((path, link))
    # A link to a file that the node does not serve becomes text.
    files = [title.partition(" in the source code")[0].partition("#")[0] for title in find_all("title", page)]
    broken += [(path, file) for file in files if not any((folder / file).exists() for folder in (ROOT, ROOT / "docs"))]
assert not broken, broken

for missing in "NONE.md", "..%2Fapi.key":
    assert fetch(f"{node.api}/docs/{missing}")[0] == 404


def follow(selector, title):
    tab.wait(selector, f"!!document.querySelector({selector!r})")
    tab.open(tab.run(f"document.querySelector({selector!r}).href"))
    tab.wait(title, f"document.title === '{title} · jotchain' && document.readyState === 'complete'")


tab = Explorer(Browser(), node)
tab.visit("#home")
follow(".side a[href='docs/']", "Documentation")
follow("main a[href='OPERATIONS.md']", "Monitoring and troubleshooting")
assert tab.run("getComputedStyle(document.body).display") == "grid", "the style sheet applies"
assert "jotchain resume" in tab.each("main code") and "Alerts" in tab.each("nav a")
follow("nav a[href='./']", "Documentation")
follow("main a[href='README.md']", "jotchain")
assert tab.each("img", "e.naturalWidth > 0") == [True]
assert not tab.complaints(), tab.complaints()
assert all(url.startswith((node.api, "data:")) for url in tab.requested()), tab.requested()

tab.run("document.body.append(Object.assign(document.createElement('script'), {text: 'window.ran = true'}))")
assert tab.run("typeof window.ran") == "undefined", "the content security policy applies"
