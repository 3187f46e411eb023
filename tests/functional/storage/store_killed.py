"""A miner is killed with SIGKILL at random times, after random writes, and during the switch to a new base.  It
loses no block that it has shown, no state that it has reported as saved, and no private value."""
# Threat: crash-during-write
import random
import shutil
import threading

from crashes import IS_LONG, RECORDER, RECORDING, check_blocks_outside_state, create_miner, is_in_switch
from harness import wait_until_idle

KILLS = 200 if IS_LONG else 6
SWITCH_WRITES = 30  # approximately

miner = create_miner()
node = miner.node
miner.start(RECORDER)
miner.work()
kills = in_switch = 0
while kills < KILLS or in_switch < KILLS // 3:
    assert kills < KILLS + 100, f"only {in_switch} kills have hit a switch"
    if kills % 2:
        miner.kill_after(random.randrange(SWITCH_WRITES), "base-")
    elif kills % 4:
        miner.kill_after(random.randrange(100), "blocks.log")
    else:
        threading.Timer(random.uniform(0, 0.5), node.process.kill).start()
        miner.work_until_killed()
    kills += 1
    in_switch += is_in_switch(node.home)
    check_blocks_outside_state(node.home, miner.heads)
    saved = miner.reported_as_saved()
    RECORDING.unlink()
    miner.start(RECORDER)
    miner.check_recovery(miner.heads[-1], saved)
    miner.check_files()

# Executing all blocks again gives the same records.
head, students = wait_until_idle([node]), miner.client.record("students", "S")
node.kill()
shutil.rmtree(node.home / "state")
miner.start()
assert node.get(f"/v1/blocks/{head['height']}")["id"] == head["head"]
assert miner.client.record("students", "S") == students
print(f"{kills} kills, {in_switch} of them during a switch; height {head['height']}")
