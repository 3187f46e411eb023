"""The API describes functions, predicts what transactions do, and lists what needs attention."""
# Threat: dry-run-flood
import json
import signal
import time

from harness import clock_ahead, course, create_network, student, wait_for
from signin import Wallet, call
import wallets

alice, bob, carol = map(Wallet, ("alice", "bob", "carol"))
[node] = create_network("test", 1, *wallets.Wallet("alice").registration("admin"),
                        *wallets.Wallet("bob").registration("admin"), *wallets.Wallet("carol").registration("teacher"))
node.start("--api-rate", 0)


def dry_run(wallet, *actions, **options):
    status, answer = call(node, "/v1/dry-run", body={"wallet": wallet.id, "actions": actions, **options})
    assert status == 200, answer
    return answer


def send(wallet, *actions):
    seq = node.get(f"/v1/wallets/{wallet.id}")["next_seq"]
    claims = {"aud": node.network, "seq": seq, "actions": actions, "iat": int(time.time()) - 60}
    status, answer = call(node, "/v1/tokens", body=wallet.sign("transaction+jwt", claims))
    assert status == 202, answer
    return answer["id"]


def submit(wallet, *actions):
    path = f"/v1/transactions/{send(wallet, *actions)}"
    return wait_for("the block", lambda: node.get(path).get("receipt"))


def attention(wallet):
    return node.get(f"/v1/attention?wallet={wallet.id}")


# Descriptions and examples come from the source.  The ledger accepts the arguments of each example.
functions = {function["name"]: function for function in node.get("/v1/functions")["functions"]}
assert list(functions) == node.get("/v1/network")["functions"]
assert functions["vote_proposal"]["description"] == "The first vote also creates the proposal."
register = functions["register_student"]
assert register["contract"] == functions["add_course"]["contract"] != functions["vote_proposal"]["contract"]
assert register["contract"]["description"].startswith("Registers students and courses")
assert register["examples"][0] == {"student": {"id": "S001", "name": "Zoë", "department": "CS"}}
assert register.items() <= node.get("/v1/functions/register_student").items()
for name, function in functions.items():
    results = dry_run(alice, *({"action": name, **example} for example in function["examples"]), each=True)["results"]
    assert not any("rule" in result for result in results), results

# A dry run stores nothing, and predicts the record, the events and the gas.
first, second, third = (json.loads(course(number)) for number in (1, 2, 3))
predicted, receipt = dry_run(alice, first), submit(alice, first)
record = node.get("/v1/state/courses/C001")
assert predicted["changes"] == [{"collection": "courses", "key": "C001", "after": record}]
assert (predicted["status"], predicted["gas"], predicted["events"]) == ("applied", receipt["gas"], receipt["events"])
assert dry_run(bob, {**first, "action": "update_course"})["changes"][0]["before"] == record
refused = dry_run(alice, second, first)
assert (refused["status"], refused["changes"], refused["failure"]["action"]) == ("refused", [], 1)
assert "exists already" in refused["failure"]["message"] and refused["failure"]["line"]
assert dry_run(carol, second)["failure"]["name"] == "missing_role"

# With `each`, an action sees the changes of those before it, and a failure does not end the run.
answer = dry_run(alice, second, second, {"action": "none"}, json.loads(student(1, "")),
                 json.loads(student(1, "Secret Name")), each=True)
assert [result["status"] for result in answer["results"]] == ["applied", *["refused"] * 3, "applied"]
assert [change["key"] for change in answer["changes"]] == ["C002", "S001"]
assert "Secret Name" not in json.dumps(answer)
for wrong in {"actions": []}, {"actions": [first] * 65}, {"actions": [1]}, {"wallet": "x"}, {"each": 1}, \
        {"actions": [first] * 257, "each": True}:
    assert call(node, "/v1/dry-run", body={"wallet": alice.id, "actions": [first], **wrong})[0] == 400, wrong
assert len(dry_run(alice, *[first] * 256, each=True)["results"]) == 256
body = {"wallet": alice.id, "actions": [second], "each": True}
brief = call(node, "/v1/dry-run?brief=true", body=body)[1]
assert (brief["changes"], brief["events"], brief["results"]) == ([], [], answer["results"][:1]), brief
assert [call(node, f"/v1/dry-run?{query}", body=body)[0] for query in ("brief=1", "other=1")] == [400, 400]

# Actions of the protocol say whether they need approval.  Strangers can pass any arguments to them.
give = {"action": "set_roles", "wallet": carol.id, "give": ["miner"], "take": []}
assert dry_run(alice, {**give, "give": ["registrar"]})["status"] == "applied"
assert dry_run(alice, give)["needs_approval"]
invalid = dry_run(alice, {**give, "wallet": "A" * 43})
assert (invalid["needs_approval"], invalid["failure"]["name"]) == (False, "no_such_wallet")
for name, *members in map(str.split, (
        "set_roles give take wallet", "set_key token wallet", "set_params after changes", "revoke_wallet wallet",
        "restore_wallet wallet", "register_wallet roles token", "register_function token", "retire_function name",
        "propose_change actions", "approve_change change", "withdraw_change change", "evidence votes",
        "contract.upload part", "contract.discard parts", "contract.discard parts wallet",
        "contract.upload token", "contract.upload source token", "contract.register token", "contract.retire name",
        "organisation.create id name roles token", "organisation.grant give organisation take",
        "organisation.suspend organisation", "organisation.resume organisation", "organisation.leave",
        "organisation.appoint organisation token", "organisation.confirm appointment", "staff.add roles token",
        "staff.set_roles give take wallet", "staff.revoke wallet", "staff.restore wallet",
        "organisation.accept organisation", "organisation.cancel appointment", "organisation.resume organisation token",
        "staff.set_manager manager wallet")):
    actions = [{"action": name, **dict.fromkeys(members, value)} for value in (None, -1, "", [], [{}, 1], {"a": []})]
    assert dry_run(alice, {"action": name}, *actions, each=True)["changes"] == []

# A change needs attention until it is approved.  The function that it registers is then described.
source = node.home / "endless.jot"
source.write_text("// Never ends.\naction count(n: int(5..9)) gas 1_000_000 { let i = 0; while (n > 0) { i = i + 1; } }\n")
node.cli("contract", "register", source)
[change] = attention(alice)["changes"]
assert change["approvals"] == [change["proposer"]] and change["proposer"]["name"] == "founder"
assert {admin["name"] for admin in change["waiting_for"]} == {"alice", "bob"}
assert (change["missing"], change["can_approve"], change["would_apply"]) == (1, True, True)
assert change["actions"][0]["action"] == "register_function" and change["expires"] == change["iat"] + 120 * 86_400
for other in carol.id, change["proposer"]["wallet"]:
    [seen] = node.get(f"/v1/attention?wallet={other}")["changes"]
    assert not seen["can_approve"] and seen["reason"]
submit(alice, {"action": "approve_change", "change": change["id"]})
assert attention(bob)["changes"] == []
[count] = [function for function in node.get("/v1/functions")["functions"] if function["name"] == "count"]
assert (count["description"], count["examples"]) == ("Never ends.", [{"n": 5}])
assert dry_run(carol, {"action": "count", "n": 5})["failure"]["message"] == "out of gas"

# A transaction waits while nobody mines, and is dropped when it expires.  No final block is younger yet.
node.kill()
node.start("--api-rate", 0, mine=False)
waiting = send(alice, third)
assert [(one["id"], one["name"], one["action"]) for one in attention(alice)["waiting"]] == [(waiting, "alice", "add_course")]
assert attention(bob)["waiting"] == []
node.kill(signal.SIGTERM)
node.start("--api-rate", 4, mine=False, environment=clock_ahead(3_600))
[lost] = wait_for("the loss", lambda: node.get("/v1/attention", signed_in=True)["refused"])
assert (lost["id"], lost["status"]) == (waiting, "dropped")

# Gas limits one request, and processor time limits many.  The operator is still served.
endless = {"wallet": carol.id, "actions": [{"action": "count", "n": 5}] * 64, "each": True}
wait_for("the end of the budget", lambda: "processor time" in call(node, "/v1/dry-run", body=endless)[1]["detail"])
status, answer = call(node, "/v1/dry-run", node.api_key(), endless)
assert status == 413 and "Split the list" in answer["detail"], answer
