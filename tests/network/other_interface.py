"""With `--listen 0.0.0.0`, a node accepts a peer that comes through another interface than that of the dialled address,
as from a container or a VPN."""
from netns.nodes import HostedNode, build_chain, with_addresses
from harness import wait_for_same_head
from netns.namespaces import Host, Line, Switch

server = HostedNode("server", Host(Switch("203.0.113.0/24")))
containers = Switch("172.17.0.0/24")
containers.gateway = Line(server.host, containers).address
server.store(build_chain()).start("--no-lsd")
peer = HostedNode("peer", Host(containers)).start("--no-lsd", link=with_addresses(server.magnet, server.address))
wait_for_same_head([server, peer])
assert server.address in peer.peers()
