"""A node of a closed network that was off while its only peer got a new key catches up.  The question that it asks
an unproved peer shows nothing of its chain, and does not depend on what this peer claims."""
# Threat: closed-gossip
from harness import TESTS, Node, course, create_network, wait_for, wait_until_idle
from hostile import HostilePeer

founder, stale, relay = create_network("closed", 3, closed=True)
founder.start("--alone")
for node in stale, relay:
    node.start(link=founder.magnet, mine=False)
founder.cli("submit", course(1))
wait_until_idle([founder, stale, relay])
stale.kill()

other = Node("other")
other.cli("wallet", "import", TESTS / "keys/erin.pem")
relay.cli("wallet", "set-key", other.home / "wallet.jwe")
relay.kill()
(other.home / "wallet.jwe").rename(relay.home / "wallet.jwe")
other.cli("wallet", "import", TESTS / "keys/frank.pem")
relay.cli("wallet", "set-key", other.home / "wallet.jwe", "--node", founder.api)  # its login ends meanwhile
(other.home / "wallet.jwe").rename(relay.home / "wallet.jwe")
relay.start(mine=False, port=relay.port)
founder.cli("submit", course(2))
head = wait_until_idle([founder, relay])
founder.kill()

stale.start("--peer", f"127.0.0.1:{relay.port}", mine=False)
wait_for("the stale node to catch up", lambda: stale.head() == head)
wait_for("the new key to count", lambda: any("wallet" in peer for peer in stale.status()["peers"]))

ids = {bytes.fromhex(stale.get(f"/v1/blocks/{height}")["id"]) for height in range(1, head["height"] + 1)}
for work in 1, 1 << 100:
    stranger = HostilePeer(stale, hello={"height": 1, "work": work.to_bytes(16, "big")})
    locator = stranger.receive("get_headers", 300)["locator"]
    assert len(locator) == 4 * 32 and not any(block in locator for block in ids)
    stranger.close()
