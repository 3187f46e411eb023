"""Two nodes with the same private address behind two NATs work together through one public node."""
from netns.nodes import PORT, HostedNode, create_members, wait_for_courses
from harness import course, wait_for_same_head
from netns.namespaces import Host, Router, Switch

internet = Switch("203.0.113.0/24")
miner, registrar = create_members(Host(Router(internet).lan), Host(Router(internet).lan))
server = HostedNode("server", Host(internet))
miner.start("--peer", f"{server.host.line.address}:{PORT}", mine=True)
server.start(link=miner.magnet)  # it cannot reach the miner, and waits until the miner connects
registrar.start(link=server.magnet)
assert miner.address == registrar.address

registrar.cli("submit", "--no-wait", course(1))
wait_for_courses([miner, server, registrar], 1)
wait_for_same_head([miner, server, registrar])
