"""Records every change that a miner makes in its data directory, and starts nodes on what a power failure could
leave at random points.  They lose nothing that the miner had reported by then, and continue the chain.  The same
check fails if syncs are removed from the recording."""
# Threat: crash-during-write
import copy
import itertools
import math
import random
import shutil

from crashes import IS_LONG, RECORDER, RECORDING, Miner, check_blocks_outside_state, create_miner, is_in_switch
from harness import Node, wait_for
from recording import Recording, write_tree

CUTS = 200 if IS_LONG else 6

miner = create_miner()
before_start = Recording(miner.node.home)
# A killed process leaves unsynced changes, on which the next one must not rely.
for height, text in (12, "base-"), (24, "blocks.log"), (32, "saved"):
    miner.start(RECORDER)
    miner.work_until(f"block {height} to be saved", lambda status: status["storage"]["saved"] >= height)
    miner.kill_after(random.randrange(20), text)


def read_recording(**options):
    result = copy.deepcopy(before_start)
    result.read(RECORDING, **options)
    return result


def check_same_files(path, content):
    if path.is_dir():
        assert {child.name for child in path.iterdir()} == set(content), (path, sorted(content))
        for name, child in content.items():
            check_same_files(path / name, child)
    elif not path.name.endswith("-shm"):  # SQLite writes this file through a mapping, and resets it at a start.
        assert path.read_bytes() == content, f"the recording lacks changes of {path}"


recording = read_recording()
check_same_files(miner.node.home, recording.files_at(math.inf, lambda: True))
numbers = itertools.count()


def check_power_cut(entry, files):
    """Starts a node on the files of a power failure before `entry`.  Returns whether that was during a switch."""
    survivor = Miner(Node(f"survivor{next(numbers)}"), miner.wallet)
    home = survivor.node.home
    write_tree(home, files)
    in_switch = is_in_switch(home)
    heads = [head for head in miner.heads if head.position <= entry.position]
    try:
        check_blocks_outside_state(home, heads)
        survivor.start()
        survivor.check_recovery(heads[-1] if heads else None, miner.reported_as_saved(entry.output_bytes))
        if heads:  # before that, the miner may not have noted that it runs
            survivor.check_files()
        height = survivor.work()["height"]
        survivor.work_until("a new block to be saved", lambda status: status["storage"]["saved"] > height)
        wait_for("the read model", lambda: list(survivor.node.records("students")) == ["S"])
        assert not survivor.events("reopened")
    except Exception as error:
        error.add_note(f"The power failed before {entry}. The log ends with:\n{survivor.log.read_text()[-3000:]}")
        raise
    finally:
        survivor.node.kill()
        shutil.rmtree(home)
    return in_switch


# Each kind of entry is equally likely, so that rare ones, such as renaming blocks.log, are not missed.
kinds = {}
for entry in recording.entries:
    kinds.setdefault((entry.operation, "".join(filter(str.isalpha, entry.name))), []).append(entry)
switches = 0
for kind in itertools.islice(itertools.cycle(random.sample(list(kinds), len(kinds))), CUTS):
    entry, share = random.choice(kinds[kind]), random.choice((0, 0.3, 0.5, 0.8))
    switches += check_power_cut(entry, recording.files_at(entry.position, lambda: random.random() < share))
print(f"{CUTS} power cuts in {len(recording.entries)} entries of {len(kinds)} kinds, {switches} of them during a switch")

# If the very first private value is torn, the node must not conclude that it has the wrong key.
entry = kinds["write", "privatelog"][0]
files = recording.files_at(entry.position + 1, lambda: True)
files["private.log"] = b"".join(line[:80] + bytes(len(line) - 80) + b"\n" for line in files["private.log"].split(b"\n")[:-1])
check_power_cut(entry, files)

last = recording.entries[-1]
for pattern in "*", "blocks.log*", "segments", "state", "base-*", "log-*":
    try:
        check_power_cut(last, read_recording(without_syncs=pattern).files_at(last.position, lambda: False))
    except AssertionError as error:
        assert str(error).startswith("lost "), error
        print(f"without the syncs of {pattern}: {str(error)[:40]}")
    else:
        raise AssertionError(f"The test does not notice that {pattern} is never synced.")
