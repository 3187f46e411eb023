"""A node announces itself to each tracker, and says which ones fail or cannot be reached from its address."""
import http.server
import subprocess
import threading

from netns.nodes import HostedNode, build_chain

# isort: split
from harness import ENV, JOTCHAIN, wait_for
from netns.namespaces import Host, Switch

lan = Switch("203.0.113.0/24")
tracker_host, host = Host(lan), Host(lan)


class Tracker(http.server.BaseHTTPRequestHandler):
    def do_GET(self):
        self.server.announces += 1
        self.send_response(200)
        self.send_header("Content-Length", len(self.server.answer))
        self.end_headers()
        self.wfile.write(self.server.answer)

    def log_message(self, *arguments):
        pass


def start_tracker(answer):
    with tracker_host.entered():
        server = http.server.ThreadingHTTPServer((tracker_host.line.address, 0), Tracker)
    server.answer, server.announces = answer, 0
    server.url = "http://{}:{}/announce".format(*server.server_address)
    threading.Thread(target=server.serve_forever, daemon=True).start()
    return server


def start_node(name, urls, *arguments, **options):
    return HostedNode(name, host).store(chain).start(*(f"--tracker={url}" for url in urls), *arguments, **options)


def texts(node, name):
    return {event["tracker"]: event["text"] for event in node.events() if event["event"] == name}


NO_PEERS = b"d8:intervali1800e5:peers0:e"
REFUSAL = b"d14:failure reason12:not listed\n\xff8:intervali1ee"
first, second, refusing = map(start_tracker, (NO_PEERS, NO_PEERS, REFUSAL))
errors = {refusing.url: "not listed", f"http://{tracker_host.line.address}:9/announce": "refused",
          "ftp://example/announce": "unsupported"}
chain = build_chain()

node = start_node("open", [first.url, second.url, *errors])
wait_for("both trackers to get an announce", lambda: first.announces and second.announces)
wait_for("the errors", lambda: texts(node, "tracker_failed").keys() >= errors.keys())
assert all(error in texts(node, "tracker_failed")[url] for url, error in errors.items()), node.events()
wait_for("the status to name the cause", lambda: "A tracker fails" in str(node.status()["advice"]))
refusing.answer = NO_PEERS
wait_for("the tracker to work again", lambda: refusing.url in texts(node, "tracker_recovered"))
assert texts(node, "tracker_failed").keys() == errors.keys() and not node.event("listens_locally")
node.kill()

local = start_node("local", [first.url], "--dht", listen="127.0.0.1")
assert "--tracker, --dht cannot leave this machine" in local.event("listens_locally")["text"]
assert "--upnp cannot leave this machine" in subprocess.run(
    [JOTCHAIN, "config", "check", "--upnp"], env=ENV, capture_output=True, text=True, check=True).stderr
