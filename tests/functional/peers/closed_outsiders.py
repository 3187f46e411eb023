"""In a closed network, strangers and revoked wallets get nothing from gossip or from the API.  A newcomer is told that
it is not admitted, and starts by itself after the admission.  Commands sign in without being asked to."""
# Threat: closed-gossip, closed-api, closed-revoked
import json
import re
import urllib.request

from closed import ask_to_join, connect_as, encrypted_files, reveals
from harness import (FOLDER, Node, course, create_network, fetch, jotchain, wait_for,
                     wait_for_same_head, wait_until_idle)
from hostile import HostilePeer
from previews import request_preview
from signin import Wallet, call

MARKER = "Marker of a public member"
OPEN = {"/", "/app/main.css", "/app/pages.css", "/app/{script}", "/docs", "/docs/style.css", "/docs/{document}",
        "/healthz", "/readyz", "/v1/openapi.json", "/v1/errors/{code}", "/announce", "/v1/welcome", "/v1/peer",
        "/v1/login/resume", "/check", "/check/{file}", "/.well-known/jwt-vc-issuer/check",
        "/v1/login/challenge", "/v1/login", "/v1/login/jwks.json", "/v1/browser/enter", "/v1/files/{file}",
        "/v1/torrents", "/v1/torrents/{file}", "/v1/organisation-requests", "/v1/organisation-requests/{request}",
        "/published/{table}/{view}", "/published/{table}/{view}/{picture}",
        *(f"/v1/sign-on/{step}" for step in ("begin", "finish", "renew", "end"))}

alice, bob, carol = Wallet("alice"), Wallet("bob"), Wallet("carol")
founder, = create_network("closed", 1, *alice.registration("registrar"), *bob.registration("registrar"), closed=True)
assert len((founder.home / "registration_blocks.txt").read_text().splitlines()) == 1
assert "protocol version 2" in jotchain("network", "create", "--name", "old", "--earlier", "--protocol-version", 1,
                                        "--template", "none", "--single-admin", "--home", FOLDER / "old", code=2)
founder.start("--alone")
sent = json.loads(founder.cli("submit", "--json", course(1).replace("Ledgers", MARKER)))
export = bytes.fromhex(json.loads(founder.cli("block", "export", 0, sent["height"], "--json"))["id"])
encrypted, = wait_for("the encrypted file", lambda: encrypted_files(founder))
assert "closed: only members" in founder.cli("status")
network = bytes.fromhex(founder.network)
BLANK = {"t": b"hello", "network": network, "head": network, "height": 0, "justified": 0, "final": 0, "files": [],
         "work": bytes(16)}


def ask_for_everything(peer: HostilePeer) -> None:
    peer.send("get_headers", locator=[network])
    peer.send("get_blocks", ids=[bytes.fromhex(founder.status()["head"])], **{"from": 0})
    peer.send("get", ids=[bytes.fromhex(sent["id"])])
    peer.send("get_snapshot", **{"start": 0, "from": 0})
    peer.send("get_old_ids", first=1, end=3)
    peer.send("get_old_blocks", **{"first": 1, "end": 3, "from": 0})
    peer.send("get_key", file=export)


def check_gets_nothing(peer: HostilePeer) -> None:
    """The node handles messages in order, and closes the connection at the last one."""
    peer.send("hello", **{**{name: value for name, value in BLANK.items() if name != "t"}, "network": bytes(32)})
    peer.wait_closed(300)
    for message in iter(peer.messages.get, None):
        assert message == BLANK or message["t"] == b"identity", message


# A member gets answers to the questions that a stranger and an unknown wallet ask in vain.
member = connect_as(founder, alice)
assert member.receive("hello", 300)["height"] >= sent["height"]
ask_for_everything(member)
answers = set()
while not answers >= {b"headers", b"blocks", b"entries", b"snapshot", b"old_ids", b"old_blocks", b"key"}:
    answers.add(member.receive(seconds=300)["t"])
for outsider in HostilePeer(founder), connect_as(founder, carol):
    assert outsider.receive("hello", 300) == BLANK
    ask_for_everything(outsider)
    check_gets_nothing(outsider)

# Each endpoint that is not listed above wants a login, even after a member has made the node cache the answer.
assert founder.get("/v1/state/courses/C001")["name"] == MARKER
for path, methods in json.loads(fetch(founder.api + "/v1/openapi.json")[1])["paths"].items():
    for method, operation in methods.items():
        is_open = path in OPEN or (path, method) == ("/v1/join-requests", "post")
        assert (operation["security"] == []) == is_open, path
        values = {"collection": "courses", "key": "C001", "transaction": sent["id"], "file": "blocks.txt"}
        url = founder.api + re.sub(r"{(\w+)}", lambda found, values=values: values.get(found[1], "1"), path)
        sent_body = operation.get("requestBody")
        types = {"Content-Type": next(iter(sent_body["content"]))} if sent_body else None
        status, body = fetch(url, b"{}" if types else None, types, method=method.upper())
        assert is_open or status == 401, (path, status)
        assert not reveals(body, MARKER), path
assert call(founder, "/v1/state/courses/C001") == call(founder, "/v1/state/courses/C002")
assert call(founder, f"/v1/transactions/{sent['id']}?wait=final")[1]["code"] == "members_only"
assert call(founder, "/v1/welcome")[1] == {"closed": True, "key_bits_max": 3072, "name": "closed",
                                           "network": founder.network}
assert not re.search(rb"\d", fetch(founder.api + "/readyz")[1].replace(b"503", b"").replace(b"v1", b""))
assert fetch(founder.api + "/v1/torrents/blocks.torrent")[0] == fetch(founder.api + "/v1/files/blocks.txt")[0] == 404
plain, copy = (founder.home / "blocks.txt").read_bytes(), fetch(f"{founder.api}/v1/files/{encrypted}.bin")[1]
assert reveals(plain, MARKER) and len(copy) == len(plain) and not reveals(copy, MARKER)

# The importer inside the node reads with the login of its caller.
assert request_preview(founder, bob.log_in(founder), "add_course", "id,name,department\nC9,Art,Art", check=True).rows

# Neither a login nor a request to join shows whether a key is registered.
assert call(founder, "/v1/login", body=carol.login_token(founder, kid=bob.id)) == \
    call(founder, "/v1/login", body=carol.login_token(founder))
requests = [call(founder, "/v1/join-requests", body=key.wallet_token(aud=founder.network)) for key in (bob, carol)]
assert [(status, sorted(answer)) for status, answer in requests] == [(202, sorted(requests[1][1]))] * 2, requests

# A revoked wallet does not get the block that revokes it, and its stream of events ends.
token = alice.log_in(founder)
stream = urllib.request.urlopen(urllib.request.Request(
    founder.api + "/v1/events?blocks=true", headers={"Authorization": f"Bearer {token}"}), timeout=300)
founder.cli("revoke", alice.id)
revoked_at = founder.get("/v1/transactions?limit=1")["transactions"][0]["height"]
revoking_block = founder.get(f"/v1/blocks/{revoked_at}")
while (message := member.receive(seconds=300)) != BLANK:
    assert revoking_block["token"].encode() != message.get("token"), message
founder.cli("submit", course(2))
ask_for_everything(member)
check_gets_nothing(member)
assert revoking_block["id"].encode() not in stream.read()
assert call(founder, "/v1/status", token)[0] == 401

# A newcomer needs a wallet, learns at once that it is not admitted, and starts after the admission.
newcomer = Node("newcomer")
assert "jotchain wallet new" in newcomer.cli("join", founder.magnet, "--port", -1, code=2)
newcomer.cli("wallet", "new", "--name", "Nora")
(newcomer.home / "registration_blocks.txt").unlink()
code = ask_to_join(newcomer, founder.magnet, "--organisation", "beta", "--as", "first_manager")
assert code in newcomer.cli("status", code=1)
assert "Its code is" in newcomer.cli("wallet", "token", "--send", "--node", founder.api)
assert "not registered" in newcomer.cli("state", "courses", "C001", "--node", founder.api, code=1)
wait_for("the request", lambda: code in json.dumps(founder.get("/v1/join-requests")))
founder.cli("admit", code, "--name", "Beta", "--role", "registrar")
newcomer.wait_until_ready()
wait_for_same_head([founder, newcomer])

# Commands sign in to the node of another member.
assert newcomer.status()["member"] == "Nora"
newcomer.cli("roles", "Nora", "--give", "registrar", "--node", founder.api)
newcomer.cli("submit", course(3), "--node", founder.api)
assert MARKER in newcomer.cli("state", "courses", "C001", "--node", founder.api)
(FOLDER / "courses.csv").write_text("id,name,department\nC004,Art,Art\n")
newcomer.cli("import", FOLDER / "courses.csv", "--action", "add_course", "--yes", "--node", founder.api)
assert founder.get("/v1/state/courses/C004")["name"] == "Art"
wait_until_idle([founder, newcomer])
newcomer.cli("proof", "courses/C001", "-o", FOLDER / "course.proof", "--node", founder.api)
assert MARKER in jotchain("verify", FOLDER / "course.proof", "--network", founder.network)
