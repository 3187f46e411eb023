"""In protocol version 1, the registration of 19 actions continues after `too_many_changes`.  After its switch, the
network adopts a contract and an organisation, and keeps its wallets and records."""
import json

from contract_sources import write_counters
from harness import FOLDER, create_network, wait_for
from wallets import Wallet

alice, bob = Wallet("alice"), Wallet("bob")
[node] = create_network("test", 1, "--protocol-version", 1, *alice.registration("admin"),
                        *bob.registration("registrar,teacher"))
node.start("--alone", "--api-rate", 0)
node.cli("wallet", "import", bob.file, "--wallet", "bob")


def approve_all():
    changes = node.get("/v1/attention")["changes"]
    for change in changes:
        alice.submit(node, {"action": "approve_change", "change": change["id"]})
    return changes


def counters():
    return {one["name"]: one["version"] for one in node.get("/v1/functions")["functions"]
            if one["name"].startswith("count_")}


source = write_counters(1, padding=6_000)  # two functions fit into a change
assert "3 of 19 functions remain" in node.cli("contract", "register", source, code=1)
assert "too_many_changes" in node.cli("contract", "register", source, code=1)
assert len(approve_all()) == 8
node.cli("contract", "register", source)
assert "waits for other admins" in node.cli("contract", "register", source)
assert len(approve_all()) == 2 and len(counters()) == 19
assert "nothing to upgrade" in node.cli("contract", "register", source)
node.cli("submit", "count_0", "id=old", "--wallet", "bob")

owned = FOLDER / "owned.jot"
owned.write_text('contract lab version 1; type Item { n: int; } collection items owned: Item;\n'
                 'action put(n: int) { items["a"] = { n }; }')
assert "needs protocol version 2" in node.cli("contract", "register", owned, code=1)
for text, feature in (("collection items { key id: int; create; }", "collections that declare their members"),
                      ("action put(day: private date) {}", "the type date, decimal, key, ref or text")):
    owned.write_text("contract lab version 1; " + text)
    assert f"uses {feature}, and so it needs protocol version 2" in node.cli("contract", "register", owned, code=1)
assert "needs protocol version 2" in node.cli("organisation", "invite", "alpha", code=1)

node.cli("network", "params", "--protocol-version", 2)
approve_all()
wait_for("the switch", lambda: node.get("/v1/network")["protocol_version"] == 2, 90)

assert "must be higher" in node.cli("contract", "register", source, "--adopt", code=1)
write_counters(2, 18)
refusal = node.cli("contract", "register", source, code=1)
assert "takes over the table counts" in refusal and "--adopt. The change then retires count_18." in refusal
node.cli("contract", "register", source, "--adopt")
[change] = approve_all()
assert {warning["code"] for warning in change["warnings"]} - {"proposer_alone"} == {"contract_takeover"}
assert counters() == {f"count_{n}": 2 for n in range(18)}

node.cli("organisation", "create", "alpha", "--name", "Alpha", "--role", "teacher")
approve_all()
request = json.loads(node.cli("wallet", "token", "--send", "--organisation", "alpha", "--wallet", "bob",
                              "--name", "Robert", "--json"))
[listed] = node.get("/v1/join-requests")["join_requests"]
assert (listed["organisation"], listed["post"], listed["registered"]["name"]) == ("alpha", "staff", "bob")
node.cli("admit", request["code"])
wallet = node.get(f"/v1/wallets/{bob.id}")
assert (wallet["name"], wallet["organisation"], wallet["roles"]) == ("bob", "alpha", ["teacher"])
assert node.get("/v1/join-requests")["join_requests"] == []
node.cli("submit", "count_0", "id=new", "--wallet", "bob")
assert node.records("counts") == {"old": {"version": 1}, "new": {"version": 2}}
assert f"by bob ({bob.id[:8]})" in node.cli("history", "counts", "old")
