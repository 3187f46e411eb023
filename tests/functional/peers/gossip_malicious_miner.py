"""Nodes forward a block before they execute it.  If it is invalid, they stay connected to each other."""
# Threat: invalid-forwarded-blocks
from harness import Node, wait_for, wait_for_peers
from homes import build_final_chain, write_blocks
from hostile import HostilePeer, TlsIdentity, entry_ids

chain = build_final_chain(2)
first = write_blocks(Node("first"), chain).start(mine=False)
second = write_blocks(Node("second"), chain).start("--peer", f"127.0.0.1:{first.port}", mine=False)
wait_for_peers(first, second)


def connect(node, knows_new_block):
    """Returns a peer with the same head as the node, after the node has handled its `hello`."""
    peer = HostilePeer(node, hello={"head": bytes.fromhex(chain.tip.id), "height": 2}, identity=TlsIdentity(),
                       knows_new_block=knows_new_block)
    peer.send("get_headers", locator=[peer.network])
    peer.receive("headers", 300)
    return peer


def next_message(peer):
    while (message := peer.receive(seconds=300))["t"] == b"hello":
        pass
    return message


miner, new_peer, old_peer = connect(first, True), connect(second, True), connect(second, False)
invalid, valid = chain.block(["junk"])[0], chain.block()[0]
for token, entry in (invalid, "junk"), chain.block(["more junk"]):
    miner.send("new_block", token=token, entries=entry_ids([entry]))
    miner.send("new_block_entries", tokens=[entry])
miner.send("head", token=valid, entries=[])

# Only the first invalid block travels, and only to peers that know the message.
assert next_message(new_peer)["token"] == invalid.encode()
assert next_message(new_peer) == {"t": b"new_block_entries", "tokens": [b"junk"]}
for peer in new_peer, old_peer:
    assert next_message(peer) == {"t": b"head", "token": valid.encode(), "entries": b""}
wait_for("the valid block", lambda: second.status()["height"] == 3)
assert not first.event("disconnected") and not second.event("disconnected")
assert sum("has signed a block that this node refuses" in str(event) for event in first.events()) == 1
