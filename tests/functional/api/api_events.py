"""A client follows a transaction with /v1/events through restarts and a reorganisation, also over TLS.  Strangers
who take all their slots keep out neither other requests nor a signed-in listener."""
# Threat: listener-flood
import json
import resource
import signal

import signin
from harness import Node, course, create_network, fetch, student, wait_for, wait_until_idle
from listeners import FILES_MAX, Listener, make_certificate
from wallets import Wallet, post

SLOTS = 140  # more than the connections that one address can have for other requests
resource.setrlimit(resource.RLIMIT_NOFILE, (min(FILES_MAX, 2_048 + 2 * SLOTS),) * 2)
alice = Wallet("alice")
founder, = create_network("events", 1, "--interval", 1, *alice.registration("miner,registrar"))
tls_options, tls = make_certificate()
founder.start("--alone", "--api-rate", 0, *tls_options)
query = f"blocks=true&finality=true&collection=courses&record=students/S001&wallet={alice.signer.kid}"

for wrong in ("block=true", "blocks=1", "record=students", "collection=", "wallet=alice", "record=a/%f", "%ff",
              "&".join(f"record=students/{i}" for i in range(65))):
    assert fetch(f"{founder.api}/v1/events?{wrong}")[0] == 400, wrong
late = Listener(founder, "last_event_id=unknown")
assert late.read_until("reset") == [("reset", {})]

admin = Listener(founder, "attention=true")
signin.call(founder, "/v1/join-requests", body=signin.Wallet("bob").wallet_token(aud=founder.network))
assert admin.read_until("attention") == [("attention", {})]

# A second node mines a transaction while it has no peer.
second = Node("second")
second.cli("wallet", "import", alice.file)
second.start(link=founder.magnet, mine=False).kill()
(second.home / "peers.json").unlink(missing_ok=True)
second.start("--alone")
apart = Listener(second, query)
lost = post(second, *alice.sign(second, json.loads(course(1))))["id"]
height = apart.read_until("transaction", id=lost, status="in_block")[-1][1]["height"]
second.kill()

strangers = []
while (stranger := Listener(founder)).status == 200:
    strangers.append(stranger)
    assert len(strangers) < 2 * SLOTS
# A listener gets its slot after the header.  If another one was faster, its stream is empty.
strangers = [each for each in strangers if each.response.peek(1)]
assert len(strangers) == SLOTS - 2, len(strangers)
assert stranger.status == 503 and stranger.response.headers["Retry-After"]
assert Listener(founder, source="127.0.0.2").status == 200
late.response.read()  # the oldest listener was displaced, so its stream ends
member = Listener(founder, query, {"Authorization": f"Bearer {founder.api_key()}"}, tls)
assert member.response.headers["Content-Type"] == "text/event-stream"

# The founder's node makes another transaction with the same number final.
kept = post(founder, *alice.sign(founder, json.loads(student(1, "Secret Name")), json.loads(student(2))))["id"]
events = member.read_until("block", transactions=1)
record, = (data for name, data in events if name == "record")
assert record == {"collection": "students", "key": "S001", "height": events[-1][1]["height"], "transaction": kept,
                  "value": founder.get("/v1/state/students/S001")}, record
assert "students" in events[-1][1]["collections"] and "Secret" not in str(events), events
member.read_until("transaction", id=kept, final=True)
assert member.read_until("final")[-1][1]["height"] >= record["height"]
for stranger in strangers:
    stranger.read_until("block", height=record["height"])
    stranger.response.close()
wait_for("a free slot", lambda: Listener(founder).status == 200)

# The id is valid after the restart, and the header has priority over the parameter.
founder.kill(signal.SIGTERM)
second.start(mine=False)
resumed = (Listener(second, f"{query}&last_event_id=unknown", {"Last-Event-ID": apart.last_id}),
           Listener(second, f"{query}&last_event_id={apart.last_id}"))
assert all(listener.response.peek(1) for listener in resumed)
founder.start("--peer", f"127.0.0.1:{second.port}")
wait_until_idle([founder, second])
for listener in resumed:
    events = listener.read_until("transaction", id=lost, status="lost")
    if ("record", record) not in events:
        events += listener.read_until("record", **record)
    assert any(name == "reorg" and data["height"] < height for name, data in events), events
    assert ("reset", {}) not in events and any(data.get("refusal") for _, data in events), events
