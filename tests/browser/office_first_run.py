"""A person creates a network in the browser with `jotchain setup`, lets a colleague in, and registers a student.
Nobody else can create the network, and a refused or interrupted attempt leaves none behind."""
# Threat: hijacked-setup
import atexit
import http.client
import json
import signal
import socket

from browser.devtools import Browser
from harness import ENV, FOLDER, Node, cache_passphrase_keys, fetch, wait_for
from browser.office import PASSPHRASE, WEN, Page
from browser.terminal import Setup
from key_limits import list_key_sizes

cache_passphrase_keys()

REQUEST = {"name": "Hijacked", "template": "none", "token": WEN.registration_request(WEN.name)}


def send(body, secret=None, member="detail", **headers):
    """Returns the status and a member of the answer."""
    connection = http.client.HTTPConnection(node.api.removeprefix("http://"), timeout=60)
    headers["Authorization"] = f"Bearer {node.address.split('/')[-1] if secret is None else secret}"
    connection.request("POST", "/setup", json.dumps(body), headers)
    response = connection.getresponse()
    return response.status, json.load(response).get(member, "")


def make_wallet(page, name):
    for label, text in ("Your name", name), ("Passphrase", PASSPHRASE), ("Repeat", PASSPHRASE):
        page.fill(label, text)
    return page.download("Make it and save the file")


def read_roles():
    return {wallet["name"]: wallet["roles"] for wallet in node.get("/v1/state/wallets").values()}


# The command is interrupted, and starts again with the same wallet.  The browser gets neither the secret in its
# arguments nor the port of the command.
first = Setup("office", "--no-open")
node_wallet = (first.home / "wallet.jwe").read_text()
first.kill(signal.SIGINT)
opener, opened = FOLDER / "opener", FOLDER / "opened"
opener.write_text(f'#!/bin/sh\n(echo "$@"; ls -l /proc/$$/fd; env) >{opened}.new; mv {opened}.new {opened}\n')
opener.chmod(0o700)
reserved = socket.socket()  # so that no connection of another test gets the port before the node listens on it
reserved.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEADDR, 1)
reserved.bind(("0.0.0.0", 0))
node = Setup("office", "--api", "0.0.0.0", "--api-name", "office.test", "--api-port", str(reserved.getsockname()[1]),
             env=ENV | {"BROWSER": str(opener)})
(host, port), redirect = node.api.removeprefix("http://").split(":"), node.home / "setup.html"
assert host.startswith("127.") and host + ":" not in first.api, "another user must not know the origin in advance"
wait_for("the browser", opened.exists)
assert opened.read_text().startswith(f"{redirect}\n") and redirect.stat().st_mode & 0o077 == 0
assert "socket:" not in opened.read_text() and PASSPHRASE not in opened.read_text()
assert (node.home / "wallet.jwe").read_text() == node_wallet

# Other machines, other users, other sites, a second command and invalid requests are refused.
assert socket.socket().connect_ex(("127.0.0.2", int(port))) != 0
for secret in "", first.address.split("/")[-1]:
    assert send(REQUEST, secret)[0] == 401
for headers in {"Host": f"evil.test:{port}"}, {"Origin": "https://evil.test"}, {"Sec-Fetch-Site": "cross-site"}:
    assert send(REQUEST, **headers)[0] == 403, headers
assert "in use" in node.cli("setup", "--no-open", code=3)
assert send("x" * 200_000)[0] == 413
forged = REQUEST["token"].rpartition(".")[0] + "." + "B" * 341 + "A"
for change, text in (({"name": 1}, "JSON object"), ({"roles": []}, "JSON object"), ({"name": "x" * 65}, "1 to 64"),
                     ({"token": "x"}, "rule"), ({"token": forged}, "signature")):
    status, detail = send(REQUEST | change)
    assert status == 400 and text in detail, (change, status, detail)
assert not list(node.home.glob("registration_blocks*"))

with socket.create_server(("127.0.0.1", 0)) as taken:
    assert "in use" in Node("late").cli("setup", "--no-open", "--api-port", taken.getsockname()[1], code=3)

# The page needs the link of this run.
browser = Browser()
page = Page(browser, node, first.address)
page.see("This link has ended. For a new one, run the command again.")
page.check_accessibility("setup_no_link")
page.open(redirect.as_uri())
page.click("Make it and save the file")
page.see("The name needs 1 to 64 characters.")
page.fill("Name of the network", "Ostervik University")
page.click("Faculty")
page.see("Only participants (recommended)")
page.check_accessibility("setup_name")
file = make_wallet(page, "Anna Lindqvist")
page.see(file.name)
page.check_accessibility("setup_confirm")
page.click("Back")
page.click("Continue")
page.see(file.name)

# The page loads nothing from the port of the node, which another user could take.  The command opens the office.
opened.unlink()
page.click("Create the network")
page.see("Your network is ready")
wait_for("the second tab", opened.exists)
setup_origin, node.api = node.api, (node.home / "api.url").read_text().strip()
assert opened.read_text().startswith(f"{node.api}/#sign-in/own\n") and "socket:" not in opened.read_text()
assert all(url.startswith(setup_origin) for url in page.requested() if url.startswith("http") and first.api not in url)
page.see(f"https://office.test:{node.api.rpartition(':')[2]}/#welcome/join")
page.see("browsers warn about it")
page.check_accessibility("setup_invite")
assert page.run("document.querySelector('a.main').href") == f"{node.api}/#sign-in/own"
assert page.run("!!document.querySelector('.qr')")
READS = ["reads_degree_awards_certificates", "reads_results", "reads_students", "reads_students_certificates"]
assert read_roles() == {"Anna Lindqvist": ["admin", "officer", *READS, "registrar"],
                        "Node 1": ["miner", "publisher", "reads_confidential_ballots", *READS, "witness"]}, read_roles()
requests = [event["params"]["request"] for event in browser.events if event["method"] == "Network.requestWillBeSent"]
posted, = (one["postData"] for one in requests if "/setup" in one["url"] and one["method"] == "POST")
assert set(json.loads(posted)) == {"closed", "name", "template", "token"} and PASSPHRASE not in posted
assert node.get("/v1/welcome")["closed"], "the page recommends a closed network"

# The link and the command work only once.
assert socket.socket().connect_ex((host, int(port))) != 0 and not redirect.exists()
assert "already belongs to a network" in node.cli("setup", "--no-open", code=2)

# The person needs nobody's approval to let a second admin in, and can read what she saves.
guest = Page(browser, node, "#welcome/join")
make_wallet(guest, "Ivo Petrov")
page.click("Go to your office")
page.see("Open your wallet")
assert page.run("document.querySelector('input[name=own]').checked"), "the tick of the setup counts"
page.click("This is my own computer")
page.open_wallet(file)
page.click("Answer")
page.click("It is the same")
page.click("Admin")
page.click("Let in")
guest.see("Ivo Petrov", ".me")
assert read_roles()["Ivo Petrov"] == ["admin"]
assert list_key_sizes(node) == {"Anna Lindqvist": 3072, "Ivo Petrov": 3072, "Node 1": 3072}
for address, rows in ("#home", ".feed"), ("#members", "tbody"), ("#rights", "tbody"), ("#change-log", "tbody"):
    page.go(address)
    page.see("Server", rows)
    assert "Node 1" not in page.text(), page.text()
page.go("#records/students")
page.click("Add student")
page.fill("ID", "S1")
page.fill("Name", "Zoë Ünal")
page.fill("Department", "Law")
page.click("Save")
page.see("Zoë Ünal Saved", ".toast")
page.see("All changes are saved", ".me")
page.go("#home")
page.see("Saved, no second copy yet", ".me")
page.reload()
page.open_wallet(file)
page.go("#records/students/S1")
page.see("Zoë Ünal", "h1")
assert "No peer is connected" not in json.dumps(node.status()), "the first node has never had one"

# The command that the page shows works with the wallet of the node.
page.go("#certified/students")
page.click("Set the address")
page.fill("Address", "https://example.edu/certificates")
page.click("Save")
page.see("jotchain site certificates")
node.cli("site", FOLDER / "certificates")
page.see("Last update of the website")

# A newcomer who could pass for the server causes a warning.  The page and the commands have different names for it.
for name in "Server", "NODE 1":
    make_wallet(Page(browser, node, "#welcome/join"), name)
    page.go("#members")
    page.click("It is the same", f"“{name}” asks to join")
    page.see("Let in", "dialog")
    assert "Somebody else already has this name" in page.text("dialog"), name
    page.click("Cancel")

# With --detach, the page gets the link too, and the node keeps no port of the page.
node = Setup("detached", "--no-open", "--detach")
host, port = node.api.removeprefix("http://").split(":")
atexit.register(node.cli, "stop")
link = send(REQUEST, member="link")[1]
assert node.process.wait(300) == 0 and link == (node.home / "api.url").read_text().strip() + "/#sign-in"
assert fetch(link)[0] == 200 and socket.socket().connect_ex((host, int(port))) != 0
