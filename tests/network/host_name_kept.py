"""A node keeps the host name from its link for the next start, and looks it up again when the peer has moved."""
import socket

from netns.nodes import PORT, HostedNode, build_chain, wait_for_connections, with_addresses
from harness import FOLDER
from netns.namespaces import Host, Router, Switch, run, skip_without

# The router keeps the server from connecting to the office, and the nodes from finding each other by local search.
internet = Switch("203.0.113.0/24")
server = HostedNode("server", Host(internet)).store(build_chain()).start()
office = HostedNode("office", Host(Router(internet).lan))
hosts_file = FOLDER / "hosts"


def publish_address():
    hosts_file.write_text(f"{server.host.line.address} server.test\n")


def move_server():
    server.kill()
    server.host.line.change_address()
    server.start()
    publish_address()


publish_address()
with skip_without("another /etc/hosts"):
    run(f"mount --bind {hosts_file} /etc/hosts")  # only in the mount namespace of this test
    socket.gethostbyname("server.test")
office.start(link=with_addresses(server.magnet, f"server.test:{PORT}"))
wait_for_connections(office, server)

office.kill()
move_server()
office.start()
wait_for_connections(office, server)

move_server()
wait_for_connections(office, server)
