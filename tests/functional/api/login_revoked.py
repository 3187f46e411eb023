"""An access token ends when it expires, when it is revoked by its id or its wallet, and when the ledger
revokes the wallet or replaces its key.  A crash restores no such token, and ends no other."""
# Threat: stolen-access-token
import json

from harness import claims_of, clock_ahead, course, student, wait_for
from signin import Relay, Wallet, call, create_network_with

NAME = "/v1/private/students/S001"
alice, bob, carol, dave, new_key = map(Wallet, ("alice", "bob", "carol", "dave", "erin"))
node = create_network_with(alice, bob, carol, dave)
proxy = Relay(node)  # its origin remains when the node gets another port
node.start("--alone", "--api-origin", proxy.api, "--base-changes", 1)


def restart(environment=None):
    node.kill()
    node.start("--api-origin", proxy.api, mine=False, environment=environment)


def statuses(*tokens):
    return {call(proxy, "/v1/sessions", token)[0] for token in tokens}


kept = alice.log_in(proxy, scope="sessions")
by_itself, by_owner, by_operator = (alice.log_in(proxy) for _ in range(3))
of_bob, of_carol, of_dave = ([wallet.log_in(proxy) for _ in range(2)] for wallet in (bob, carol, dave))
ended = [by_itself, by_owner, by_operator, *of_bob, *of_carol, *of_dave]
assert statuses(kept, *ended) == {200}

# A token manages itself, the scope `sessions` its wallet, and the operator everything.
assert [len(call(node, "/v1/sessions", bearer)[1]["sessions"])
        for bearer in (by_itself, kept, node.api_key())] == [1, 4, 10]
assert call(proxy, "/v1/logout", None, {"wallet": bob.id})[0] == 401
assert call(proxy, "/v1/logout", kept, {"wallet": bob.id})[0] == 403
assert call(proxy, "/v1/logout", kept, {"jti": claims_of(of_bob[0])["jti"]})[0] == 404
assert call(proxy, "/v1/logout", by_itself, {"wallet": alice.id})[0] == 403
for body in ([], 1, {"jti": 1}, {"wallet": "bob"}, {"wallet": alice.id, "jti": "a"}):
    assert call(proxy, "/v1/logout", kept, body)[0] == 400, body

# The ledger ends tokens, also one that is not used until its wallet is restored.
node.cli("submit", json.dumps([
    json.loads(student(1, "Grace")),
    {"action": "revoke_wallet", "wallet": carol.id},
    {"action": "set_key", "wallet": dave.id, "token": new_key.wallet_token(aud=node.network, sub=dave.id)}]))
assert statuses(of_carol[0], of_dave[0]) == {401}
for wallet in (carol, dave):
    assert call(proxy, "/v1/login", body=wallet.login_token(proxy))[1]["rule"] == "4.01"
node.cli("reinstate", "carol")
assert claims_of(new_key.log_in(proxy))["sub"] == dave.id
# A new base file removes the states in which the wallet was revoked.
restored_at = node.status()["height"]
node.cli("submit", f"[{','.join(map(course, range(60)))}]")
wait_for("a base file", lambda: node.status()["storage"]["base"] >= restored_at)

# Commands use the saved token without the passphrase.
remote = ("--node", proxy.api)
jti = json.loads(node.cli("login", *remote, "--json"))["jti"]
ended.append(next(node.home.glob("*.login")).read_text())
wait_for("the private value", lambda: "Grace" in str(call(proxy, NAME, ended[-1])))
assert node.cli("sessions", *remote, "--passphrase-file", "/dev/null").startswith(f"{jti}  founder")
assert node.cli("logout", *remote) == "Revoked 1 access token." and not list(node.home.glob("*.login"))
ended.append(node.cli("login", *remote, "--print-token", "--scope", "sessions"))
assert call(proxy, NAME, ended[-1])[0] == 403, "the wallet has the role, but the token lacks the scope"
assert call(proxy, NAME, by_owner)[0] == 403, "the token has the scope, but the wallet lacks the role"
node.cli("logout", "--all", *remote)

assert call(proxy, "/v1/logout", by_itself, {}) == (200, {"revoked": 1})
assert call(proxy, "/v1/logout", kept, {"jti": claims_of(by_owner)["jti"]}) == (200, {"revoked": 1})
node.cli("logout", "--id", claims_of(by_operator)["jti"])
assert node.cli("logout", "--of", "bob") == "Revoked 2 access tokens."
assert statuses(by_itself, by_owner, by_operator, *of_bob, *ended[-2:]) == {401}

unused_login = bob.login_token(proxy)
restart()
assert statuses(*ended) == {401}
assert statuses(kept, bob.log_in(proxy), carol.log_in(proxy)) == {200}
assert call(proxy, "/v1/login", body=unused_login)[0] == 401

restart(clock_ahead(601))
assert "has expired" in call(proxy, "/v1/sessions", kept)[1]["detail"]

# A revocation lasts even if the list of tokens cannot be written.
restart()
(node.home / "sessions.json.new").mkdir()
assert call(proxy, "/v1/logout", kept, {}) == (200, {"revoked": 1})
restart()
assert statuses(kept) == {401}

(node.home / "sessions.json").write_text("damaged")
restart()
assert statuses(kept, *ended) == {401} and statuses(alice.log_in(proxy)) == {200}
