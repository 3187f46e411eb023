"""The application links to the documents.  The node serves each of them with its pictures, without scripts and without
other hosts, and every link between them leads to a page and a heading.  So does each address that a release served."""
import gzip
import html
import json
import re
import urllib.parse

from browser.devtools import Browser
from browser.explorer import Explorer
from harness import TESTS, create_network, fetch, wait_for

ROOT = TESTS.parent
# The documents that the releases eab3a6f, 54274d0, 62f6275, 6761c5f, 300bb13 and 80572ac served.
RELEASED = """
    0001-own-jose-profile 0002-state-as-immutable-trie 0003-own-logger 0004-pkcs11-without-engine
    0005-sqlite-for-the-read-model 0006-client-libraries 0007-openapi-from-the-table 0008-web-toolchain
    0009-state-as-base-and-log 0010-jemalloc 0011-toml-for-the-configuration 0012-prometheus-cpp 0013-libpq
    0014-demo-build 0015-engine-handlers ACCESS API ARCHITECTURE CERTIFICATES CHANGELOG CONFIGURATION CONTRACTS
    DIFFICULTY ERRORS FINALITY GLOSSARY HTTPS IMPORT KEYS METRICS MONITORING OPERATIONS POSTGRESQL PRIVATE_DATA
    PROTOTYPE README READ_MODEL SECURITY SIMULATED_ATTACKS SIZING SPEC STORAGE VERIFY
    ATTACHMENTS CHANGING_A_REGISTER CLOSED_NETWORKS CONSENSUS CONTAINERS DEVELOPING FILES FILE_STORAGE GETTING_STARTED
    INTEGRATION NOTARY ORGANISATIONS PERFORMANCE RECORDS REGISTERS SPREADSHEETS TEMPLATES UPGRADING VOUCHERS
    AUDITING COMMANDS HOW_IT_WORKS INSTALLING LIMITS MAIL PRODUCTION SIGN_ON WINDOWS_AND_MAC
    RIGHTS THREE_PEERS
    DOCUMENTS FACULTY FORMS RECORD_COMMANDS
    BEHAVIOUR BUTTONS HTTP"""
# Headings of a release that have another name now.
RENAMED = """
    ACCESS.md#members-and-signing-in ACCESS.md#members-and-admins ACCESS.md#turning-members-into-staff
    AUDITING.md#asking-for-a-statement CONTRACTS.md#computed-members PERFORMANCE.md#statements
    RECORDS.md#totals-groups-and-views UPGRADING.md#2-each-member-joins-with-the-same-wallet-file
    UPGRADING.md#3-the-admin-admits-the-members CHANGELOG.md#changes"""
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

moved = {name: f"/docs/{target}" for target, names in json.loads((ROOT / "web/moved_docs.json").read_text()).items()
         for name in names}
for name, address in moved.items():
    page, (target, fragment) = read(f"/docs/{name}"), urllib.parse.urldefrag(address)
    link = address.removeprefix("/docs/")
    assert f"0; url={link}" in find_all("content", page) and link in find_all("href", page), name
    assert fragment in ids.get(target, ()), (name, address)
for name in RELEASED.split():
    assert f"/docs/{name}.md" in pages or f"{name}.md" in moved, f"Add {name}.md to web/moved_docs.json."
for target, fragment in map(urllib.parse.urldefrag, RENAMED.split()):
    assert fragment in ids[f"/docs/{target}"], f"Keep the anchor {fragment} in {target}."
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
tab.open(f"{node.api}/docs/FINALITY.md")
wait_for("the redirect", lambda: tab.call("Target.getTargetInfo")["targetInfo"]["url"].endswith("/docs/CONSENSUS.md"))
tab.wait("the new page", "location.pathname === '/docs/CONSENSUS.md' && document.readyState === 'complete'")
assert not tab.complaints(), tab.complaints()
assert all(url.startswith((node.api, "data:")) for url in tab.requested()), tab.requested()

tab.run("document.body.append(Object.assign(document.createElement('script'), {text: 'window.ran = true'}))")
assert tab.run("typeof window.ran") == "undefined", "the content security policy applies"
