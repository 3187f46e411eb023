"""Two offices behind NAT share names through a public node that may read nothing, even if they are never online at
the same time."""
# Threat: lost-values
import json

from netns.nodes import HostedNode, PORT
from harness import create_network, student, wait_for
from netns.namespaces import Host, Router, Switch
from wallets import Wallet

clerk, provider = Wallet("alice"), Wallet("bob")
founder, = create_network("nat", 1, *clerk.registration("reads_students,registrar"), *provider.registration("hosting"))
internet = Switch("203.0.113.0/24")
first, second = (HostedNode(name, Host(Router(internet).lan)) for name in (founder.name, "office"))
server = HostedNode("server", Host(internet))
second.cli("wallet", "import", clerk.file)
server.cli("wallet", "import", provider.file)


def register(number, name):
    with first.host.entered():
        clerk.submit(first, json.loads(student(number, name)))


def wait_for_status(node, **expected):
    wait_for(f"{node.name} to have {expected}", lambda: expected.items() <= node.status()["private"].items())


first.start("--peer", f"{server.host.line.address}:{PORT}", mine=True)
register(1, "Zoë")
server.start("--member", link=first.magnet)
second.start("--member", link=server.magnet)
wait_for_status(second, values=1)

second.kill()
register(2, "Yan")
wait_for_status(first, values=2, only_here=0)
wait_for("the server to have the record", lambda: server.fetch("/v1/state/students/S002")[0] == 200)
first.kill()
second.start("--member")
wait_for_status(second, values=2, is_current=True)
assert '"Yan"' in second.cli("state", "students", "S002")
assert server.status()["private"]["values"] == 0 < server.status()["private"]["held_for_others"]
