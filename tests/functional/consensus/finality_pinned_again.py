"""A node leaves a final chain three times, once by way of a wrong pin.  Its log of blocks keeps all these branches.  It
returns to none of them, and each transaction is submitted again only once."""
import json
import os
import shutil

from harness import FOLDER, Node, course, create_network, wait_for, wait_for_peers, wait_for_same_head
from histories import wait_for_status

witness, peer = create_network("pins", 2, "--interval", 1)
witness.start("--alone")
peer.start("--member", link=witness.magnet, mine=False)
wait_for_peers(witness, peer)


def final_of(node):
    return node.status()["finality"]["final"]


def restart(*commands):
    """Returns the offset of the new lines in the log."""
    witness.kill()
    for command in commands:
        witness.cli(*command)
    offset = os.path.getsize(witness.log.name)
    witness.start("--alone", port=witness.port)
    return offset


def roll_back(number):
    """The peer keeps the chain with one course, and the witness makes another one with two more.  Returns the id
    of the transaction that has the same number as that of the peer."""
    image = FOLDER / f"image{number}"
    witness.kill()
    shutil.copytree(witness.home, image)
    restart()
    witness.cli("submit", "--final", course(number))
    reached = final_of(witness)["height"]
    wait_for("the peer to follow", lambda: final_of(peer)["height"] >= reached)
    peer.kill()
    witness.kill()
    shutil.rmtree(witness.home)
    shutil.copytree(image, witness.home)
    restart()
    rival = json.loads(witness.cli("submit", "--json", course(number + 1)))["id"]
    witness.cli("submit", "--final", course(number + 2))
    peer.start("--member", port=peer.port, mine=False)
    return rival


for first in 1, 4, 7:
    rival = roll_back(first)
    if first == 7:
        wrong = final_of(witness)["height"]
        offset = restart(("chain", "pin", f"{wrong}.{'a' * 64}"))
        status = wait_for_status(witness, "the advice", lambda status: "not got its pinned" in str(status["advice"]))
        assert status["height"] == wrong - 1 and "catching up" not in str(status["advice"]), status
        assert not [event for event in witness.events(offset) if event["event"] == "mined"]
    chosen = final_of(peer)
    restart(("chain", "pin", f"{chosen['height']}.{chosen['id']}"))
    # Until the pinned block arrives, the node still has the lower blocks of the chain that it leaves.
    wait_for_status(witness, "the pinned chain", lambda status, chosen=chosen: status["height"] >= chosen["height"])
    wait_for_status(witness, "the list",
                    lambda status, rival=rival: rival in str(status["lost"]) and not status["pending"])
    wait_for("the valid transaction", lambda first=first: f"C{first + 2:03}" in witness.records("courses"))
    assert witness.cli("resubmit").count("which replaces") == 1
    wait_for("the end of the list", lambda: not (witness.home / "abandoned.txt").exists())
    assert set(witness.records("courses")) == {f"C{number:03}" for number in range(1, first + 3)}
    wait_for_same_head([witness, peer])

witness.kill()
peer.kill()
shutil.rmtree(witness.home / "state")
restart()
assert len(witness.records("courses")) == 9

# A backup has the abandoned branches too.
witness.kill()
witness.cli("backup", FOLDER / "backup")
restored = Node("restored")
restored.cli("restore", FOLDER / "backup", "--old-node-is-gone")
assert len(restored.start(mine=False).records("courses")) == 9
