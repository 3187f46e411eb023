"""A node that may send only HTTPS asks a closed network to admit it, and another one starts from a snapshot.  A direct
connection replaces a tunnel.  An announced origin in the intranet is dialled only if the operator allows it."""
# Threat: announced-address
import re
import socket
import subprocess

from netns.nodes import HostedNode

from harness import course, wait_for, wait_for_same_head
from histories import WRITER, wait_for_status
from netns.caddy_hosts import INTERNET, add_host_name, start_behind_caddy
from netns.namespaces import Host, Router

router = Router(INTERNET)


def list_ways(node):
    return {site["name"]: site.get("way") for site in node.get("/v1/sites", signed_in=True)["sites"]}


founder = start_behind_caddy(HostedNode("founder", Host(INTERNET)).create_network(closed=True), "--alone", mine=True)
assert "&x.https=https://founder.test" in founder.magnet.replace("%3A", ":").replace("%2F", "/")

office = HostedNode("office", Host(router.lan))
with office.host.entered():
    office.launch("--only", link=founder.magnet, mine=False, environment={"https_proxy": "http://127.0.0.1:1"})
assert "https://founder.test: " in (text := wait_for("the report", lambda: office.event("waiting"))["text"]), text
assert "Check the proxy in https_proxy" in text, text
office.kill()
office.cli("wallet", "new", "--name", "office")
with office.host.entered():
    office.launch("--member", link=founder.magnet, mine=False)
code = wait_for("the refusal", lambda: office.event("not_admitted"))["code"]
assert code in office.cli("status", code=1)
wait_for("the request", lambda: code in founder.cli("admit"))
founder.cli("admit", code, "--role", "registrar")
wait_for_same_head([founder, office.wait_until_ready()])  # It begins without the blocks that have the functions.
office.cli("submit", "--final", course(1))
wait_for("the way", lambda: list_ways(founder).get("office") == "https")
wait_for("the addresses", lambda: (office.peers(), founder.peers()) == ({"https://founder.test"},
                                                                       {f"{router.line.address}:443"}))
assert not re.search(r"127\.20[12]\.", (office.home / "peers.json").read_text() + founder.link() + office.link())

office.kill()
office.start("--member")
wait_for("the tunnel after a restart", lambda: office.peers() == {"https://founder.test"})
founder.host.run("nft flush chain ip firewall incoming")
wait_for("a direct connection alone", lambda: office.peers() == {founder.address})
office.cli("submit", "--final", course(2))

# A member's origin leads to another machine of the office.
printer, partner = Host(router.lan), HostedNode("partner", Host(INTERNET))
add_host_name(printer, "partner.test")
with printer.entered():
    listener = socket.create_server(("", 443))
partner.cli("wallet", "new", "--name", "partner")
with partner.host.entered():
    partner.launch("--member", "--api-origin", "https://partner.test", link=founder.magnet, mine=False)
founder.cli("admit", wait_for("the refusal", lambda: partner.event("not_admitted"))["code"], "--role", "registrar")
wait_for("the origin", lambda: "partner.test" in (office.home / "peers.json").read_text())
partner.kill()
wait_for("the warning", lambda: any(event.get("origin") == "https://partner.test" and "--private-peers" in event["text"]
                                    for event in office.events()))
listener.setblocking(False)
try:
    raise AssertionError(f"{listener.accept()[1]} has connected")
except BlockingIOError:
    office.kill()
office.start("--member", "--private-peers")
listener.settimeout(300)
assert listener.accept()[1][0] == office.host.line.address
for node in founder, office:
    node.kill()

source, newcomer = HostedNode("source", Host(INTERNET)), HostedNode("newcomer", Host(router.lan))
source.home.mkdir(0o700)
subprocess.run([WRITER, source.home], check=True)
start_behind_caddy(source)
wait_for("the snapshot", lambda: source.event("snapshot_shared"))
newcomer.start("--peer", "HTTPS://Source.test:443/", link=re.sub(r"&x\.(pe|https)=[^&]+", "", source.magnet))
assert newcomer.event("snapshot")
wait_for("the history", lambda: newcomer.event("history_validated"))
wait_for_status(newcomer, "the last block", lambda status: status["head"] == source.head()["head"])
