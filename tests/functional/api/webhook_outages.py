"""Each of 10,000 changes arrives, in order and with a stable id, although the node is killed and the receiver fails or
is down.  The last outage ends three days later."""
import json
import random
import threading

from harness import clock_ahead, course, create_network, wait_for, wait_until_idle
from receivers import Receiver
from wallets import Wallet, post

COUNT, STEP = 10_000, 1_000
chance = random.Random(36)
alice, receiver = Wallet("alice"), Receiver()
node, = create_network("outages", 1, "--interval", 1, *alice.registration("registrar"))
OPTIONS = "--alone", "--api-rate", 0
node.start(*OPTIONS)
node.cli("webhook", "add", "erp", receiver.url, "--collection", "courses")
keys = [f"C{number:03}" for number in range(COUNT)]


def submit(numbers):
    for first in numbers[::50]:
        assert "id" in post(node, *alice.sign(node, *(json.loads(course(first + i)) for i in range(50))))


def interrupt_at(key, interrupt):
    """Calls `interrupt` while the request with this key waits for its answer."""
    has_arrived, may_answer = threading.Event(), threading.Event()

    def answer(request):
        if request["event"]["data"]["key"] != key or may_answer.is_set():
            return 204, {}, b""
        has_arrived.set()
        may_answer.wait()
        return 500, {}, b""

    def finish():
        wait_for(f"the request for {key}", has_arrived.is_set)
        interrupt()
        may_answer.set()
    receiver.answer = answer
    return finish


def kill_node():
    node.kill()
    node.start(*OPTIONS)


def end_receiver():
    receiver.stop()
    wait_for("the failure", lambda: "No complete answer" in node.status()["webhooks"][0].get("problem", ""))
    receiver.start()


for step, first in enumerate(range(0, COUNT - STEP, STEP)):
    finish = interrupt_at(keys[first + chance.randrange(STEP)], (kill_node, end_receiver, lambda: None)[step % 3])
    submit(range(first, first + STEP))
    finish()

receiver.wait_for(keys[-STEP - 1])
receiver.stop()
submit(range(COUNT - STEP, COUNT))
wait_until_idle([node])
node.kill()
receiver.start()
node.start(*OPTIONS, environment=clock_ahead(3 * 86_400))
receiver.wait_for(keys[-1])

# A kill can repeat changes, but nothing may be skipped.
numbers = [int(key[1:]) for key in receiver.keys()]
assert list(dict.fromkeys(numbers)) == list(range(COUNT))
steps = [later - earlier for earlier, later in zip(numbers, numbers[1:], strict=False)]
assert max(steps) == 1 and sum(step < 1 for step in steps) <= 4, "only the four kills may repeat changes"
assert len({(request["headers"]["webhook-id"], request["body"]) for request in receiver.requests}) == COUNT
print(f"{len(numbers) - COUNT} changes were repeated.")
