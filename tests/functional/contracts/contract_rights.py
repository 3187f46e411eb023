"""With three admins: a role for any owner needs approval, a change of readers stops every client, and searches do not
find a moved value that a read refuses."""
# Threat: malicious-admin
import json

from harness import CLIENTS, FOLDER, Node, wait_for
from jotchain import ApiError, NewReadersError
from libraries import fails, run
from wallets import Key, client_of

SOURCE = """contract lab version {version};
collection lots owned {{
    key id: string(1..9);
    buyer: {kind} string(1..20);
    create by clerk;
    delete by {role} for any owner;
}}
collection sold owned: {{ buyer: private(owner) string(1..20); }};
action sell(id: string(1..9)) by clerk {{ {sale} }}
action note(id: string(1..9), buyer: {argument} string(1..20)) by clerk {{ emit("noted", id); }}
"""
bob, carol, clerk, seller = (Key(name) for name in ("bob", "carol", "dave", "erin"))
node = Node("office").create_network("rights", *bob.registration("admin,auditor"), *carol.registration("admin"),
                                     founder="founder", template="none").start("--alone", "--api-rate", 0)
client = client_of(node)


def register(version, code=0, kind="private(owner)", argument="private(owner)", role="auditor"):
    sale = "sold[id] = { buyer: lots[id].buyer }; delete lots[id];" if kind == "private(owner)" else ""
    (FOLDER / "lab.jot").write_text(SOURCE.format(version=version, kind=kind, argument=argument, role=role, sale=sale))
    return node.cli("contract", "register", FOLDER / "lab.jot", code=code)


def approve():
    change, = node.get("/v1/attention")["changes"]
    client.submit_and_follow({"action": "approve_change", "change": change["id"]}, wallet=carol)


def give_himself(role):
    action = {"action": "set_roles", "wallet": carol.id, "give": [role], "take": []}
    return client.submit_and_follow(action, wallet=carol)


# The contract token names the role.  Approvers see who has it.
proposal = register(1)
assert f"These wallets have it already: bob ({bob.id})." in proposal and "One admin alone" not in proposal, proposal
approve()
assert fails(ApiError, give_himself, "auditor").code == "needs_approval"
node.cli("organisation", "create", "alpha", "--name", "Alpha", "--role", "clerk")
approve()
assert "Demand approval" not in register(2, role="assessor")
approve()
assert fails(ApiError, give_himself, "assessor").code == "needs_approval"
assert node.get("/v1/organisations/alpha")["roles"] == ["clerk"] and node.get("/v1/network")["contract_notices"] == []
node.cli("contract", "verify", "lab")

# The same holds for the role of a `read` right, which one admin could give until then.
give_himself("trainee")
(FOLDER / "desk.jot").write_text("""contract desk version 1;
collection cases { key id: int; name: private string; create, update by clerk; read name by trainee, intern; }""")
proposal = node.cli("contract", "register", FOLDER / "desk.jot")
assert f"also those that exist already. These wallets have it already: carol ({carol.id})." in proposal, proposal
assert "trainee or intern may read name" in proposal and "all organisations" not in proposal, proposal
approve()
assert fails(ApiError, give_himself, "intern").code == "needs_approval"
node.cli("contract", "verify", "desk")

# Protocol version 2 needs a guard.  That needs an organisation, so it comes with the first one.
old = Node("old").create_network("old", "--protocol-version", 2, founder="founder", template="none").start("--alone")
old.cli("contract", "register", FOLDER / "lab.jot")
assert old.get("/v1/network")["unguarded_roles"] == ["assessor"]
old.cli("organisation", "create", "alpha", "--name", "Alpha", "--role", "clerk")
(FOLDER / "old.jot").write_text(SOURCE.format(version=3, kind="private(owner)", argument="private(owner)",
                                              role="auditor", sale=""))
old.cli("contract", "register", FOLDER / "old.jot")
assert {"granted.assessor", "granted.auditor"} <= set(old.get("/v1/state/roles"))
old.kill()

# A value that a contract moves stays with the roles of its first collection.
node.cli("roles", "founder", "--give", "clerk,reads_lots,reads_sold")
for wallet, roles in (clerk, "clerk,reads_lots,reads_sold"), (seller, "reads_sold"):
    request = FOLDER / f"{wallet.name}.staff"
    request.write_text(wallet.registration_request(wallet.name, node.network, organisation="alpha", post="staff"))
    node.cli("admit", request, "--role", roles)
for key, buyer in ("1", "Zeiss"), ("2", "Agfa"):
    node.cli("submit", "create_lot", f"record.id={key}", f"record.buyer={buyer}")
    node.cli("submit", "sell", f"id={key}")


readers = {wallet: client_of(node) for wallet in (clerk, seller)}
for wallet, reader in readers.items():
    reader.sign_in(wallet)


def find(wallet, query):
    return [record["key"] for record in readers[wallet].request("/v1/private/sold", query)["records"]]


wait_for("the index", lambda: find(clerk, {"q": "zeiss"}) == ["1"])
assert find(clerk, {"sort": "buyer"}) == ["2", "1"] and find(clerk, {"where.buyer": "Agfa"}) == ["2"]
assert find(seller, {"q": "zeiss"}) == [] and find(seller, {"where.buyer": "Agfa"}) == []
assert find(seller, {"sort": "buyer"}) == ["1", "2"]

# A member cannot get more readers.  An argument can, and then each client refuses it.
assert "is `private(owner)` in version 2" in register(3, code=1, kind="private")
register(3, argument="private", role="assessor")
approve()
NOTE = {"action": "note", "id": "1", "buyer": "Leitz"}
assert "The readers have changed" in node.cli("submit", json.dumps(NOTE), code=1)
assert "could read buyer" in str(fails(NewReadersError, client.submit, NOTE, wallet=clerk))
client.submit_and_follow(NOTE, wallet=clerk, accept_new_readers=True)
assert run("node", "--input-type=module", "-e", f"""import {{createPrivateKey}} from "node:crypto";
import {{readFileSync}} from "node:fs";
import {{Client, importWallet}} from "{CLIENTS}/js/src/index.js";
const client = new Client("{node.api}");
await client.signIn(await importWallet(createPrivateKey(readFileSync(process.argv[1])).export({{format: "jwk"}})));
for (const options of [{{}}, {{acceptNewReaders: true}}])
  console.log(await client.submit({json.dumps(NOTE)}, options).then(() => "sent", (error) => error.constructor.name));
process.exit();""", clerk.file).split() == ["NewReadersError", "sent"]
