"""scripts/migrate also carries replaced keys, records of any form and size, and contracts whose names or collections a
new network uses too."""
import json

from releases.format0 import copy_wallet, migrate, read_shown, write_token
from harness import Node, student
from jotchain import Client, Wallet

old, node, shown = Node("old/unusual").home, Node("new"), read_shown("unusual")
ids = {record["name"]: wallet for wallet, record in shown["wallets"].items()}
choices = "--same-id=dave", f"--new-id={ids['erin']}"
error = migrate("create", old, node.home, code=1)
assert ids["dave"] in error and ids["erin"] in error and "--same-id" in error, error
assert "exactly one wallet" in migrate("create", old, node.home, *choices, "--new-id=bob", code=1)
assert "students or grades: issue_certificate." in migrate("create", old, node.home, *choices, code=1)
output = migrate("create", old, node.home, *choices, "--names", "public")
assert "format_0_changes" in output and "The function log_change" in output, output

node.start("--alone")
erin = Wallet.open(old / "erin_2.jwe", "short")
expected = json.loads(json.dumps(shown["records"]).replace(ids["erin"], erin.key_id))
expected["format_0_changes"] = expected.pop("changes")
assert len(expected["notes"]["long"]) == 20_000 and expected["notes"]["mixed"] == [7, 'two "quoted"']
assert expected["nfts"]["N1"]["owner"] == erin.key_id and f"P1/{erin.key_id}" in expected["votes"]
assert {collection: node.records(collection) for collection in expected} == expected

# The first key alone is not enough, because it may have been stolen.
first = write_token(copy_wallet(old, "dave"), "dave", node.network)
second = write_token(copy_wallet(old, "dave_2"), "dave", node.network, "--new-key-of", ids["dave"])
assert "needs two tokens" in migrate("admit", node.home, first, code=1)
assert "not the token of a member" in migrate("admit", node.home, write_token(copy_wallet(old, "erin"), "erin",
                                                                              node.network), code=1)
migrate("admit", node.home, first, second, write_token(copy_wallet(old, "erin_2"), "erin", node.network))
wallets = node.get("/v1/state/wallets")
assert wallets[ids["dave"]] == shown["wallets"][ids["dave"]] and wallets[erin.key_id] == shown["wallets"][ids["erin"]]

client = Client(node.api)
functions = {function["name"] for function in client.functions()}
assert not functions & {"close_proposal", "update_student", "withdraw_certificate", "log_change"}, functions
client.follow(client.submit(json.loads(student(300, "Public")), {"action": "issue_certificate", "student": "S300"},
                            {"action": "write_notes", "part": "y" * 8000},
                            wallet=Wallet.open(old / "wallet.jwe", "short"))["id"], until="block")
assert client.record("certificates", "S300") == {"holder": "Public"} and client.record("notes", "long") == "y" * 32_000
