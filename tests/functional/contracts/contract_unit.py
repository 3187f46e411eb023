"""With three admins, one approval switches a contract of 19 actions.  A withdrawn upgrade leaves the old version whole,
an interrupted one continues, and no other file can take a name of the contract."""
import json

from contract_sources import write_counters
from harness import FOLDER, claims_of, create_network
from signin import Relay
from wallets import Wallet

alice, bob = Wallet("alice"), Wallet("bob")
[node] = create_network("test", 1, *alice.registration("admin"), *bob.registration("admin"), "--protocol-version", 3)
node.start("--alone", "--api-rate", 0)
other = FOLDER / "other.jot"


def versions():
    return {one["name"]: one["version"] for one in node.get("/v1/functions")["functions"]
            if one["name"].startswith("count_")}


def only_change():
    [change] = node.get("/v1/attention")["changes"]
    return change


def approve():
    alice.submit(node, {"action": "approve_change", "change": only_change()["id"]})


source = write_counters(1)
proposed = node.cli("contract", "register", source)
assert "The action count_18 is new. It is for every wallet, and uses counts." in proposed, proposed
assert "proposed already" in node.cli("contract", "register", source) and versions() == {}
assert only_change()["contracts"][0]["verified"] and "contract_" not in str(only_change()["warnings"])
assert source.read_text().strip() in node.cli("proposals", "--source")
approve()
FIRST = {f"count_{n}": 1 for n in range(19)}
assert versions() == FIRST and node.get("/v1/contracts/counters")["source"] == source.read_text()
assert "registered already" in node.cli("contract", "register", source)
assert "matches its source" in node.cli("contract", "verify", "counters")
assert "count_3 version 1 matches" in node.cli("contract", "verify", "count_3")
assert "counters version 1, registered" in node.cli("contract", "list")

for heading, body in ("", "action count_1() {}"), ("contract other", "action count_1() {}"), \
        ("", "collection counts: int;"), ("contract other", "collection counts: int;"):
    write = 'counts["a"] = 1;' if "collection" in body else ""
    other.write_text(f"{heading} version 9;\n{body}\naction another() {{ {write} }}")
    assert "counters" in node.cli("contract", "register", other, code=1)
assert node.get("/v1/attention")["changes"] == [] and "another" not in node.get("/v1/state/functions")

write_counters(1, 18)
assert "must be higher" in node.cli("contract", "register", source, code=1)
write_counters(2, 18)
difference = json.loads(node.cli("contract", "diff", source, "--json"))["sentences"]
assert "The action count_18 is retired." in difference and "The program of the action count_0 changes." in difference
node.cli("contract", "register", source)
assert only_change()["contracts"][0]["sentences"][1:-1] == difference
node.cli("withdraw", only_change()["id"])
assert versions() == FIRST
assert '{"version":1}' in node.cli("submit", "count_18", "id=a") + node.cli("state", "counts", "a")

# The node refuses the second transaction.  The next run sends only what is missing.
write_counters(3, 18, padding=20_000)
relay = Relay(node)


def sent_actions():
    return [claims_of(body)["actions"] for path, _, body in relay.requests if path.startswith("/v1/tokens")]


relay.intercept = lambda path, body, forward: (400, b"{}") if body and len(sent_actions()) == 2 else forward()
node.cli("contract", "register", source, "--node", relay.api, code=1)
node.cli("contract", "register", source, "--node", relay.api)
first, _, *rest = sent_actions()
assert [action["action"] for action in sum(rest, first)].count("contract.upload") == 1 + 18
approve()
assert versions() == {f"count_{n}": 3 for n in range(18)}
write_counters(4, padding=30_000)
assert "The source does not fit" in node.cli("contract", "register", source, code=1)

assert "Retire the contract counters with its actions count_0, " in node.cli("contract", "retire", "counters")
approve()
assert versions() == {} and "counters version 3, retired" in node.cli("contract", "list")
assert node.records("counts") == {"a": {"version": 1}}

# Changes of organisations are described too.
node.cli("organisation", "create", "alpha", "--name", "Alpha", "--role", "teacher")
assert 'with the name "Alpha". Its manager is the registered wallet founder' in node.cli("proposals")
approve()
token = Wallet("carol")
(FOLDER / "token").write_text(token.sign_token("wallet+jwt", claims_of(
    token.registration_request("carol", node.network)) | {"sub": "manager.alpha"}))
proposed = node.cli("organisation", "appoint", "alpha", FOLDER / "token")
assert "Appoint the new wallet carol" in proposed and proposed.count("Warning: The new manager can act") == 1, proposed
