"""TypeScript accepts the web application, its first page is small, and the package names the authors of its code."""
import json
import re
import subprocess

from browser.devtools import Browser
from browser.explorer import Explorer
from harness import TESTS, create_network
from browser.office import Page
from foreign import npm

FIRST_PAGE_BYTES_MAX = 60_000
WEB = TESTS.parent / "web"

npm.install()
subprocess.run([WEB / "install"], check=True)
subprocess.run([npm.TREE / "node_modules/.bin/tsc", "--project", WEB], check=True)

notices = (TESTS.parent / "packaging/copyright").read_text()
for path, package in json.loads((WEB / "package-lock.json").read_text())["packages"].items():
    if path:
        assert "MIT" in package["license"].split(" OR ") and package["integrity"] and "resolved" not in package, path
    if path and not package.get("dev"):  # no code of a build tool is in the program
        holder = re.search(r"Copyright \(c\) (.*)", min((WEB / path).glob("LICENSE*")).read_text())[1]
        assert holder in notices and path.removeprefix("node_modules/") in notices, f"packaging/copyright lacks {path}"

browser, node = Browser(), create_network()[0].start("--alone", "--api-rate", 0)
page = Explorer(browser, node)
page.visit("#home")
sizes = page.run("performance.getEntries().filter(({entryType, name}) => entryType === 'navigation' || "
                 "name.includes('/app/')).map((file) => file.encodedBodySize)")
total = (npm.TREE.parent / "web/app.pack").stat().st_size + (WEB / "index.html").stat().st_size
print(f"The first page loads {sum(sizes):,} bytes in {len(sizes)} files. All pages and languages have {total:,}.")
assert len(sizes) >= 3 and all(sizes) and sum(sizes) < FIRST_PAGE_BYTES_MAX, sizes

# A page whose script does not arrive says so, and works after a reload.
page = Page(browser, node)
page.call("Network.enable")
# The blocked address must not affect the start of the page.
page.wait_until("the stream of events", lambda: page.run("true") and any(
    event["method"] == "Network.responseReceived" and event["sessionId"] == page.session
    and "/v1/events" in event["params"]["response"]["url"] for event in browser.events))
page.call("Network.setBlockedURLs", urls=["*/app/*"])
page.go("#guide")
page.see("This page could not be loaded.")
page.call("Network.setBlockedURLs", urls=[])
page.click("Reload")
page.see_no("This page could not be loaded.")
page.wait("the guide", "!!document.querySelector('main h1')")
