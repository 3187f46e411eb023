"""Admins change roles and parameters and revoke wallets; owners change their keys.  A wallet continues
with its new key and its next number.  The last admin cannot be removed.  (changes_approved.py shows what needs
several admins.)"""
import json
import re

from harness import FOLDER, UNIVERSITY, Node, student, wait_for, wait_for_same_head

founder, member, second = Node("founder"), Node("member"), Node("second")
tokens = {}
for node, name in ((founder, "founder"), (member, "Bob"), (second, "Bob")):
    tokens[node] = FOLDER / f"{node.name}.token"
    node.id = json.loads(node.cli("wallet", "new", "--json", "--name", name, "--token",
                                  tokens[node]))["id"]

# A network with only one admin needs an explicit option.
create = ["network", "create", *UNIVERSITY, "--name", "members", "--difficulty", "256", "--interval", "1"]
output = founder.cli(*create, "--wallet", f"{tokens[member]}=registrar", code=2)
assert "only one admin" in output and "--single-admin" in output, output
assert not (founder.home / "registration_blocks.txt").exists()
output = founder.cli(*create, "--wallet", f"{tokens[member]}=registrar", "--wallet",
                     f"{tokens[second]}=admin,witness")
assert "2 witnesses: finality requires that all are online and honest" in output, output

founder.start("--alone")
member.start("--member", link=founder.magnet, mine=False)
second.start("--vote", link=founder.magnet, mine=False)


def wallet(node):
    return founder.get(f"/v1/wallets/{node.id}")


def block_in(output):
    """The block that contains the transaction, from the output of a command."""
    line = next(line for line in output.splitlines() if line.startswith("in block "))
    return int(line.split()[2])


def listed():
    return {line.split()[0]: line for line in founder.cli("wallet", "list").splitlines()}


# A wallet is named by its id, or by its name if only one wallet has it.
output = founder.cli("roles", "Bob", "miner", code=2)
assert "2 wallets have the name Bob" in output and member.id in output and second.id in output, output
assert "Did you mean founder?" in founder.cli("roles", "foundre", "miner", code=2)
assert "--none" in founder.cli("roles", member.id, code=2)
assert "Registered student" in member.cli("submit", student(1))
assert "not both" in founder.cli("roles", member.id, "miner", "--none", code=2)
block = block_in(founder.cli("roles", member.id, "--none"))
wait_for("the member's node to have the block", lambda: member.status()["height"] >= block)
output = member.cli("submit", student(2), code=1)
assert "rule 5.02 missing_role" in output, output
founder.cli("roles", member.id, "registrar", "--role", "teacher")
wait_for_same_head([founder, member])
assert wallet(member)["roles"] == ["registrar", "teacher"]
assert "Registered student" in member.cli("submit", student(2))
assert "rule 5.02" in member.cli("roles", member.id, "admin", code=1)
line = listed()[member.id]
WITNESS = "is in the list of witnesses"
assert "registrar,teacher" in line and WITNESS not in line and "revoked" not in line, line
assert WITNESS in listed()[founder.id]
wait_for("the second witness to be in the list", lambda: WITNESS in listed()[second.id], 60)

# Two witnesses: what was submitted becomes final when both have voted for it.
output = founder.cli("submit", "--final", json.dumps({"action": "vote_proposal", "proposal": {
    "id": "P001", "description": "Increase Research Funding"}}))
assert "in block " in output and "final after " in output.splitlines()[-1], output
shown = founder.cli("submit", "--final", "--json", student(5))
assert json.loads(shown)["final"] is True, shown
assert 4096 * json.loads(shown)["receipt"]["gas"] <= founder.get("/v1/state/params/now")["params"]["block_gas_max"]

# The second admin can lose the role, the last one cannot.
output = founder.cli("roles", second.id, "--take", "admin")
assert f"1 of 2 admins has approved; 2 must. Bob ({second.id}) can approve: jotchain approve" in output, output
wait_for_same_head([founder, second])
assert "The change was applied." in second.cli("approve", output.split()[-1])
wait_for_same_head([founder, second])
assert wallet(second)["roles"] == ["witness"]
for output in (founder.cli("roles", founder.id, "miner,witness", code=1),
               founder.cli("revoke", "founder", "--force", code=1)):
    assert "rule 5.15 last_of_role" in output, output

# An owner changes the key, and the wallet continues with its next number.  The old key is refused.
before = wallet(member)
other = Node("other")
key = json.loads(other.cli("wallet", "new", "--json"))["id"]
output = member.cli("wallet", "set-key", other.home / "wallet.jwe")
assert f"mv {other.home}/wallet.jwe {member.home}/wallet.jwe" in output, output
wait_for_same_head([founder, member])
after = wallet(member)
assert after["id"] == before["id"] and after["kid"] == key != before["kid"], after
assert after["next_seq"] == before["next_seq"] + 1, (before, after)
assert founder.get(f"/v1/wallets/{key}") == after
output = member.cli("submit", student(3), code=1)
assert "rule 4.01 unknown_wallet" in output, output
(other.home / "wallet.jwe").rename(member.home / "wallet.jwe")
assert "Registered student" in member.cli("submit", student(3))
wait_for_same_head([founder, member])
assert wallet(member)["next_seq"] == before["next_seq"] + 2
assert founder.get("/v1/state/students/S003")["registered_by"] == member.id

# An owner has lost the key.  An admin sets the new one, with a wallet token from the owner.
third = Node("third")
third.cli("wallet", "new")
token = FOLDER / "third.token"
token.write_text(third.cli("wallet", "token", "--name", "Bob", "--network", founder.network))
output = founder.cli("wallet", "set-key", "--token", token, "--of", second.id, code=1)
assert "rule 5.23" in output and f"--new-key-of {second.id}" in output, output
token.write_text(third.cli("wallet", "token", "--name", "Bob", "--network", founder.network, "--new-key-of", second.id))
assert "rule 5.02" in member.cli("wallet", "set-key", "--token", token, "--of", second.id, code=1)
founder.cli("wallet", "set-key", "--token", token, "--of", second.id)
assert wallet(second)["kid"] == json.loads(third.cli("wallet", "show", "--json"))["id"]
output = founder.cli("wallet", "set-key", "--token", token, "--of", second.id, code=1)
assert "rule 5.06 key_used" in output, output
assert "wallet file" in founder.cli("wallet", "set-key", code=2)

# Parameters change from a later block on, but not at short notice.
assert re.search(r"^interval_seconds +1$", founder.cli("network", "params"), re.M)
assert "Did you mean miner_spacing?" in founder.cli("network", "params", "--set", "miner_spaceing=2", code=2)
assert "from 64 to" in founder.cli("network", "params", "--set", "interval_seconds=2", "--after", "9", code=2)
assert "rule 5.18 bad_params" in founder.cli("network", "params", "--set", "checkpoint_interval=8", code=1)
assert "supports only protocol version" in founder.cli("network", "params", "--protocol-version", "5", code=1)
block = block_in(founder.cli("network", "params", "--after", "500", "--set", "interval_seconds=2"))
output = founder.cli("network", "params")
assert re.search(rf"^interval_seconds +1 \(from \S+Z on, but not before block {block + 500}: 2\)$", output, re.M), output
assert output.count("not before block") == 1, output

# A revoked wallet can no longer sign, and the list shows the block that revoked it.
block = block_in(founder.cli("revoke", member.id))
wait_for_same_head([founder, member])
output = member.cli("submit", student(4), code=1)
assert "rule 4.01 unknown_wallet" in output, output
assert f"revoked in block {block}" in listed()[member.id], listed()
assert "rule 5.14 no_such_wallet" in founder.cli("roles", member.id, "miner", code=1)

# An admin can restore it, with the same key and the same roles.
founder.cli("reinstate", member.id)
wait_for_same_head([founder, member])
assert "Registered student" in member.cli("submit", student(4))
