"""Transactions that a node has accepted are still pending after a restart, and then get into a block."""
import signal

from harness import claims_of, clock_ahead, create_network, student, wait_for, wait_for_peers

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
wait_for("both transactions to be in a block", lambda: set(founder.records("students")) == {"S001", "S002"}, 60)

# A transaction is valid for a day.  One that has expired is still reported after another restart.
wait_for("the member to have the block", lambda: member.status()["pending"] == 0)
founder.kill()
expiring = member.cli("submit", student(3), "--no-wait").split()[-1]
member.kill(signal.SIGTERM)
claims = claims_of((member.home / "pending.txt").read_text().strip())
assert claims["exp"] - claims["iat"] == 86_400, claims
for _ in range(2):
    member.start(mine=False, environment=clock_ahead(2 * 86_400))
    assert member.get(f"/v1/transactions/{expiring}")["rule"] == "4.05"
    member.kill(signal.SIGTERM)
