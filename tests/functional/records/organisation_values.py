"""The private values of an organisation stay with it: against a competitor who is the only admin, in searches, and
after the loss of its only node."""
# Threat: competitor-values, majority-against-organisation
import shutil

from competitors import give, put_action, start_laboratories, wait_for_each_other
from harness import FOLDER, wait_for
from signin import Wallet

# In version 3, an appointee whom nobody confirms would have to wait for 7 days.
alpha, beta, gamma = laboratories = start_laboratories("laboratories", "--protocol-version", 2)


def customer(node, wallet, key):
    status, answer = node.read(wallet, f"/v1/private/instruments/{key}")
    assert status == 200, answer
    item, = answer["private"].values()
    return item.get("value", item.get("missing"))


def found(node, wallet, query):
    status, answer = node.read(wallet, f"/v1/private/instruments?{query}")
    return [record["key"] for record in answer["records"]] if status == 200 else status


beta.cli("backup", FOLDER / "backup")
secret = beta.put("B1", "7", "Zeiss")
beta.put("B2", "8", "Agfa", ["gamma"])
wait_for("gamma to get the shared value", lambda: gamma.status()["private"]["values"] == 1)
wait_for_each_other(laboratories)
assert [customer(gamma, gamma.clerk, key) for key in ("B1", "B2")] == ["not_for_you", "Agfa"]
assert found(beta, beta.clerk, "q=zeiss") == ["B1"] and found(beta, beta.clerk, "sort=customer") == ["B2", "B1"]
assert found(gamma, gamma.clerk, "q=zeiss") == [] and found(gamma, gamma.clerk, "q=agfa") == ["B2"]
assert found(beta, gamma.clerk, "q=zeiss") == 403

# Another node refuses the values, and so does the own one if a reader is misspelt.
assert alpha.send(beta.clerk, *put_action("B3", "9", "Leitz"))[1]["code"] == "wrong_organisation"
assert beta.send(beta.clerk, *put_action("B3", "9", "Leitz", ["gama"]))[1]["code"] == "no_such_organisation"

# The admin makes his own organisation the owner of the record.
alpha.cli("organisation", "grant", "alpha", "--give", "assessor")
alpha.apply(alpha.wallet, give(alpha.wallet, "assessor"))
alpha.apply(alpha.wallet, {"action": "hand_over", "id": "B1", "to": "alpha"})
wait_for_each_other(laboratories)
assert customer(alpha, alpha.clerk, "B1") == "not_for_you" and beta.ask_as_peer(alpha.clerk, [secret]) == []

# He appoints a manager, who counts only after beta has confirmed her.
appointed = Wallet("dave")
alpha.apply(alpha.wallet, {"action": "organisation.appoint", "organisation": "beta",
                           "token": alpha.consent(appointed, "manager.beta")})
alpha.apply(appointed, give(appointed, "reads_instruments"))
alpha.apply(appointed, {"action": "organisation.confirm", "appointment": 1})
wait_for_each_other(laboratories)
assert found(beta, appointed, "q=zeiss") == 403 and beta.ask_as_peer(appointed, [secret]) == []
beta.apply(beta.wallet, {"action": "organisation.confirm", "appointment": 1})
assert customer(beta, appointed, "B1") == "Zeiss" and len(beta.ask_as_peer(appointed, [secret])) == 1

# The wallet of beta's node comes to rest on an appointment that nobody has confirmed.
second = Wallet("erin")
alpha.apply(alpha.wallet, {"action": "organisation.appoint", "organisation": "beta",
                           "token": alpha.consent(second, "manager.beta")})
for is_manager in False, True:
    alpha.apply(second, {"action": "staff.set_manager", "wallet": beta.wallet.key_id, "manager": is_manager})
assert alpha.get(f"/v1/wallets/{beta.wallet.key_id}")["confirmed"] is False
wait_for_each_other(laboratories)

# A competitor is not told that a replaced value is deleted.
for name in "Leica", "Rollei":
    alpha.put("A1", "1", name)
wait_for_each_other(laboratories)
history = gamma.cli("history", "instruments", "A1")
assert "only for alpha" in history and "deleted" not in history, history

# The backup is older than the values, but its key opens the deposits on the nodes of the competitors.
wait_for("the deposits", lambda: beta.status()["private"]["only_here"] == 0)
assert alpha.status()["private"]["values"] == 2  # its own
beta.kill()
shutil.rmtree(beta.home)
beta.cli("restore", FOLDER / "backup", "--old-node-is-gone")
beta.start("--member", *(word for one in (alpha, gamma) for word in ("--peer", f"127.0.0.1:{one.port}")), mine=False)
wait_for("the deposit", lambda: (private := beta.status()["private"])["values"] == 1 and private["is_current"])
assert [customer(beta, beta.clerk, key) for key in ("B1", "B2")] == ["Zeiss", "not_delivered"]
alpha.apply(appointed, {"action": "organisation.confirm", "appointment": 2})
wait_for("the value that gamma reads", lambda: beta.status()["private"]["values"] == 2)

# Who leaves a closed network gets no answer, and the node says what may have happened.
alpha.cli("roles", "beta", "--take", "miner,witness")
wait_for("the list of witnesses", lambda: "in the list of witnesses" not in next(
    line for line in beta.cli("wallet", "list").splitlines() if beta.wallet.key_id in line))
assert beta.cli("organisation", "leave", "beta").startswith("accepted")
wait_for("the departure", lambda: "suspended" in alpha.get("/v1/organisations/beta"))
wait_for("the advice", lambda: "may be suspended" in str(beta.status()["advice"]))

# After a restart, its operator gets the values only with --alone, and is told what they can lack.
beta.kill()
beta.start("--member", "--alone", mine=False)
assert "Agfa" in beta.cli("export", "instruments")
wait_for("the note", lambda: beta.status().get("may_lack_erasures"))
