"""Nodes whose machines all get new addresses find each other in the local network.  Nodes with --no-lsd and nodes that
listen on loopback do not take part in the search."""
from netns.nodes import HostedNode, build_chain, wait_for_connections
from harness import wait_for
from netns.namespaces import Host, Router, Switch

LSD_PORT = 6771
lan = Router(Switch("203.0.113.0/24")).lan
chain = build_chain()
first, second, late, switched_off, loopback = (
    HostedNode(name, Host(lan)).store(chain) for name in ("first", "second", "late", "switched_off", "loopback"))
first.start()
second.start(link=first.magnet)
wait_for_connections(first, second)

# The lines are down meanwhile, so that neither node can reach the old address of the other.
for node in first, second:
    node.host.line.drop()
    node.host.line.change_address()
for node in first, second:
    node.host.line.restore()
switched_off.start("--no-lsd", link=first.magnet)
loopback.start(listen="127.0.0.1", link=first.magnet)
wait_for_connections(first, second)

# The first node has started without addresses of peers, so it does not search.  It still answers a node that does.
second.kill()
late.start(link=first.magnet)
wait_for_connections(late, first)

for node, takes_part in (late, True), (switched_off, False), (loopback, False):
    wait_for(f"{node.name} to have a socket for the search: {takes_part}",
             lambda: bool(node.host.run(f"ss --no-header --udp --all sport = {LSD_PORT}")) == takes_part)
assert not switched_off.peers() and not loopback.peers()
