"""A web page of another site is open in Chromium on the node's machine. It can neither read from the
API nor send commands, even if its own name suddenly resolves to 127.0.0.1 (DNS rebinding). A link on
it can still open the node's page."""
# Threat: cross-site
import http.server
import json
import threading

from browser.devtools import Browser, Tab
from harness import create_network, student


class Foreign(http.server.BaseHTTPRequestHandler):
    """Serves the same page at every address."""

    def do_GET(self):
        page = f'<!DOCTYPE html><title>foreign</title><a href="{node.api}/#records/students">registry</a>'.encode()
        self.send_response(200)
        self.send_header("Content-Type", "text/html")
        self.send_header("Content-Length", str(len(page)))
        self.end_headers()
        self.wfile.write(page)

    def log_message(self, *_):
        pass


node = create_network()[0].start("--alone")
node.cli("submit", student(1, department="Music"))
server = http.server.ThreadingHTTPServer(("127.0.0.1", 0), Foreign)
threading.Thread(target=server.serve_forever, daemon=True).start()
browser = Browser("--host-resolver-rules=MAP evil.example 127.0.0.1")
tab = Tab(browser)
foreign = f"http://evil.example:{server.server_port}/"
tab.open(foreign)
tab.wait("the foreign page", "document.title === 'foreign'")


def fetched(url, **options):
    """What the page can read: type, status and text of the response, or that there is none."""
    return tab.run(f"fetch({json.dumps(url)}, {json.dumps(options)}).then(async (answer) => "
                   "[answer.type, answer.status, await answer.text()], () => 'no answer')")


# From another origin, the page can read nothing, and the node executes nothing.
assert fetched(node.api + "/v1/status") == "no answer"
assert fetched(node.api + "/v1/status", mode="no-cors") == ["opaque", 0, ""]
export = {"method": "POST", "body": '{"from":0,"to":2}'}
assert fetched(node.api + "/v1/exports", **export) == "no answer"
assert fetched(node.api + "/v1/exports", **export, mode="no-cors") == ["opaque", 0, ""]
assert not (node.home / "blocks.txt").exists(), "a foreign page has made the node export blocks"

# DNS rebinding: for the browser, the node now has the same origin as the foreign page.
port = node.api.rsplit(":", 1)[1]
tab.open(f"http://evil.example:{port}/v1/status")
tab.wait("the refusal", "document.body?.innerText.includes('does not answer requests for the host')")
kind, status, text = fetched("/v1/state/students/S001")
assert (kind, status) == ("basic", 403) and "Music" not in text, text
kind, status, _ = fetched("/v1/exports", **export, headers={"Content-Type": "application/json"})
assert (kind, status) == ("basic", 403) and not (node.home / "blocks.txt").exists()

# A link opens the node's page, which reads the API as before.
tab.open(foreign)
tab.wait("the foreign page", "document.title === 'foreign'")
tab.run("document.querySelector('a').click()")
tab.wait("the student", "document.querySelector('tbody')?.innerText.includes('Music')")
assert tab.run("location.origin") == node.api
