"""A transaction is on the disk before the node answers 202, so it survives the kill of all nodes that have it."""
# Threat: lost-pending
import http.client
import json

from harness import preloading, course, create_network, wait_for, wait_for_peers
from wallets import Wallet, post

clerk = Wallet("alice")
founder, first, second = create_network("durable", 3, *clerk.registration("registrar"))
founder.start("--alone")
first.start(link=founder.magnet, mine=False)
founder.kill()
second.start(link=first.magnet, mine=False)
wait_for_peers(first, second)


def submit(node, number):
    answer = post(node, *clerk.sign(node, json.loads(course(number))))
    assert answer["status"] == "pending", answer


# The transaction of the second node depends on one that it has from its peer.
submit(first, 1)
wait_for("the gossip", lambda: second.status()["pending"] == 1)
first.kill()
submit(second, 2)
second.kill()
with open(second.home / "pending.txt", "a") as file:
    file.write((first.home / "pending.txt").read_text()[:-10])  # as a power cut leaves it
for node, pending in (first, 1), (second, 2), (second, 2):
    status = node.start(mine=False).status()
    assert (status["pending"], status["lost"]["count"]) == (pending, 0), status
    node.kill()

# A node that dies before the sync has not answered.
second.start(mine=False, environment={**preloading("die_at_sync"), "DIE_AT_SYNC_OF": "pending.txt"})
try:
    submit(second, 3)
    raise AssertionError("The node has answered before the sync.")
except (OSError, http.client.HTTPException):
    second.process.wait(300)

# Transactions that are in a block by now are neither pending nor lost after a kill.
founder.start("--alone")
second.start("--peer", f"127.0.0.1:{founder.port}", mine=False)
wait_for("the block", lambda: {"C001", "C002"} <= set(second.records("courses")) and not second.status()["pending"])
second.kill()
assert (second.home / "pending.txt").read_text()
status = second.start(mine=False).status()
assert (status["pending"], status["lost"]["count"]) == (0, 0), status
