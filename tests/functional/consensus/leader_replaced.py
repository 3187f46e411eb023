"""Another miner replaces a leader that is killed, and one that is frozen.  Both return, and vote again."""
import signal

from harness import wait_for
from leaders import (check_agreement, find_leader, is_follow_up, list_votes, log_size, start_beside,
                     start_three_members, write_course)

nodes = start_three_members()


def replace(leader, number):
    """Needs the votes of both other nodes."""
    other = next(node for node in nodes if node is not leader)
    offsets = {node: log_size(node) for node in nodes}
    block = write_course(other, number)
    assert block["miner"] != leader.key
    assert any(f"The leader {leader.key} is late" in str(node.events(offset)) for node, offset in offsets.items())
    return block


def check_return(node, block, number):
    offset = log_size(node)
    wait_for("the blocks of the new leader", lambda: node.status()["finality"]["final"]["height"] >= block["height"])
    assert node.get(f"/v1/blocks/{block['height']}")["id"] == block["id"]
    write_course(node, number)
    wait_for("its vote", lambda: list_votes(node, offset))
    check_agreement(nodes, number + 1)


killed = find_leader(nodes)
killed.kill()
block = replace(killed, 1)
start_beside(killed, nodes)
check_return(killed, block, 2)

# Its connections stay open.  When it wakes up, it finds a transaction in them and still takes itself for the leader.
frozen = find_leader(nodes)
frozen.process.send_signal(signal.SIGSTOP)
block = replace(frozen, 3)
frozen.process.send_signal(signal.SIGCONT)
check_return(frozen, block, 4)
assert any(is_follow_up(frozen, height) for height in range(block["height"], frozen.status()["height"] + 1))
