"""A node accepts the client of hostile.py and answers its messages."""
from harness import create_network, wait_for
from hostile import HostilePeer

node = create_network()[0].start()
peer = HostilePeer(node)
assert peer.receive("hello")["network"] == bytes.fromhex(node.network)
wait_for("the node to count the client", lambda: node.status()["ready_peers"] == 1)
peer.send("get_headers", locator=[peer.network])
assert peer.receive("headers")["tokens"]
peer.send_body(b"not a message")
peer.wait_closed()
