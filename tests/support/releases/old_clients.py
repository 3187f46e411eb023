"""A network for the clients of earlier releases.  Its witness is replaced between two records."""
import json

from harness import FOLDER, Node, fetch, student, wait_for, wait_for_peers, wait_until_idle


def start_network(name, *options, protocol=2):
    """Returns the founder's node, the id of the first transaction, and the name that each file of a proof discloses."""
    founder, second = Node(f"{name}_founder"), Node(f"{name}_second")
    founder.create_network(name, *second.new_wallet("miner"), *options, founder="founder", protocol=protocol)
    founder.start("--alone")
    second.start("--vote", link=founder.magnet, mine=False)
    wait_for_peers(founder, second)
    first = json.loads(founder.cli("submit", "--final", "--json", student(1, "First")))
    second_id = json.loads(second.cli("wallet", "show", "--json"))["id"]
    founder.cli("roles", second_id, "--give", "witness")
    founder.cli("roles", "founder", "--take", "witness")
    wait_for("the next witness", lambda: founder.get("/v1/state/finality/now")["voters"] == [second_id])
    founder.cli("submit", "--final", student(2, "Second"))
    wait_until_idle([founder, second])
    assert founder.get("/v1/succession")["steps"][1:]
    proofs = {prove(founder, "S001", "--at", first["height"]): "First", prove(founder, "S002"): "Second"}
    return founder, first["id"], proofs


def prove(node, key, *options):
    operator = {"Authorization": f"Bearer {node.api_key()}"}
    wait_for("the votes that prove the witnesses",
             lambda: fetch(f"{node.api}/v1/proofs/students/{key}", headers=operator)[0] == 200)
    proof = FOLDER / f"{node.name}_{key}.proof"
    node.cli("proof", f"students/{key}", "--disclose", "name", "--out", proof, *options)
    return proof
