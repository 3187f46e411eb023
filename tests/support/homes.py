"""Data directories with final blocks, for the tests of the storage.  Building them is faster than mining."""
import hashlib
import time

from harness import TESTS, wait_for
from compose import ChainBuilder, Signer

FOUNDER = Signer.read(TESTS / "keys/founder.pem")
SEGMENT_BLOCKS = 10


def build_final_chain(height, transactions=0, fork_at=None, iat=int(time.time()) - 3_600):
    """Returns a chain with a vote after each checkpoint.  Each block has this number of transactions of 6 kB.
    From the height `fork_at` on, the blocks differ from those of other calls."""
    chain = ChainBuilder(FOUNDER, iat=iat, segment_blocks_max=SEGMENT_BLOCKS)
    action = {"action": "set_roles", "wallet": FOUNDER.kid, "give": ["registrar"], "take": []}
    for parent in range(height):
        entries = [chain.vote(FOUNDER, parent)] if parent and parent % 4 == 0 else []
        entries += [chain.transaction(FOUNDER, *[action] * 35) for _ in range(transactions if parent > 1 else 0)]
        chain.add(*entries, gap=6 if parent + 1 == fork_at else 5)
    return chain


def write_blocks(node, chain):
    """Gives the node a data directory that has all blocks in blocks.log, and no state."""
    blocks = ["".join(line + "\n" for line in lines).encode() for lines in chain.lines]
    node.home.mkdir(mode=0o700, exist_ok=True)
    (node.home / "registration_blocks.txt").write_bytes(b"".join(blocks[:3]))
    (node.home / "blocks.log").write_bytes(b"".join(
        f"# {len(block.splitlines())} {len(block)} {hashlib.sha256(block).hexdigest()}\n".encode() + block
        for block in blocks[3:]))
    return node


def hash_home(node):
    """Returns the time of the last change of each file and folder in the data directory, and the hash of each file."""
    return {path: (path.stat().st_mtime_ns, path.is_file() and hashlib.sha256(path.read_bytes()).hexdigest())
            for path in [node.home, *node.home.rglob("*")]}


def wait_until_saved(node):
    """Waits until the last final block is saved, and returns its height."""
    def saved_height():
        status = node.status()
        storage = status["storage"]
        is_saved = storage["saved"] == status["finality"]["final"]["height"] and not storage["writing_base"]
        return is_saved and storage["saved"]
    return wait_for(f"{node.name} to save its state", saved_height)


def events_since_start(node, name):
    """The events with this name that the current process has logged."""
    events = node.events()
    start = max(index for index, event in enumerate(events) if event["event"] == "checked")
    return [event for event in events[start:] if event["event"] == name]
