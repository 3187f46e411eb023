"""A network splits into two halves, and a wallet submits a transaction in each.  When the halves are connected
again, one of the transactions is lost.  The log, `status` and `tx` report it, and `resubmit` submits it again."""
import json

from harness import (Node, create_network, jotchain, student, wait_for, wait_for_same_head,
                     wait_until_idle)
from jotchain import LostError
from libraries import CLIENTS, fails, run
from wallets import client_of

reader = Node("reader")
founder, second = create_network("lost", 2, *reader.new_wallet("reads_students"))
founder.start("--alone")
second.start(link=founder.magnet)
wait_for_same_head([founder, second])
second.kill()
(second.home / "peers.json").unlink()  # otherwise, the node would connect to the other half

second.start("--alone")
reader.start(link=second.magnet, mine=False)
lost = second.cli("submit", "--no-wait", student(1)).split()[-1]
height = wait_for("a block", lambda: second.get(f"/v1/transactions/{lost}").get("height"))

# Only the word of a member confirms that the block has left this node.
wait_for("the stranger to announce the block", lambda: second.status()["best_peer_height"] >= height)
assert not second.get(f"/v1/transactions/{lost}")["shared"]
reader.kill()
reader.start("--member", mine=False)
wait_for("the member to confirm the block", lambda: second.get(f"/v1/transactions/{lost}")["shared"])

output = jotchain("submit", "--no-wait", student(2), "--home", second.home, "--node", founder.api)
entry = output.split()[-1]
wait_for("the second transaction to be in a block",
         lambda: founder.get(f"/v1/transactions/{entry}")["status"] == "in_block")
wait_for("this block to be final", lambda: not founder.status()["finality"]["in_progress"], 60)

second.kill()
second.start("--peer", f"127.0.0.1:{reader.port}", link=founder.magnet)
wait_until_idle([founder, second, reader])
assert "S001" not in founder.records("students")
for node in (second, reader):
    known = node.get(f"/v1/transactions/{lost}")
    assert known["status"] == "lost" and known["was_in_block"] == height, known
    assert known["rule"] == "4.07" and "number 1 of this wallet was used" in known["reason"], known
    assert node.status()["lost"]["count"] == 1, node.status()
    assert any(lost in event.get("text", "") and f"it was in block {height}" in event["text"]
               for event in node.events()), node.events()
assert lost in second.cli("status"), second.cli("status")

# The client libraries report it, too.
fails(LostError, client_of(second).follow, lost)
assert run("node", "--input-type=module", "--eval", f"""import {{Client}} from "{CLIENTS}/js/src/node.js";
    new Client("{second.api}").follow("{lost}").catch((error) => console.log(error.constructor.name));
""") == "LostError\n"

second.kill()  # after a restart, the node still knows the lost transaction
second.start(link=founder.magnet)
assert second.get(f"/v1/transactions/{lost}")["status"] == "lost"
wait_for("the node to show private values again", lambda: second.status()["private"]["is_current"])
assert second.get(f"/v1/disclosures/{lost}", signed_in=True)["disclosures"]
output = second.cli("resubmit", "--node", reader.api, code=1)  # another node could lie
assert "It says that these actions were lost" in output and "register_student" in output, output
output = second.cli("resubmit")
assert output.startswith("in block ") and lost in output, output
wait_for_same_head([founder, second])
assert "S001" in founder.records("students")
wait_for("the private name to reach a reader", lambda: "John Doe" in founder.cli("state", "students", "S001"))
known = second.get(f"/v1/transactions/{lost}")
assert known["sent_again"] in output and second.status()["lost"]["count"] == 0, known
assert "No transaction" in second.cli("resubmit")
assert f"already submitted again, as transaction {known['sent_again']}" in second.cli("resubmit", lost, code=1)
assert json.loads(second.cli("tx", lost))["actions"][0]["action"] == "register_student"
