"""While finality stands still, a node refuses transactions at its limit.  Admins can still act, and votes end it."""
# Threat: stalled-finality-memory
import itertools
import json

from harness import Node, course, wait_for
from wallets import Wallet, post

clerk = Wallet("alice")
founder, witness = Node("founder"), Node("witness")
founder.create_network("memory", "--interval", 1, *witness.new_wallet("witness"), *clerk.registration("registrar"))
founder.start("--alone", "--unfinal-limit", 1)
numbers = itertools.count()


def submit_courses():
    return post(founder, *clerk.sign(founder, *(json.loads(course(next(numbers))) for _ in range(64))))


# The second witness is off.
for _ in range(6):
    assert submit_courses()["status"] == "pending"
wait_for("the limit", lambda: "This node accepts no transactions" in str(founder.status()["advice"]))
refusal = submit_courses()
assert (refusal["status"], refusal["name"]) == (503, "finality_stalled"), refusal
assert "Too many changes are not final" in founder.cli("submit", course(999), code=1)
give = {"action": "set_roles", "wallet": clerk.id, "give": ["teacher"], "take": []}
founder.cli("submit", "--no-wait", json.dumps(give))

witness.start("--vote", link=founder.magnet, mine=False)
wait_for("the votes", lambda: not founder.status()["advice"])
assert submit_courses()["status"] == "pending"
