"""A miner cannot use large valid blocks to make a node disconnect a peer that reads slowly."""
# Threat: invalid-forwarded-blocks
import json
import time

from harness import Node, wait_for
from compose import ChainBuilder
from homes import FOUNDER, write_blocks
from hostile import HostilePeer, TlsIdentity, entry_ids

BLOCKS, TRANSACTIONS = 6, 64  # together they exceed the send queue of 16 MiB
ACTION = {"action": "set_roles", "wallet": FOUNDER.kid, "give": ["registrar"], "take": []}

chain = ChainBuilder(FOUNDER, iat=int(time.time()) - 600)
chain.add()
chain.add()
node = write_blocks(Node("node"), chain).start(mine=False)


def large_transaction(seq):
    claims = {"aud": chain.tip.network, "seq": seq, "iat": chain.tip.iat, "exp": chain.tip.iat + 3_600, "actions": [ACTION]}
    return FOUNDER.sign("transaction+jwt", (json.dumps(claims)[:-1] + " " * 47_000 + "}").encode())


def connect():
    return HostilePeer(node, hello={"head": bytes.fromhex(chain.tip.id), "height": 2}, identity=TlsIdentity(),
                       knows_new_block=True)


miner, slow = connect(), connect()
slow.updates_window = False
wait_for("both peers", lambda: node.status()["ready_peers"] == 2)
for number in range(BLOCKS):
    chain.add(*(large_transaction(number * TRANSACTIONS + i + 1) for i in range(TRANSACTIONS)))
    token, *entries = chain.lines[-1]
    miner.send("new_block", token=token, entries=entry_ids(entries))
    for first in range(0, TRANSACTIONS, 4):
        miner.send("new_block_entries", tokens=entries[first:first + 4])
    wait_for("the block", lambda: node.status()["height"] == 3 + number)
    slow.send("head", token=token, entries=[])  # so the node forwards the next block to it, too
assert slow.receive("new_block_entries", 300)
assert slow.is_open() and node.status()["ready_peers"] == 2
