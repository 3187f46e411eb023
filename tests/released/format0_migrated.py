"""scripts/migrate carries the records and contracts of a network of format 0 into a new one.  The members join it with
their wallet files, and the old blocks still confirm old proofs."""
import fcntl
import json
import shutil

from releases.format0 import OLD, copy_wallet, migrate, read_shown, write_token
from harness import FOLDER, Node, claims_of, student, wait_until_idle
from homes import hash_home
from jotchain import Client, Wallet, is_sealed
from jotchain.encoding import encode_json

old, node, shown = Node("old/ordinary"), Node("new"), read_shown("ordinary")
untouched = hash_home(old)

# A refusal leaves nothing behind.
assert "does not exist yet" in migrate("create", old.home, old.home, code=1)
assert "not the wallet of an admin" in migrate("create", old.home, node.home, "--wallet-file", old.home / "frank.jwe",
                                               code=1)
with open(old.home / "lock") as lock:
    fcntl.flock(lock, fcntl.LOCK_EX)
    assert "Stop it first" in migrate("create", old.home, node.home, code=1)
copy = shutil.copytree(old.home, FOLDER / "copy")
log = (copy / "blocks.log").read_bytes()
for position in len(log) // 2, len(log) - 2:
    (copy / "blocks.log").write_bytes(log[:position] + b"!" + log[position + 1:])
    assert "blocks.log is damaged" in migrate("create", copy, node.home, code=1)
assert not list(FOLDER.glob("new*"))

output = migrate("create", old.home, node.home)
assert hash_home(old) == untouched and list(FOLDER.glob("new*")) == [node.home]
assert "Not admitted yet: carol" in output and "frank" not in output and "warning" not in output, output

node.start("--alone")
client = Client(node.api)
client.sign_in(Wallet.open(node.home / "wallet.jwe", "short"))
assert len(shown["records"]["students"]) == 256 and shown["records"]["books"]
for collection, records in shown["records"].items():
    carried = client.records(collection, private=collection in ("students", "grades"))
    assert {one["key"]: one["value"] for one in carried} == records, collection
assert is_sealed(client.record("students", "S001")["name"]) and is_sealed(client.record("grades", "C001/S001")["grade"])
assert client.request("/v1/network")["name"] == "Old Ü"
functions = {function["name"]: function["version"] for function in client.functions()}
assert functions["lend_book"] == 3 and "update_student" in functions, functions
assert not [name for name in functions if name.startswith("format_0")], "no admin can overwrite records any more"
assert "this book is lent" in client.request("/v1/functions/lend_book")["source"]

# The new ledger names the old blocks, and they confirm old proofs.
evidence = node.home / "format_0/blocks.txt"
verified = json.loads(migrate("verify", evidence, OLD / "grade.proof"))
proven, = verified.pop("proofs").values()
assert proven["record"]["value"]["grade"] == "A-" and verified == client.record("migrated_from", shown["network"])
assert "is not one of these blocks" in migrate("verify", evidence, OLD / "later.proof", code=1)
header, _, signature = (proof := (OLD / "grade.proof").read_text()).split(".")
forged = claims_of(proof)
forged["record"]["value"]["grade"] = "A+"
(FOLDER / "forged.proof").write_text(f"{header}.{encode_json(forged)}.{signature}")
assert "not a valid proof" in migrate("verify", evidence, FOLDER / "forged.proof", code=1)
(copy / "blocks.log").write_bytes(log + b"# 1 900 " + b"0" * 64 + b"\na crash ended this")
assert json.loads(migrate("verify", copy))["head"] == verified["head"]

# The operator's choice of a chain counts.
pin_file = copy / "chosen.json"
pin_file.write_text(json.dumps({"network": shown["network"], "height": verified["height"], "id": verified["head"]}))
assert json.loads(migrate("verify", copy))["head"] == verified["head"]
pin_file.write_text(json.dumps({"network": shown["network"], "height": 4, "id": "0" * 64}))
assert "does not have the block" in migrate("verify", copy, code=1)

# The members return.  Those who come after the second admin need an approval.
members = {name: copy_wallet(old.home, name) for name in ("bob", "carol", "dave", "erin", "frank")}
tokens = {name: write_token(member, name, node.network) for name, member in members.items()}
assert "was revoked" in migrate("admit", node.home, tokens["bob"], tokens["frank"], code=1)
assert "does not contain a wallet token" in migrate("admit", node.home, OLD / "grade.proof", code=1)
assert migrate("admit", node.home, tokens["bob"], tokens["dave"]) == "dave: admitted\nbob: admitted\n"
output = migrate("admit", node.home, tokens["carol"], tokens["dave"], tokens["erin"])
assert "dave: admitted" in output and "carol: other admins must approve" in output, output
change, = node.get("/v1/state/changes")
bob = members["bob"].start("--member", link=node.magnet, mine=False)
wait_until_idle([node, bob])
bob.cli("submit", json.dumps({"action": "approve_change", "change": change}))
wait_until_idle([node, bob])
wallets = bob.get("/v1/state/wallets")
founder, = (wallet for wallet in wallets.values() if wallet["name"] == "Ada")
founder["roles"] = [role for role in founder["roles"] if not role.startswith("reads_")]
assert wallets == {wallet: record for wallet, record in shown["wallets"].items() if "revoked" not in record}

# Old and new functions continue with the old records.
erin = Wallet.open(members["erin"].home / "wallet.jwe", "short")
results = client.dry_run({"action": "lend_book", "id": "B1"}, {"action": "lend_book", "id": "B2"},
                         {"action": "vote_proposal", "proposal": {"id": "P1", "description": "More"}},
                         {"action": "transfer_nft", "id": "N1", "to": erin.key_id}, wallet=erin.key_id, each=True)
assert [result["status"] for result in results["results"]] == ["refused", "applied", "refused", "applied"], results
client.follow(client.submit(json.loads(student(1, "Zoe")) | {"action": "update_student"},
                            {"action": "issue_grade", "course": "C001", "student": "S001", "grade": "B"})["id"])
assert client.record("students", "S001", private=True)["name"] == "Zoe"
assert list(node.records("grades")) == ["C001/S001"]
