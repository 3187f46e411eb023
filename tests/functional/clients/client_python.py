"""The library for Python works with a node, and so does the example of its README."""
# Threat: forged-disclosure, mistyped-action, api-impersonation, false-answer, second-signature
import concurrent.futures
import json
import socket
import sys
import time
from unittest import mock

from harness import CLIENTS, FOLDER, claims_of, jotchain as command, student
import jotchain
from disclosures import seal_value
from libraries import check_readme, fails, start_node
from signin import Relay
from wallets import Wallet, client_of


def register(number, name="Yan Li"):
    return json.loads(student(number, name))


alice = Wallet("alice")
node = start_node(alice)
check_readme("python", node, sys.executable, "example.py", PYTHONPATH=str(CLIENTS / "python"))
fails(jotchain.WrongPassphraseError, jotchain.Wallet.open, node.home / "wallet.jwe", "wrong")
fails(jotchain.VerificationError, jotchain.Wallet.open, alice.file, "")

# The client renews a token after half of its lifetime.
client = client_of(node)
fails(jotchain.SignedOutError, client.submit, register(2))
with mock.patch("time.time", return_value=time.time() - 301):
    first_login = client.sign_in(alice)
assert client.request("/v1/sessions")["sessions"][0]["jti"] != first_login["jti"]

# Mistakes are found before anything is signed.
error = fails(jotchain.ArgumentError, client.submit, register(2), register(3) | {"born": "2001-01-01"})
assert (error.action, str(error)) == (1, "born is not an argument.")
assert fails(jotchain.ArgumentError, client.submit, register(2, 7)).path == ("student", "name")
fails(jotchain.InputError, client.submit, {"action": "propose_change", "actions": [register(2)]})
assert "exists already" in str(fails(jotchain.RefusedError, client.submit, register(1)))
results = client.dry_run(register(1), register(2), each=True)["results"]
assert [result["status"] for result in results] == ["refused", "applied"]

# Threads submit at the same time.  A listener whose connection is broken meanwhile misses nothing.
connection = socket.create_connection(("127.0.0.1", int(node.api.rpartition(":")[2])))
with mock.patch("socket.create_connection", return_value=connection.dup()):
    events = client_of(node).events(collection="students")
connection.shutdown(socket.SHUT_RDWR)
with events, concurrent.futures.ThreadPoolExecutor() as threads:
    for accepted in threads.map(client.submit, map(register, (2, 3, 4))):
        transaction = client.follow(accepted["id"], until="block")
        assert jotchain.is_sealed(claims_of(transaction["token"])["actions"][0]["student"]["name"])
    assert {next(events)["key"] for _ in range(3)} == {"S002", "S003", "S004"}

# Lists and histories reveal private values on request.
client.follow(client.submit(register(3, "Ann") | {"action": "update_student"})["id"], until="block")
rows = client.records("students", private=True, limit=2, sort="name", where={"department": "CS"})
assert [row["value"]["name"] for row in rows] == ["Ann", "Yan Li", "Yan Li"]
assert [one["value"]["name"] for one in client.history("students", "S003", private=True, limit=1)] == ["Ann", "Yan Li"]
assert jotchain.is_sealed(client.record("students", "S003")["name"]) and client.record("students", "a/b") is None
assert client.list("students", key=[])["records"] == []
assert len(list(client.transactions(wallet=alice.id, limit=3))) == 4
assert {"students", "issue_grade"} <= {one["name"] for one in client.collections() + client.functions()}

# Neither a node nor the holder of a proof can replace a private value.
seal_value("Eve", forged := [])
relay, path = Relay(node), "/v1/private/students/S003"
answer = client.request(path)
item, = answer["private"].values()
item["value"] = "Eve"
relay.answers[path] = 200, json.dumps(answer).encode()
assert client_of(relay).record("students", "S003", private=True)["name"] == "Ann"
item["disclosure"], = forged
relay.answers[path] = 200, json.dumps(answer).encode()
fails(jotchain.VerificationError, client_of(relay).record, "students", "S003", private=True)

proof = client.create_proof("students/S001", disclose=["name"])
fails(jotchain.VerificationError, jotchain.verify_proof, f"{proof}{forged[0]}~", network=node.network)
(FOLDER / "python.proof").write_text(proof)
assert "O'Neill" in command("verify", FOLDER / "python.proof", "--network", node.network)

# No answer leads to a second signature.
for status, body, expected in ((409, b'{"name":"seq_used"}', jotchain.ApiError), (503, b"", jotchain.ApiError),
                               (504, b"<html>", jotchain.UnconfirmedError)):
    relay.requests, relay.answers = [], {"/v1/tokens": (status, body)}
    fails(expected, client_of(relay, retry_seconds=1).submit, register(5), wallet=alice)
    assert len({sent for _, _, sent in relay.requests if sent}) == 1

# A read is repeated after a proxy's 502.
relay.requests, relay.answers = [], {"/v1/status": (502, b"")}
fails(jotchain.ApiError, client_of(relay, retry_seconds=2).request, "/v1/status")
assert sum("/v1/status" in request for request in relay.requests) > 1

# Only the pinned certificate is accepted.
secure = node.api.replace("http", "https")
pinned = jotchain.Client(secure, fingerprint=node.status()["tls"]["fingerprint"], timeout_seconds=300)
assert pinned.sign_in(alice)["name"] == "alice"
for fingerprint in (None, "", "00" * 32):
    fails(jotchain.CertificateError, jotchain.Client(secure, fingerprint=fingerprint).network_id)
fails(jotchain.InputError, jotchain.Client, "http://127.0.0.1.example.org")

# A revoked token ends the session.
client.request("/v1/logout", body={})
fails(jotchain.SignedOutError, client.functions)
fails(jotchain.SignedOutError, client.submit, register(5))

# A client waits when the wallet has reached the limit for logins.
impatient = client_of(node, retry_seconds=0)
assert fails(jotchain.ApiError, lambda: [impatient.sign_in(alice) for _ in range(10_000)]).status == 429
client.sign_in(alice)

node.kill()
client = jotchain.Client(f"http://127.0.0.1:{node.port}")  # This port is reserved, so no other test can answer.
fails(jotchain.NetworkError, client.functions)
assert fails(jotchain.UnconfirmedError, client.follow, accepted["id"], timeout_seconds=0).id == accepted["id"]
