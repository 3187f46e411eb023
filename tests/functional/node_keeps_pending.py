"""Transactions that a node has accepted are still pending after a restart, and then get into a block."""
import signal

from harness import create_network, student, wait_for, wait_for_peers

founder, member = create_network("pending", 2)
founder.start("--alone")
member.start("--member", link=founder.magnet, mine=False)
wait_for_peers(member)  # so that it knows the address of the founder after its restart
founder.kill()
wait_for("the node to have no peers", lambda: member.status()["ready_peers"] == 0)
for number in (1, 2):
    member.cli("submit", student(number), "--no-wait")
assert member.status()["pending"] == 2
member.kill(signal.SIGTERM)
assert (member.home / "pending.txt").read_text().count("\n") == 2
member.start("--member", mine=False, port=member.port)
assert member.status()["pending"] == 2, member.status()
founder.start("--alone", port=founder.port)
wait_for("both transactions to be in a block", lambda: set(founder.get("/v1/state/students")) == {"S001", "S002"}, 60)
