"""A node fetches a block that a peer announces during a download.  The peer never repeats its `hello`, so the node must
ask again by itself."""
import contextlib
import hashlib
import threading

from netns.nodes import HostedNode, build_chain
from harness import wait_for
from hostile import HostilePeer
from netns.namespaces import Host, Switch

chain = build_chain()
node = HostedNode("node", Host(Switch("203.0.113.0/24"))).store(chain).start()
for _ in range(3):
    chain.add()


def tokens_by_id():
    """The blocks are empty, so each consists only of its token."""
    return {hashlib.sha256(token.encode()).digest(): token for token, in chain.lines}


def split_ids(text):
    return [text[at:at + 32] for at in range(0, len(text), 32)]


def receive_block_request():
    """Answers requests for headers until the node requests blocks.  Returns the ids of these blocks."""
    while (message := peer.receive(seconds=300))["t"] != b"get_blocks":
        if message["t"] == b"get_headers":
            tokens = tokens_by_id()
            height = list(tokens).index(split_ids(message["locator"])[0])
            peer.send("headers", tokens=list(tokens.values())[height + 1:], more=0)
    return split_ids(message["ids"])


def send_blocks(ids):
    peer.send("blocks", first=ids[0], lines=[tokens_by_id()[block] for block in ids], **{"from": 0})


def serve_blocks():
    with contextlib.suppress(AssertionError, OSError):  # the connection closes when the test ends
        while True:
            send_blocks(receive_block_request())


with node.host.entered():
    peer = HostilePeer(node, hello={"height": chain.tip.height, "head": bytes.fromhex(chain.tip.id),
                                    "work": chain.tip.work.to_bytes(16, "big")})
requested = receive_block_request()
chain.add()
peer.send("head", token=chain.lines[-1][0], entries=[])
send_blocks(requested)
threading.Thread(target=serve_blocks, daemon=True).start()
wait_for("the node to have the announced block", lambda: node.status()["head"] == chain.tip.id)
