"""A person sends a request to join, and an admin admits it by its code or declines it."""
# Threat: false-applicant
import hashlib
import json
import time

from harness import Node, create_network, wait_for
from signin import Relay, Wallet, call
import wallets

PATH = "/v1/join-requests"
admin, clerk, impostor = map(Wallet, ("alice", "bob", "carol"))
[node] = create_network("test", 1, *wallets.Wallet("alice").registration("admin"),
                        *wallets.Wallet("bob").registration("registrar"))
node.start()


def list_codes():
    return [request["code"] for request in node.get(PATH)["join_requests"]]


def send(wallet, **claims):
    return call(node, PATH, body=wallet.wallet_token(**{"aud": node.network, **claims}))[1]


assert "No requests to join" in node.cli("admit")
newcomer = Node("newcomer")
newcomer.cli("wallet", "new", "--name", "Zoë")
sent = json.loads(newcomer.cli("wallet", "token", "--send", "--node", node.api, "--json"))
code = sent["code"]
digest = hashlib.sha256(f"{sent['wallet']}.Zoë".encode()).digest()
assert code.replace("-", "") == "".join("0123456789ABCDEFGHJKMNPQRSTVWXYZ"[byte % 32] for byte in digest[:16])

# The node keeps only what the ledger would register.
assert send(impostor, aud="0" * 64)["name"] == "registration_network"
assert send(impostor, exp=int(time.time()) - 10)["name"] == "registration_expired"
assert send(impostor, jwk=Wallet("dave").jwk)["name"] == "no_possession"
assert send(impostor, sub=admin.id)["name"] == "registration_wallet"
assert send(impostor, name="x" * 4_000)["name"] == "token_too_large"
assert send(clerk)["name"] == "key_used"
false, other = send(impostor, name="Zoë"), send(impostor)

# Requests survive a crash, and a damaged line.
node.kill()
file = node.home / "join_requests.txt"
file.write_text('{"address":1,"received":1,"token":1}\n' + file.read_text())
node.start()
assert list_codes() == [code, false["code"], other["code"]]
assert node.get("/v1/attention")["join_requests"] == node.get(PATH)["join_requests"]
assert f'{code}  "Zoë"' in node.cli("admit")

# A malicious node cannot show another key under the code, and a part of a code is not enough.
relay = Relay(node)
relay.answers[PATH] = 200, json.dumps({"join_requests": [{**false, "code": code}]}).encode()
assert "No request to join on this node has the code" in node.cli("admit", code, "--node", relay.api, code=2)
assert "neither a file nor a code" in node.cli("admit", code[:9], code=2)

for bearer, status in (None, 401), (clerk.log_in(node), 403), (admin.log_in(node), 200), (node.api_key(), 404):
    assert call(node, PATH + "/decline", bearer, {"codes": [false["code"]]})[0] == status
assert node.cli("admit", "--decline", other["code"]) == "Declined 1 request."

node.cli("admit", code.lower().replace("0", "o"), "--role", "registrar")
assert node.get(f"/v1/wallets/{sent['wallet']}")["roles"] == ["registrar"]
assert list_codes() == []
wait_for("the request to leave the disk", lambda: not list_codes() and not file.read_text())
