"""The link of a node behind a NAT names the peers that the node has reached.  So it works from outside, and after the
node has stopped.  The link follows changes of the node's address and of its peers."""
from netns.nodes import HostedNode, addresses_in, build_chain
from harness import wait_for, wait_for_same_head
from netns.namespaces import Host, Router, Switch

internet = Switch("203.0.113.0/24")
server = HostedNode("server", Host(internet)).store(build_chain()).start()
office = HostedNode("office", Host(Router(internet).lan)).start(link=server.magnet)


def wait_for_link(node, *named):
    def current_link():
        link = node.link()
        return link if addresses_in(link) == [other.address for other in named] else None
    return wait_for(f"the link of {node.name} to name {[other.name for other in named]}", current_link)


link = wait_for_link(office, office, server)
wait_for("the server to list the office", server.peers)
assert addresses_in(server.link()) == [server.address], "the office has only connected, as any stranger can"
office.kill()
newcomer = HostedNode("newcomer", Host(internet)).start(link=link)
wait_for_same_head([server, newcomer])

server.kill()
newcomer.host.line.change_address()
wait_for_link(newcomer, newcomer)
