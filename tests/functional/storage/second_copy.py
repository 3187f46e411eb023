"""Two nodes with one wallet stop mining and voting when they meet, even after a restart, until the operator resumes
one.  A stranger cannot cause this with the tokens or the bytes of the node."""
# Threat: second-copy, false-second-copy
import contextlib
import os
import re
import shutil
import signal
import socket
import threading

from harness import Node, course, wait_for, wait_for_same_head, wait_until_idle
from hostile import EXTENDED, GOSSIP, IDENTITY, HostilePeer
from wallets import Key

node = Node("original").create_network("copies", "--interval", 1, key="founder")


def second_copy_of(one):
    return one.status().get("second_copy")


def check_refused(token):
    with contextlib.suppress(ConnectionError):
        HostilePeer(node, token=token).wait_closed(300)


def read_token():
    peer = HostilePeer(node)
    token = peer.receive("identity", 300)["token"].decode()
    peer.close()
    return token


def forward_as_another_node(source, target, kinds):
    """Replaces the ids by which a node would recognise itself before TLS.  Adds the kind of each packet to `kinds`."""
    with contextlib.suppress(OSError), source.makefile("rb") as stream:
        target.sendall(stream.read(68)[:48] + os.urandom(20))
        while prefix := stream.read(4):
            packet = stream.read(int.from_bytes(prefix, "big"))
            kinds.add(packet[:2])
            target.sendall(prefix + re.sub(rb"(?s)4:node16:.{16}", b"4:node16:" + b"x" * 16, packet))
    with contextlib.suppress(OSError):
        target.shutdown(socket.SHUT_RDWR)


def connect_to_itself(listener):
    """Leads a connection of the node back to it, until the node closes it.  Returns True if TLS has begun."""
    pair, kinds = (listener.accept()[0], socket.create_connection(("127.0.0.1", node.port))), set()
    threading.Thread(target=forward_as_another_node, args=(*pair, set()), daemon=True).start()
    answers = threading.Thread(target=forward_as_another_node, args=(*pair[::-1], kinds), daemon=True)
    answers.start()
    wait_for("the node to close the connection", lambda: not answers.is_alive() or second_copy_of(node))
    return bytes([EXTENDED, GOSSIP]) in kinds


# A stranger replays a token from before a restart and the current one, forges one, and connects the node to itself.
node.start()
old_token = read_token()
node.kill(signal.SIGTERM)
with socket.create_server(("127.0.0.1", 0)) as mirror:
    mirror.settimeout(300)
    node.start("--peer", f"127.0.0.1:{mirror.getsockname()[1]}", port=node.port)
    wait_for("the node to get its own TLS key", lambda: connect_to_itself(mirror))
for replayed in old_token, read_token():
    check_refused(replayed)
check_refused(IDENTITY.sign_link(Key("bob").file.read_text(), Key("founder").id, node.network))
assert second_copy_of(node) is None
assert "nothing to resume" in node.cli("resume", code=2)
assert "not a data directory" in Node("missing").cli("resume", code=2)
assert "final after" in node.cli("submit", "--final", course(1))
wait_until_idle([node])

# Somebody starts a copy.  The two nodes find each other through a third one.
node.kill(signal.SIGTERM)
(node.home / "peers.json").unlink(missing_ok=True)
copy = Node("copy")
shutil.copytree(node.home, copy.home)
node.start(port=node.port)
third = Node("third").start(link=node.magnet, mine=False)
copy.start("--peer", f"127.0.0.1:{third.port}")
for one in node, copy:
    wait_for(f"{one.name} to notice the other", lambda: (second_copy_of(one) or {}).get("connected"), 60)
    assert "has the same wallet as this node" in wait_for("the log", lambda: one.event("second_copy"))["text"]
shown = node.cli("status", code=1)
assert "another node with the same wallet (127.0.0.1:" in shown and "jotchain resume" in shown, shown
assert "still connected" in node.cli("resume", code=1)
third.kill()

# Neither mines a transaction, not even alone and after a restart.
height = wait_for_same_head([node, copy])["height"]
node.cli("submit", "--no-wait", course(2))
wait_for("the copy to have the transaction", lambda: copy.status()["pending"])
assert not node.status()["mining"] and not copy.status()["mining"]
copy.kill()
node.kill(signal.SIGTERM)
node.start("--alone", port=node.port)
age = node.status()["head_age"]
wait_for("three seconds to pass in the node", lambda: node.status()["head_age"] >= age + 3)
status = node.status()
assert (status["height"], status["pending"], status["mining"]) == (height, 1, False), status
assert not status["second_copy"]["connected"] and "does not vote" in status["finality"]["witness"], status

assert "may mine and vote again." in node.cli("resume")
assert "final after" in node.cli("submit", "--final", course(3))
assert set(node.records("courses")) == {"C001", "C002", "C003"}

# If the copy returns, the node stops again.  With --force, it goes on, and the copy only follows.
copy.start("--peer", f"127.0.0.1:{node.port}")
wait_for("the node to stop again", lambda: second_copy_of(node))
last_vote = (copy.home / "votes.json").read_text()
node.kill(signal.SIGTERM)
assert "after its next start" in node.cli("resume")
assert not (node.home / "second_copy").exists()
copy.kill()
(node.home / "peers.json").unlink(missing_ok=True)  # with only one connection, no later one stops the node again
node.start(port=node.port)
assert second_copy_of(node) is None
copy.start("--peer", f"127.0.0.1:{node.port}")
wait_for("the node to stop a third time", lambda: second_copy_of(node))
node.cli("resume", "--force")
assert "final after" in node.cli("submit", "--final", course(4))
wait_for_same_head([node, copy])
assert second_copy_of(copy) and (copy.home / "votes.json").read_text() == last_vote
