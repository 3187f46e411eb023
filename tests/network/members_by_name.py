"""Nodes save the names that members announce.  With them, they find a partner that has moved after the founder is gone.
A name that leads into the own intranet is dialled only if the operator allows it."""
# Threat: announced-address
import socket

from netns.nodes import PORT, create_members, wait_for_connections, with_addresses
from harness import FOLDER, wait_for
from netns.namespaces import Host, Router, Switch, run, skip_without

internet = Switch("203.0.113.0/24")
router = Router(internet)
founder, partner, office = create_members(Host(internet), Host(internet), Host(router.lan))
printer = Host(router.lan)
hosts_file = FOLDER / "hosts"


def publish_address(host):
    hosts_file.write_text(f"{host.line.address} partner.test\n")


def start_partner():
    partner.start("--member", "--announce", f"partner.test:{PORT}", link=link)


publish_address(partner.host)
with skip_without("another /etc/hosts"):
    run(f"mount --bind {hosts_file} /etc/hosts")  # only in the mount namespace of this test
    socket.gethostbyname("partner.test")
link = with_addresses(founder.start(mine=True).magnet, founder.address)
start_partner()
office.start("--member", link=link)
wait_for("the name", lambda: "partner.test" in (office.home / "peers.json").read_text())
for node in founder, partner, office:
    node.kill()

partner.host.line.change_address()
publish_address(partner.host)
start_partner()
office.start("--member")
wait_for_connections(office, partner)

# The name now leads to another machine of the office.
partner.kill()
publish_address(printer)
with printer.entered():
    listener = socket.create_server(("", PORT))
listener.settimeout(5)
assert f"partner.test:{PORT}" in wait_for("the warning", lambda: office.event("private_address"))["text"]
try:
    raise AssertionError(f"{listener.accept()[1]} has connected")
except TimeoutError:
    office.kill()
office.start("--member", "--private-peers")
listener.settimeout(60)
assert listener.accept()[1][0] == office.host.line.address
