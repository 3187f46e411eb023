"""A node of the last release and a new one share a network, whichever of them has created it.  Each mines and votes,
both votes are needed for finality, and private values travel both ways.  The commands of each version use the node of
the other."""
import harness
from archives import LAST_RELEASE
from releases.programs import NEW, Desk, unpack_program, using


def check(label, first, second, *options):
    nodes = founder, member = harness.Node(f"{label}_founder"), harness.Node(f"{label}_member")
    registration = using(second, member).new_wallet("miner,witness,registrar,reads_students")
    using(first, founder).cli("wallet", "new")
    founder.cli("network", "create", "--name", label, "--single-admin", "--difficulty", 256, "--interval", 1,
                "--template", "faculty", *registration, *options)
    founder.start()
    using(second, member).start(link=founder.magnet)
    harness.wait_for_peers(*nodes)
    users = [(NEW, founder), (first, Desk(member))] if second == NEW else [(second, Desk(founder)), (NEW, member)]
    for number, user in enumerate(users):
        assert "final after" in using(*user).cli("submit", "--final", harness.student(number, f"Name {number}"))
    harness.wait_until_idle(nodes)
    for user in users:
        for name in "Name 0", "Name 1":
            harness.wait_for(name, lambda name=name, user=user: name in using(*user).cli("state", "students"))
    for node in nodes:
        assert len(node.get("/v1/state/finality/now")["voters"]) == 2
        assert not [event for event in node.events() if event["event"] == "disconnected"], node.events()
    for node in nodes:
        node.kill()


old = unpack_program(LAST_RELEASE)
check("old_open", old, NEW)
check("new_open", NEW, old, "--open")
check("old_closed", old, NEW, "--closed")
check("new_closed", NEW, old)
