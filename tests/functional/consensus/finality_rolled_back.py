"""The machine of the only witness is rolled back while its peer is off, so there are two final chains.  Both nodes
report that.  After a pin, the transactions of the abandoned chain are listed, and each applies once."""
# Threat: stored-old-branch
import json
import shutil
import signal

from harness import FOLDER, course, create_network, student, wait_for, wait_for_peers, wait_for_same_head
from histories import wait_for_status
from wallets import Wallet, post

clerk = Wallet("alice")
witness, peer = create_network("rollback", 2, "--interval", 1, *clerk.registration("registrar"))
witness.start("--alone")
peer.start("--member", link=witness.magnet, mine=False)
wait_for_peers(witness, peer)
witness.kill(signal.SIGTERM)
shutil.copytree(witness.home, FOLDER / "image")


def final_of(node):
    return node.status()["finality"]["final"]


def wait_until_final(node, token):
    answer = post(node, *token)
    wait_for("finality", lambda: node.get(f"/v1/transactions/{answer['id']}")["final"])


# This transaction enters both chains.
witness.start("--alone", port=witness.port)
in_both = clerk.sign(witness, json.loads(course(1)))
witness.cli("submit", course(2))
wait_until_final(witness, in_both)
wait_for("the peer to follow", lambda: final_of(peer)["height"] >= final_of(witness)["height"])
peer.kill()
witness.kill()
shutil.rmtree(witness.home)
shutil.copytree(FOLDER / "image", witness.home)

# One transaction of the second chain is still valid on the first.  The other has a number that is used there.
witness.start("--alone", port=witness.port)
witness.cli("submit", student(1, "Zoë"))
wait_until_final(witness, in_both)
wait_until_final(witness, clerk.sign(witness, json.loads(course(3))))
peer.start("--member", mine=False)
for node in witness, peer:
    wait_for("the report", lambda node=node: "may have two final chains" in str(node.status()["advice"]))
assert "chain pin" in witness.cli("status", code=1)

chosen = final_of(peer)
witness.kill()
witness.cli("chain", "pin", f"{chosen['height']}.{chosen['id']}")
witness.start("--alone", port=witness.port)
status = wait_for_status(witness, "the list", lambda status: status["lost"]["count"] and not status["pending"])
assert status["lost"]["count"] == 1 and "was_in_block" in status["lost"]["newest"][0], status["lost"]
assert witness.get(f"/v1/blocks/{chosen['height']}")["id"] == chosen["id"]
wait_for("the valid transaction", lambda: set(witness.records("courses")) == {"C001", "C002", "C003"})
assert not witness.records("students")

witness.kill()
witness.start("--alone", port=witness.port)
assert "which replaces" in witness.cli("resubmit")
assert "final after" in witness.cli("submit", "--final", course(4))
wait_for("the name", lambda: witness.status()["private"]["is_current"])
assert json.loads(witness.cli("state", "students", "S001"))["name"] == "Zoë"
wait_for_same_head([witness, peer])
wait_for("the end of the list", lambda: not (witness.home / "abandoned.txt").exists())
assert "No transaction of this wallet is dropped or lost" in witness.cli("resubmit")
assert "two final chains" not in str(witness.status()["advice"] + peer.status()["advice"])
