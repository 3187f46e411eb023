"""An attacker creates a network with false records and a proof of one.  `verify` refuses this proof for everyone who
knows the real network, even when the attacker changes it.  It accepts the proof of the real network, and says with
--node whether the records have changed since."""
# Threat: forged-proof
import json

from harness import FOLDER, TESTS, Node, claims_of, create_network, jotchain, student, wait_for
from compose import Signer  # in tests/second_client


def prove(node, name):
    """Registers S001, waits until it is final, and makes a proof."""
    height = json.loads(node.cli("submit", student(1, name), "--json"))["height"]
    wait_for("the record to be final",
             lambda: node.get("/v1/state/finality/now")["final"] >= height, 90)
    return height, node.cli("proof", "students/S001", "--at", height)


def verify(token, *options, code=0):
    file = FOLDER / "a.proof"
    file.write_text(token)
    return jotchain("verify", file, "--network", founder.network, *options, code=code)


founder, second = create_network("office", 2)
founder.start("--alone")
second.start("--member", link=founder.magnet, mine=False)
height, genuine = prove(founder, "Ann")

key = TESTS / "keys/alice.pem"
attacker = Node("attacker").create_network("office", key="alice", difficulty=1).start("--alone")
forged_height, forged = prove(attacker, "Mallory")
pin = json.loads(attacker.cli("network", "pin", "--json"))["pin"]
pin = f"{pin['height']}.{pin['id']}"
forged_pinned = attacker.cli("proof", "students/S001", "--at", forged_height, "--pin", pin)
attacker.kill()
assert verify(forged, code=1).startswith(f"NOT VERIFIED: the proof is for the network {attacker.network}")

# The attacker signs the same proof again, now with the founder's network id, and then also with its block 0.
signer = Signer.read(key)
claims, real = claims_of(forged), claims_of(genuine)
relabelled = {**claims, "network": founder.network}
assert "rule 2.13 bad_proof" in verify(signer.sign("proof+jwt", relabelled), code=1)
with_real_start = {**relabelled, "start": real["start"]}
assert "rule 2.09 bad_signature" in verify(signer.sign("proof+jwt", with_real_start), code=1)
with_real_steps = {**with_real_start, "steps": real["steps"], "keys": real["keys"]}
assert "rule 2.13 bad_proof" in verify(signer.sign("proof+jwt", with_real_steps), code=1)

# Someone who also believes a forged pin can still ask a node of the network.
forged_pinned = signer.sign("proof+jwt", {**claims_of(forged_pinned), "network": founder.network})
assert verify(forged_pinned, "--pin", pin).startswith("VERIFIED")
output = verify(forged_pinned, "--pin", pin, "--node", founder.api, code=1)
assert output.startswith("NOT VERIFIED: the node") and "a different value for students/S001" in output, output

lines = verify(genuine, "--node", founder.api).splitlines()
assert lines[0] == "VERIFIED" and f"after block {height} " in lines[1], lines
assert lines[-1] == f"According to {founder.api}, students/S001 has not changed since.", lines

# A record changes after its proof was created.
member = next(identity for identity, wallet in founder.get("/v1/state/wallets").items()
              if wallet["name"] == "peer 2")
proof = founder.cli("proof", f"wallets/{member}", "students/S001")
assert "has changed" not in verify(proof, "--node", founder.api)
changed = json.loads(founder.cli("roles", member, "registrar", "--json"))["height"]
lines = verify(proof, "--node", founder.api).splitlines()[-2:]
assert lines[0].endswith("students/S001 has not changed since."), lines
assert f"wallets/{member} has changed since: block {changed} set it to {{" in lines[1], lines
facts = json.loads(verify(proof, "--node", founder.api, "--json"))
(change,) = facts["changes"]
assert facts["verified"] and change["key"] == member and change["height"] == changed, facts
