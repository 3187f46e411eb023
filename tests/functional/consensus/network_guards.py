"""The node refuses each way to remove a needed witness or the only running miner.  It says when no miner runs, and a
miner whose clock is some seconds behind delays nothing."""
import json
import signal
import time

from harness import FOLDER, Node, claims_of, clock_ahead, course, wait_for, wait_for_peers, wait_until_idle
from jotchain import ApiError
from libraries import fails
from wallets import Key, client_of

founder, witness = Node("founder"), Node("witness")
admin, absent = Key("bob"), Key("carol")
founder.create_network("guards", *witness.new_wallet("witness,registrar"), *admin.registration("admin"),
                       *absent.registration("miner")).start("--alone")
witness.start("--vote", link=founder.magnet, mine=False)
wait_for_peers(founder, witness)
founder.cli("submit", "--final", course(1))
wait_for("two witnesses", lambda: founder.status()["finality"]["voters"] == 2)
wait_until_idle([founder, witness])
client, ids = client_of(witness), {node: node.status()["wallet"] for node in (founder, witness)}


def propose(action, **options):
    return client.submit_and_follow({"action": "propose_change", "actions": [action]}, wallet=admin, **options)["id"]


revocation = {"action": "revoke_wallet", "wallet": ids[witness]}
dismissal = {"action": "set_roles", "wallet": ids[founder], "give": [], "take": ["miner"]}
assert "no block can become final" in founder.cli("revoke", "witness", code=1)
assert "no miner that runs" in founder.cli("roles", "founder", "--take", "miner", code=1)
for action in revocation, dismissal:
    founder.cli("submit", json.dumps(action), code=1)
    assert fails(ApiError, propose, action).code == "stops_network"
    change = propose(action, force=True)
    wait_until_idle([founder, witness])
    listed, = (one for one in founder.get("/v1/attention")["changes"] if one["id"] == change)
    assert "stops_network" in [warning["code"] for warning in listed["warnings"]]
    assert "--force" in founder.cli("approve", change, code=1)
request = FOLDER / "manager.token"
request.write_text(witness.cli("wallet", "token", "--organisation", "alpha", "--as", "first_manager", "--network",
                               founder.network))
founder.cli("organisation", "create", "alpha", request, "--name", "Alpha", "--role", "registrar")
change, = (one["id"] for one in founder.get("/v1/attention")["changes"] if "organisation.create" in str(one))
wait_until_idle([founder, witness])
client.submit_and_follow({"action": "approve_change", "change": change}, wallet=admin)
wait_until_idle([founder, witness])
assert "no block can become final" in founder.cli("organisation", "suspend", "alpha", code=1)
assert "revoked" not in founder.get(f"/v1/wallets/{ids[witness]}")

# A transaction from a clock that is ahead of the miner's is valid for the miner at once.
witness.kill(signal.SIGTERM)
witness.env = clock_ahead(30)
witness.start("--vote", mine=False, port=witness.port)
wait_for_peers(founder, witness)
token = json.loads(witness.cli("submit", course(2), "--json"))["token"]
assert claims_of(token)["iat"] < time.time() - 60

assert "cannot_save" not in witness.status()
founder.kill(signal.SIGTERM)
wait_for("the cause", lambda: "cannot_save" in witness.status())
assert witness.status()["cannot_save"]["cause"] == "no_miner" and "founder" in witness.status()["cannot_save"]["miners"]
