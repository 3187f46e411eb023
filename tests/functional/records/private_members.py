"""Private values between real nodes and members in Python: what a node accepts, who gets a value, and what remains
after `kill -9` and after damage to the file."""
# Threat: private-gossip, copied-digest, lost-values
import hashlib
import json
import time

from cryptography.hazmat.primitives.asymmetric.x25519 import X25519PrivateKey
from cryptography.hazmat.primitives.serialization import Encoding, PublicFormat

from harness import ENV, Node, create_network, fetch, student, wait_for
from disclosures import digest_of, open_disclosure, seal_value
from encoding import base64url, canonical, from_base64url
from hostile import IDENTITY, HostilePeer
from jwe import decrypt_deposit, decrypt_key_file, decrypt_private_log
from wallets import Wallet, post

clerk, teacher = Wallet("alice"), Wallet("bob")
node, = create_network("private", 1, *clerk.registration("reads_students,registrar"),
                       *teacher.registration("reads_grades,teacher"))
node.start("--alone")


def register(number, name):
    return json.loads(student(number, name))


def connect(wallet):
    return HostilePeer(node, token=IDENTITY.sign_link(wallet.file.read_text(), wallet.signer.kid, node.network))


def value_id(token, disclosure):
    return hashlib.sha256(hashlib.sha256(token.encode()).digest() + digest_of(disclosure).encode()).digest()


def ask(peer, *ids, reader=bytes(32), route=0):
    peer.send("get_private", ids=ids, reader=reader, route=route)
    return [item["text"].decode() for item in peer.receive("private", 300)["items"]]


def read(where, path):
    return list(where.get(f"/v1/private/{path}", signed_in=True)["private"].values())


def wait_for_record(where, path):
    wait_for(path, lambda: fetch(f"{where.api}/v1/state/{path}")[0] == 200)


# A node takes a transaction only with exactly its disclosures.
token, (name,) = clerk.sign(node, register(1, "Zoë Ünal"))
seal_value("another value", other := [])
assert post(node, token)["name"] == "missing_disclosure"
assert post(node, token, [name, *other])["name"] == "bad_disclosure"
assert post(node, token, [name, name])["name"] == "bad_disclosure"
long_token, _ = clerk.sign(node, register(1, seal_value("Zoë" * 100, long_name := [])))
too_long = post(node, long_token, long_name)
assert too_long["name"] == "bad_arguments" and "Zoë" not in too_long["detail"], too_long
mirror = Node("mirror").start(link=node.magnet, mine=False)
assert post(mirror, token, [name])["name"] == "no_private_store"
mirror.kill()

answer = post(node, token, [name])
assert answer["private"] == "only_here" and "Only this node" in answer["warning"], answer
wait_for_record(node, "students/S001")
node.kill()
node.start("--alone", port=node.port)
assert read(node, "students/S001") == [{"disclosure": name, "value": "Zoë Ünal"}]
assert fetch(node.api + "/v1/private/students/S001")[0] == 401

# A digest that the record has already needs no disclosure.
sealed_name = [{"...": digest_of(name)}]
course = {"id": "C1", "name": "Ledgers", "department": "CS"}
clerk.submit(node, register(1, sealed_name) | {"action": "update_student"}, {"action": "add_course", "course": course},
             {"action": "enrol_student", "course": "C1", "student": "S001"})
assert read(node, "students/S001")[0]["value"] == "Zoë Ünal"

# A stranger gets no answer: the answer to its next request comes first.
stranger = HostilePeer(node)
stranger.send("get_private", ids=[value_id(token, name)], reader=bytes(32), route=0)
stranger.send("get_headers", locator=[stranger.network])
while (kind := stranger.receive(seconds=300)["t"]) != b"headers":
    assert b"private" not in kind

# The teacher submits the digest of the name as a grade, and claims to have a copy of the name.
malicious = connect(teacher)
copy, _ = teacher.sign(node, {"action": "issue_grade", "course": "C1", "student": "S001", "grade": sealed_name})
malicious.send("entries", tokens=[copy])
malicious.send("private_stored", ids=[value_id(token, name)])
wait_for_record(node, "grades/C1%2FS001")
assert ask(malicious, value_id(token, name), value_id(copy, name)) == []
assert read(node, "grades/C1%2FS001") == [{"missing": "not_delivered", "by": "bob"}]
assert node.status()["private"]["only_here"] == 1

# The clerk gets the name directly.  Through the teacher, it gets a JWE that only the clerk can decrypt.
key = X25519PrivateKey.generate()
jwk = {"crv": "X25519", "kty": "OKP", "x": base64url(key.public_key().public_bytes(Encoding.Raw, PublicFormat.Raw))}
claims = {"aud": node.network, "iat": int(time.time()) - 60, "exp": int(time.time()) + 3600, "jwk": jwk}
reader_id = hashlib.sha256(from_base64url(clerk.signer.kid) + canonical(jwk).encode()).digest()
forged = teacher.signer.sign("", claims, f'{{"alg":"RS256","kid":"{clerk.signer.kid}","typ":"reader+jwt"}}')
malicious.send("private_status", deleted=0, readers=[forged])
assert ask(malicious, value_id(token, name), reader=reader_id, route=1) == []
malicious.send("private_status", deleted=0, readers=[clerk.signer.sign("reader+jwt", claims)])
assert ask(malicious, value_id(token, name), reader=reader_id) == []
jwe, = ask(malicious, value_id(token, name), reader=reader_id, route=1)
assert decrypt_deposit(jwe, key) == name
malicious.close()
honest = connect(clerk)
assert ask(honest, value_id(token, name)) == [name]
honest.close()

# A second reader gets old values, and has a new one on its disk when the first node calls it saved.
office = Node("office")
office.cli("wallet", "import", clerk.file)
office.start("--member", link=node.magnet, mine=False)
wait_for("the copy", lambda: node.get(f"/v1/transactions/{answer['id']}")["private"] == "saved")
second = post(node, *clerk.sign(node, register(2, "Yan Li")))
wait_for("the second copy", lambda: node.get(f"/v1/transactions/{second['id']}")["private"] == "saved")
office.kill()
log = office.home / "private.log"
keys = decrypt_key_file((office.home / "private.jwe").read_text(), ENV["JOTCHAIN_PASSPHRASE"])
stored = [entry["disclosure"] for entry in decrypt_private_log(log.read_bytes(), keys) if "disclosure" in entry]
assert sorted(map(open_disclosure, stored)) == ["Yan Li", "Zoë Ünal"]
assert log.stat().st_mode & 0o777 == 0o600

# A damaged value is fetched again.
damaged = value_id(token, name).hex()[:24].encode()
log.write_bytes(log.read_bytes().replace(damaged + b" ", damaged + b" x") + b"half a line")
office.start("--member", mine=False, port=office.port)
assert any("private.log had damaged lines: 1" in event["text"] for event in office.events())
wait_for("the repair", lambda: (now := office.status()["private"])["values"] == 2 and now["is_current"])
assert read(office, "students/S001")[0]["value"] == "Zoë Ünal"
assert "the operator at 127.0.0.1 has read /v1/private/students/S001" in [event["text"] for event in office.events()]

# Without its wallet, the node can delete nothing, and says so.
office.kill()
office.start(mine=False, port=office.port)
assert any("neither serve nor delete" in line for line in office.status()["advice"])

# The log names a wallet that logs in and reads.
office.cli("state", "students", "S001", "--node", node.api)
lines = [event["text"] for event in node.events() if event["event"] == "access" and clerk.signer.kid in event["text"]]
assert "has logged in" in lines[0] and "has read /v1/private/students/S001" in lines[1], lines
