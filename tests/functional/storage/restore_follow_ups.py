"""In protocol version 2, a restored witness skips the heights for which a leader may hold its secret votes.  It reports
no problem meanwhile, and afterwards its votes count again."""
# Threat: old-backup
import itertools
import shutil

from harness import FOLDER, wait_for, wait_until_idle
from leaders import check_agreement, list_votes, log_size, start_beside, start_three_members, write_course

WINDOW = 16  # 4 * checkpoint_interval + 12
other, stopped, witness = nodes = start_three_members()
numbers = itertools.count(1)
witness.cli("backup", FOLDER / "backup")
write_course(witness, next(numbers))
wait_until_idle(nodes)
witness.kill()
last_vote = max(list_votes(witness, 0))
justified = other.status()["finality"]["justified"]["height"]
shutil.rmtree(witness.home)

witness.cli("restore", FOLDER / "backup", "--old-node-is-gone")
offset = log_size(witness)
start_beside(witness, nodes)
wait_for("the end of the recovery", lambda: not (witness.home / "restored.json").exists())
wait_for("the node to report no problem", lambda: not witness.status()["advice"])
witness.cli("status")

write_course(witness, next(numbers))
wait_for("the height in the status", lambda: f"block {justified + WINDOW}" in witness.status()["finality"]["witness"])
witness.cli("status")

# Its vote is needed before the chain has passed these heights.
stopped.kill()
write_course(other, next(numbers))
assert min(list_votes(witness, offset)) > justified + WINDOW > last_vote
assert witness.status()["finality"]["witness"] == "votes"
check_agreement([other, witness], next(numbers))
