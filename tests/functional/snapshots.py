"""A small network that has a snapshot, for the tests of new nodes."""
import itertools

from harness import course, wait_for, wait_until_idle
from hostile_peer import HostilePeer

OPTIONS = ("--base-changes", 150)  # for every node of the network
COURSES = 128  # the snapshot contains the courses C001 to C128


def get_offer(node, start=0):
    """Returns the node's offer for someone who trusts the block at this height.  It is empty if there is none."""
    peer = HostilePeer(node)
    peer.send("get_snapshot", **{"start": start, "from": 0})
    offer = peer.receive("snapshot", 300)["bytes"]
    peer.close()
    return offer


def wait_for_base(node):
    """Returns the path of the first base file that the node has seeded."""
    shared = wait_for(f"{node.name} to seed a base file", lambda: node.event("snapshot_shared"))
    return node.home / "state" / f"base-{shared['height']}"


def make_snapshot(founder):
    """Adds courses with numbers below 900, until the running founder is idle and offers a snapshot."""
    for first in range(1, COURSES, 64):
        founder.cli("submit", f"[{','.join(course(number) for number in range(first, first + 64))}]")
    for number in itertools.count(COURSES + 1):
        assert number < COURSES + 20, "the founder offers no snapshot"
        wait_until_idle([founder])
        if get_offer(founder):
            return
        founder.cli("submit", course(number))
