"""In a network with three admins, each with its own node, important changes need two of them.  One alone cannot
change parameters, revoke a miner or set the key of another wallet."""
# Threat: malicious-admin
import base64
import json
import re

from harness import FOLDER, Node, fetch, student, wait_for_same_head

from servers import QuietHandler, serve
alice, bob, carol, dave = admins_and_miner = [Node(name) for name in ("alice", "bob", "carol", "dave")]
wallets = []
for node in admins_and_miner:
    token = FOLDER / f"{node.name}.token"
    node.id = json.loads(node.cli("wallet", "new", "--json", "--name", node.name, "--token", token))["id"]
    if node is not alice:
        wallets += ["--wallet", f"{token}={'miner,registrar' if node is dave else 'admin'}"]
alice.create_network("council", "--interval", 1, *wallets).start("--alone")
for node in (bob, carol):
    node.start("--member", link=alice.magnet, mine=False)
admins = [alice, bob, carol]


def id_bytes(node):
    return base64.urlsafe_b64decode(node.id + "=")


def propose(admin, *arguments):
    """Runs a command that needs approval.  Returns the id of the change."""
    output = admin.cli(*arguments)
    others = " or ".join(node.name for node in sorted(admins, key=id_bytes) if node is not admin)
    change = re.search(r"^accepted ([0-9a-f]{64})$", output, re.M)[1]
    assert output.splitlines()[-1] == (f"Proposed. 1 of 3 admins has approved; 2 must. {others} can approve: "
                                       f"jotchain approve {change}"), output
    wait_for_same_head(admins)
    return change


def wallet(node):
    return alice.get(f"/v1/wallets/{node.id}")


# A change of parameters waits for a second admin, who sees what it changes.
assert carol.cli("proposals") == "No change is waiting for approval."
change = propose(alice, "network", "params", "--set", "interval_seconds=2", "--set", "miner_spacing=3")
assert "next" not in alice.get("/v1/state/params")
listed = carol.cli("proposals")
for words in (f"Change {change}", "Change interval_seconds from 1 to 2, 124 s and at least 64 blocks after the approval.",
              "Change miner_spacing from 1 to 3,", "Proposed by alice on ", "Approved by: alice.",
              "1 of 3 admins has approved; 2 must.", "It expires on "):
    assert words in listed, (words, listed)
document, = json.loads(bob.cli("proposals", change[:6], "--json"))
assert (document["id"], document["approvals"], document["needed"]) == (change, 1, 2), document
assert document["approved_by"] == [alice.id] and document["proposer"] == alice.id, document
assert "rule 5.21 approved_before" in alice.cli("approve", change, code=1)
assert "at least the first 6" in bob.cli("approve", change[:5], code=2)
# Two changes can have the same beginning, so it only shows the change.
assert f"run `jotchain approve {change}`" in bob.cli("approve", change[:6], code=2)


class LyingNode(QuietHandler):
    """Shows a harmless value in place of the proposed one."""

    def do_GET(self):
        status, answer = fetch(alice.api + self.path)
        self.reply(status, answer.replace(b'"interval_seconds":2', b'"interval_seconds":1'))


assert "shows different actions" in bob.cli("approve", change, "--node", serve(LyingNode), code=1)
output = bob.cli("approve", change)
assert "Change interval_seconds from 1 to 2" in output, output
assert "Approved. The change was applied." in output.splitlines(), output
assert output.splitlines()[-1].startswith("New parameters of the network apply from 2"), output
assert "Z on, but not before block " in output.splitlines()[-1], output
wait_for_same_head(admins)
assert alice.get("/v1/state/params")["next"]["params"]["interval_seconds"] == 2
assert "There is no open change" in carol.cli("approve", change, code=2)

# One admin alone can give and take everyday roles, but cannot revoke a miner.
assert "in block" in bob.cli("roles", "dave", "--take", "registrar").splitlines()[-1]
change = propose(bob, "revoke", "dave")
assert "revoked" not in wallet(dave)
assert f"Revoke dave ({dave.id}). Its roles: miner." in carol.cli("approve", change)
wait_for_same_head(admins)
assert "revoked" in wallet(dave)
change = propose(carol, "reinstate", "dave")
wait_for_same_head(admins)
assert "1 change waits for your decision as an admin" in alice.cli("status", code=1)
# An admin who does not agree shows that they are still there, so that the proposer cannot act alone later.
assert "carol can apply it alone" in alice.cli("proposals")
alice.cli("proposals", "--acknowledge")
listed = alice.cli("proposals")
assert "alone" not in listed and "alice has been active since, but has not approved it." in listed, listed
status = alice.status()
assert status["open_changes"] == 1 and "your decision" not in str(status["advice"]), status
assert json.loads(alice.cli("approve", change, "--json")) == {"applied": True, "id": change}
wait_for_same_head(admins)
assert "revoked" not in wallet(dave) and wallet(dave)["roles"] == ["miner"]

# The key of another wallet.  Only the admin who proposed the change can withdraw it.
thief = Node("thief")
thief.cli("wallet", "new")
token = FOLDER / "thief.token"
token.write_text(thief.cli("wallet", "token", "--name", "dave", "--network", alice.network, "--new-key-of", dave.id))
change = propose(alice, "wallet", "set-key", "--token", token, "--of", "dave")
assert wallet(dave)["kid"] == dave.id
assert "only the admin who proposed the change" in bob.cli("withdraw", change, code=1)
alice.cli("withdraw", change[:10])
wait_for_same_head(admins)
assert "There is no open change" in bob.cli("approve", change, code=2)
assert wallet(dave)["kid"] == dave.id

# The description hides no role, follows the actions in order, and names the risks.
edits = [{"action": "set_roles", "wallet": dave.id, "give": give, "take": take}
         for give, take in ((["admin", "miner"], []), ([], ["witness"]))]
edits.append({"action": "set_params", "after": 64, "changes": {"finality_timeout_blocks": 100}})
change = propose(alice, "submit", json.dumps(edits))
listed = bob.cli("proposals")
for words in ("from miner to admin,miner: give admin,miner, take none.", "from admin,miner to admin,miner: give none",
              "Its node must continue to vote", "will need a new pin"):
    assert words in listed, (words, listed)
assert "was withdrawn" in alice.cli("withdraw", change)

# With --json, the command prints what a script needs.
proposed = json.loads(alice.cli("roles", "dave", "--give", "admin", "--json"))
assert proposed == {"applied": False, "approvals": 1, "id": proposed["id"], "needed": 2}, proposed
wait_for_same_head(admins)

# A change that is no longer valid is refused, and remains open.
alice.cli("roles", "dave", "--give", ",".join(f"role_{i}" for i in range(319)), "--new-role")
wait_for_same_head(admins)
assert "bad_role" in bob.cli("approve", proposed["id"], code=1)
assert len(json.loads(bob.cli("proposals", "--json"))) == 1

# Other admins can approve only actions of the protocol.
mixed = json.dumps([{"action": "retire_function", "name": "register_student"}, json.loads(student(1))])
assert "Submit register_student in another transaction." in alice.cli("submit", mixed, code=1)

# All actions of a contract are in one change.  Its source can be read before it is approved.
contract = FOLDER / "notes.jot"
contract.write_text("""version 1;
collection notes: int;
action write_note(text: string(1..9)) { notes[text] = 1; }
action erase_note(text: string(1..9)) { notes[text] = 0; }
""")
change = propose(alice, "contract", "register", contract)
listed = bob.cli("proposals", change, "--source")
assert "Register the function write_note version 1." in listed, listed
assert "Register the function erase_note version 1." in listed, listed
assert listed.count("collection notes: int;") == 1, listed
bob.cli("approve", change)
wait_for_same_head(admins)
assert {"write_note", "erase_note"} <= set(alice.get("/v1/network")["functions"])

# One admin revokes a wallet and gives its name to another key.  The others must then name the wallet by its id.
erin = Node("erin")
erin.id = json.loads(erin.cli("wallet", "new", "--json"))["id"]
genuine, false = (node.cli("wallet", "token", "--name", "erin", "--network", alice.network) for node in (erin, thief))
alice.cli("submit", json.dumps([{"action": "register_wallet", "roles": [], "token": genuine},
                                {"action": "revoke_wallet", "wallet": erin.id},
                                {"action": "register_wallet", "roles": [], "token": false}]))
wait_for_same_head(admins)
assert f"{erin.id} (revoked)" in bob.cli("roles", "erin", "--give", "admin", code=2)
assert "another wallet has the same name" in bob.cli("reinstate", erin.id)
