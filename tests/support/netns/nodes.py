"""Runs the nodes of tests/support/harness.py on the hosts of namespaces.py.

Import this module first.  It moves the program into its own namespaces."""
import re
import time

from harness import TESTS, Node, create_network, fetch, wait_for
from compose import ChainBuilder, Signer
from homes import write_blocks
from netns.namespaces import isolate

isolate()

PORT = 6881
FOUNDER_KEY = TESTS / "keys/founder.pem"


class HostedNode(Node):
    """A node on a host.  By default, it listens on all IPv4 addresses and needs no wallet."""

    def __init__(self, name, host):
        super().__init__(name)
        self.host = host

    @property
    def address(self):
        address = self.host.line.address
        return f"[{address}]:{self.port}" if ":" in address else f"{address}:{self.port}"

    def start(self, *arguments, listen="0.0.0.0", port=PORT, mine=False, link=None):
        rate = [] if "--api-rate" in arguments else ["--api-rate", 0]
        with self.host.entered():
            return super().start("--listen", listen, *rate, *arguments, port=port, mine=mine, link=link)

    def get(self, path, signed_in=False):
        with self.host.entered():
            return super().get(path, signed_in)

    def fetch(self, path, body=None):
        with self.host.entered():
            return fetch(self.api + path, body)

    def cli(self, *arguments, code=0):
        with self.host.entered():
            return super().cli(*arguments, code=code)

    def reserve_port(self):
        """Does nothing, because no other test can use the ports of the host."""

    def link(self):
        """Returns the current magnet link.  `magnet` is the one from the start."""
        return self.get("/v1/network")["magnet"]

    def peers(self):
        return {peer["address"] for peer in self.status()["peers"]}

    def has_course(self, number):
        return self.fetch(f"/v1/state/courses/C{number:03}")[0] == 200

    def store(self, chain):
        """Writes a chain of `build_chain` to the data directory."""
        return write_blocks(self, chain)


def create_members(*hosts):
    """Like `create_network`, with one node on each host."""
    return [HostedNode(node.name, host) for node, host in zip(create_network("test", len(hosts)), hosts)]


def build_chain(blocks=1, transactions=0):
    """Returns a chain with this number of blocks after block 2.  Each has this number of transactions of 6 kB.  This
    is much faster than a miner, whose wallet must be encrypted and decrypted."""
    founder = Signer.read(FOUNDER_KEY)
    chain = ChainBuilder(founder, iat=int(time.time()) - 3_600)
    chain.add()
    chain.add()
    action = {"action": "set_roles", "wallet": founder.kid, "give": ["registrar"], "take": []}
    for _ in range(blocks):
        chain.add(*(chain.transaction(founder, *[action] * 35) for _ in range(transactions)))
    return chain


def addresses_in(link):
    return re.findall(r"&x\.pe=([^&]+)", link)


def with_addresses(link, *addresses):
    """Returns the link with only these addresses."""
    return re.sub(r"&x\.pe=[^&]+", "", link) + "".join(f"&x.pe={address}" for address in addresses)


def wait_for_connections(node, *others):
    """Waits until the node is connected to the current addresses of the others."""
    wait_for(f"{node.name} to be connected to {', '.join(other.name for other in others)}",
             lambda: node.peers() >= {other.address for other in others})


def wait_for_courses(nodes, *numbers):
    wait_for(f"all nodes to have the courses {numbers}",
             lambda: all(node.has_course(number) for node in nodes for number in numbers))
