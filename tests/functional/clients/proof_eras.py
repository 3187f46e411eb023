"""All witnesses of a network are replaced twice: by another wallet, and by a new key.  Then the network is stopped.  A
record of each era can still be verified from the network id alone, and from a pin, by jotchain, by the second client
and by web/verify.html."""
import json
import subprocess

from harness import FOLDER, TESTS, Node, create_network, fetch, jotchain, student, wait_for, wait_for_peers
from verifypage import verify_in_page

founder, second = create_network("eras", 2, "--interval", "1")
founder.start("--alone")
second.start(link=founder.magnet)
wait_for_peers(founder, second)
ids = {node: json.loads(node.cli("wallet", "show", "--json"))["id"] for node in (founder, second)}
heights, records = [], []  # one for each era


def finality():
    return founder.get("/v1/state/finality/now")


def record_era(witness):
    """Waits until only this key votes.  Then registers a student, and waits until that is final."""
    wait_for("the next witness", lambda: finality()["voters"] == [witness], 180)
    number = len(heights) + 1
    heights.append(json.loads(founder.cli("submit", student(number), "--json"))["height"])
    wait_for("the record to be final", lambda: finality()["final"] >= heights[-1], 120)
    key = f"S{number:03}"
    records.append({"collection": "students", "key": key, "value": founder.get("/v1/state/students/" + key)})


record_era(ids[founder])
founder.cli("roles", ids[second], "--give", "witness")
founder.cli("roles", ids[founder], "--take", "witness")
record_era(ids[second])
replacement = Node("replacement")
new_key = json.loads(replacement.cli("wallet", "new", "--json"))["id"]
second.cli("wallet", "set-key", replacement.home / "wallet.jwe", "--install")  # also stops the node
assert second.process.wait(60) == 0
second.start()
record_era(new_key)

pin = json.loads(founder.cli("network", "pin", "--json"))["pin"]
pin = f"{pin['height']}.{pin['id']}"
assert pin in founder.cli("network", "pin") and founder.network in founder.cli("network", "pin")
proofs = {}  # file: (number of the student, the block that the verifier knows)
for number, height in enumerate(heights, 1):
    path = f"/v1/proofs/students/S{number:03}?at={height}"
    wait_for("the votes that prove the witnesses", lambda: fetch(founder.api + path)[0] == 200, 60)
    for known in (founder.network, pin):
        file = FOLDER / f"{number}_{known[:8]}.proof"
        founder.cli("proof", f"students/S{number:03}", "--at", height, "-o", file,
                    *(["--pin", pin] if known == pin else []))
        proofs[file] = number, known
old, renewed = FOLDER / f"1_{founder.network[:8]}.proof", FOLDER / "renewed.proof"
founder.cli("proof", "renew", old, "--pin", pin, "-o", renewed)
proofs[renewed] = 1, pin
steps = len(founder.get("/v1/succession")["steps"])
assert steps > 2, f"{steps} steps for two replacements"
for node in (founder, second):
    node.kill()

for file, (number, known) in proofs.items():
    height, record = heights[number - 1], records[number - 1]
    option = "--pin" if known == pin else "--network"
    output = jotchain("verify", file, option, known)
    assert output.startswith("VERIFIED\n") and f"after block {height} " in output, output
    assert "rests on" in output and ("published id" if known == pin else "id of the network") in output, output
    assert json.loads(jotchain("verify", file, option, known, "--json"))["records"] == [record]
    client = subprocess.run(["/usr/bin/python3", TESTS / "second_client/verify.py", file], capture_output=True,
                            text=True, timeout=60)
    assert client.returncode == 0, client
    facts = json.loads(client.stdout.split(" ", 1)[1])
    assert facts["records"] == [record], facts
    assert facts["start"] == (known if known == pin else f"0.{known}"), facts
    assert verify_in_page(file, known)["records"] == [record]
    # A verifier who knows only the other block cannot use this proof.
    other = ("--network", founder.network) if known == pin else ("--pin", pin)
    assert jotchain("verify", file, *other, code=1).startswith("NOT VERIFIED: the proof begins with block ")
