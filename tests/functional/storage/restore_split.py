"""A restored witness does not vote before it has asked the member in the other part of a split network."""
# Threat: old-backup
import shutil

from harness import FOLDER, Node, course, wait_for, wait_for_same_head

witness, near, far = Node("witness"), Node("near"), Node("far")
witness.create_network("split", "--interval", 1, *near.new_wallet("registrar"), *far.new_wallet("registrar")).start()
for node in near, far:
    node.start("--member", link=witness.magnet, mine=False)
wait_for("both members", lambda: len(witness.status()["private"]["members"]) == 2)
witness.cli("backup", FOLDER / "backup")

# Only one member sees the votes after the backup.
near.kill()
witness.cli("submit", "--final", course(1))
wait_for("the far member to have them", lambda: "C001" in far.records("courses"))
far.kill()
witness.kill()
shutil.rmtree(witness.home)

witness.cli("restore", FOLDER / "backup", "--old-node-is-gone")
start = len(witness.events())
witness.start(port=witness.port)
near.start("--member", mine=False)
witness.cli("submit", "--no-wait", course(2))
wait_for("the advice", lambda: "which may have its earlier votes: far." in str(witness.status()["advice"]))
wait_for("the log", lambda: "has reached the nodes of all members" in str(witness.events()[start:]))
assert not [event for event in witness.events()[start:] if event["event"] in ("mined", "voted")]

far.start("--member", mine=False)
wait_for("the end of the recovery", lambda: not (witness.home / "restored.json").exists())
assert not (witness.home / "restore_notice").exists()  # its peers had everything
assert "final after" in witness.cli("submit", "--final", course(3))
wait_for_same_head([witness, near, far])
assert "C001" in near.records("courses")
assert not any(node.status()["finality"]["evidence"] for node in (witness, near, far))
