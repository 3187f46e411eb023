"""Nodes are killed with SIGKILL at random moments, and between writing and syncing a block.  Each one restarts,
catches up and has the same state as the others.  A node that was suspended for 30 seconds catches up, too."""
import contextlib
import itertools
import json
import random
import signal
import threading
import time

from harness import ENV, FOLDER, create_network, preloading, student, wait_for, wait_for_same_head
import jotchain
from wallets import client_of

ROUNDS = 20
random.seed(1)
nodes = create_network("killed", 3)
kill_files = [FOLDER / f"die{index}" for index in range(3)]  # a node kills itself if its file exists


def start(index, **options):
    nodes[index].start(environment={**preloading("die_at_sync"), "DIE_AT_SYNC": str(kill_files[index])}, **options)


start(0)
for peer in (1, 2):
    start(peer, link=nodes[0].magnet)

finished = threading.Event()
submitted = [0, 0, 0]


def submit(index):
    """Submits transactions until the test is finished.  While the node is down, they fail."""
    node = nodes[index]
    wallet = jotchain.Wallet.open(node.home / "wallet.jwe", ENV["JOTCHAIN_PASSPHRASE"])
    attempts = itertools.count(100_000 * index)  # a request that fails may still have registered its student
    while not finished.wait(0.5):
        client = client_of(node, retry_seconds=0)  # the port of the API changes at each start
        with contextlib.suppress(jotchain.JotchainError):
            client.submit(json.loads(student(next(attempts))), wallet=wallet)
            submitted[index] += 1


submitters = [threading.Thread(target=submit, args=(i,)) for i in range(3)]
for thread in submitters:
    thread.start()


def kill_at_sync(index):
    """Lets the node kill itself after it has written its next block, before it syncs the file."""
    kill_files[index].touch()
    wait_for("the node to write a block", lambda: nodes[index].process.poll() is not None, 60)
    assert nodes[index].process.returncode == -signal.SIGKILL and not kill_files[index].exists()


try:
    for number in range(ROUNDS):
        index = number % 3
        node = nodes[index]
        if number % 2:
            kill_at_sync(index)
        else:
            finished.wait(random.random())
        node.kill()
        start(index, port=node.port)
        wait_for("the killed node to catch up", lambda: node.status()["height"] >= max(
            n.status()["height"] for n in nodes) - 1 and node.status()["ready_peers"] >= 2, 60)

    nodes[1].process.send_signal(signal.SIGSTOP)
    time.sleep(30)
    nodes[1].process.send_signal(signal.SIGCONT)
    wait_for("the suspended node to be connected again",
             lambda: all(n.status()["ready_peers"] >= 2 for n in nodes), 60)
finally:
    finished.set()
    for thread in submitters:
        thread.join()
state = wait_for_same_head(nodes, 60)
assert state["height"] > 20 and all(submitted), submitted
for node in nodes:  # after a restart, each node has the same state from its files
    node.kill(signal.SIGTERM)
    node.start(port=node.port)
again = wait_for_same_head(nodes, 60)  # it may be later, because pending transactions get into blocks
for node in nodes:
    block = node.get(f"/v1/blocks/{state['height']}")
    assert block["id"] == state["head"], (block["id"], state, again)
print(f"{ROUNDS} kills, height {state['height']}, {sum(submitted)} submitted")
