"""Two new nodes behind NAT reach each other only through a node of 0.7.0, which takes no part in the roll call.  They
work, and claim nothing that they cannot know.  After its upgrade, they see each other."""
import signal

from netns.nodes import HostedNode
from harness import Node, course, wait_for, wait_until_idle
from netns.namespaces import Host, Router, Switch
from releases.programs import NEW, unpack_program, using


def read_sites(node):
    assert node.fetch("/v1/sites")[0] == 401, "The table needs a login, also in an open network."
    with node.host.entered():
        return Node.get(node, "/v1/sites", signed_in=True)


def describe(node):
    return {site["name"]: (site["presence"], "release" in site) for site in read_sites(node)["sites"]}


OLD = unpack_program("80572ac")
internet = Switch("203.0.113.0/24")
hub = HostedNode("hub", Host(internet))
east, west = (HostedNode(name, Host(Router(internet).lan)) for name in ("east", "west"))
wallets = [word for node in (east, west) for word in node.new_wallet("miner,witness,registrar")]
using(OLD, hub).create_network("mixed", "--interval", 1, *wallets).start(mine=True)
for one in east, west:
    using(NEW, one).start(mine=True, link=hub.magnet)
wait_for("three witnesses", lambda: east.status()["finality"]["voters"] == 3)
assert "final after" in east.cli("submit", "--final", course(1))
wait_until_idle([hub, east, west])

expected = {"hub": ("present", False), "east": ("present", True), "west": ("unknown", False)}
wait_for("the table", lambda: describe(east) == expected)
assert not read_sites(east)["complete"] and "may_fail" not in read_sites(east)
wait_for("the old release", lambda: any("old" in site for site in read_sites(east)["sites"]))
assert "release 0.7.0 or older" in east.cli("status")
assert not [event for node in (hub, east, west) for event in node.events() if event["event"] == "disconnected"]

hub.kill(signal.SIGTERM)
hub.start(mine=True)
wait_for("all sites", lambda: set(describe(east).values()) == {("present", True)})
wait_for("the reserve", lambda: read_sites(west).get("may_fail") == 0)
