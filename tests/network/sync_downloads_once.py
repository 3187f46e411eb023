"""A newcomer with five peers receives at most 1.2 times the size of the chain, including all headers of packets."""
from netns.nodes import HostedNode, build_chain, with_addresses
from harness import wait_for_same_head
from netns.namespaces import Host, Switch

internet = Switch("203.0.113.0/24")
chain = build_chain(blocks=50, transactions=10)
peers = [HostedNode(f"peer{number}", Host(internet)).store(chain).start() for number in range(5)]
newcomer = HostedNode("newcomer", Host(internet))
newcomer.host.line.limit("20mbit")  # otherwise, one peer could send everything before the others are connected
newcomer.start(link=with_addresses(peers[0].magnet, *(peer.address for peer in peers)))
assert wait_for_same_head([peers[0], newcomer])["head"] == chain.tip.id
ratio = newcomer.host.line.received_bytes() / len(chain.text())
print(f"The newcomer received {ratio:.3f} times the size of the chain.")
assert ratio <= 1.2
