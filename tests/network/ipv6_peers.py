"""Nodes that have only IPv6 learn of each other from the first node, and continue without it.  With `--listen ::`, a
node accepts IPv6 and IPv4 on the same port, and its link names both addresses."""
import shutil

from netns.nodes import HostedNode, addresses_in, build_chain, wait_for_connections, with_addresses
from harness import wait_for_same_head
from netns.namespaces import Host, Line, Switch

ipv6, ipv4 = Switch("2001:db8::/64"), Switch("203.0.113.0/24")
first, second, third = (HostedNode(name, Host(ipv6)) for name in ("first", "second", "third"))
ipv4_line = Line(first.host, ipv4)
first.store(build_chain()).start("--no-lsd", listen="::", port=-1)
ipv4_address = f"{ipv4_line.address}:{first.port}"
assert set(addresses_in(first.magnet)) == {first.address, ipv4_address}, first.magnet

second.start("--no-lsd", listen="[::]", link=first.magnet)
assert addresses_in(second.magnet)[0] == second.address, second.magnet
wait_for_connections(first, second)
third.start("--no-lsd", listen=third.host.line.address, link=first.magnet)
wait_for_connections(second, third)
wait_for_connections(third, second)
old = HostedNode("old", Host(ipv4)).start(link=with_addresses(first.magnet, ipv4_address))
wait_for_same_head([first, second, third, old])

first.kill()
third.kill()
(third.home / "blocks.log").unlink()
shutil.rmtree(third.home / "state", ignore_errors=True)
third.start("--no-lsd", listen="::")
wait_for_same_head([second, third])
