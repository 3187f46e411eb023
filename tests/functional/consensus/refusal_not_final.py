"""A transaction fails in a block that is not final.  The command and the library call it refused only afterwards."""
import json
import signal
import subprocess

from harness import ENV, JOTCHAIN, Node, course, student, wait_for, wait_for_peers, wait_until_idle
from jotchain import RefusedError, UnconfirmedError
from libraries import fails
from wallets import Key, client_of

founder, witness, office, clerk = Node("founder"), Node("witness"), Node("office"), Key("bob")
founder.create_network("refusals", *witness.new_wallet("witness"), *office.new_wallet("miner"),
                       *clerk.registration("registrar")).start()
witness.start("--vote", link=founder.magnet, mine=False)
wait_for_peers(founder, witness)
founder.cli("submit", "--final", student(1))
wait_for("two witnesses", lambda: founder.status()["finality"]["voters"] == 2)
wait_until_idle([founder, witness])
witness.kill(signal.SIGTERM)
wait_for("the miner to have no peer", lambda: founder.status()["ready_peers"] == 0)

# The miner only collects these transactions.  Its block begins with that of the admin, which then lacks its course.
client = client_of(founder)
client.submit(json.loads(course(1)), wallet=clerk)
with subprocess.Popen([JOTCHAIN, "submit", "enrol_student", "course=C001", "student=S001", "--final", "--wait", "900",
                       "--home", founder.home], env=ENV, text=True, stdout=subprocess.PIPE,
                      stderr=subprocess.STDOUT) as command:
    enrolment = command.stdout.readline().split()[1]
    office.start("--member", link=founder.magnet, mine=False)
    wait_for("the failure", lambda: {"failure", "shared"} <= {
        name for name, value in founder.get(f"/v1/transactions/{enrolment}").items() if value})
    fails(UnconfirmedError, client.follow, enrolment, until="block", timeout_seconds=3)
    assert command.poll() is None
    witness.start("--vote", port=witness.port, mine=False)
    assert "The contract refused the transaction" in command.stdout.read()
assert command.returncode == 1 and fails(RefusedError, client.follow, enrolment)
