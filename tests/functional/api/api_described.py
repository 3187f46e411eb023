"""Each endpoint answers as the OpenAPI document says, and needs the credential that it names.  Each error leads to its
page.  `fetch` compares the answers with the document, and the last part shows that it notices differences."""
# Threat: forged-error-link
import json
import re

from attached import attach, register_papers, upload
from harness import TESTS, api_description, course, fetch, fetch_torrent, student, wait_for
from previews import request_design, request_preview
from jotchain.encoding import to_base64url
from signin import Wallet, call, create_network_with

alice = Wallet("alice")
node = create_network_with(alice).start("--api-rate", "0")
description = api_description()
assert node.get("/v1/openapi.json") == description.document


def post(path, body, bearer=None):
    """Also compares the request with the document."""
    (content,) = description.operations["POST", path]["requestBody"]["content"].values()
    description.check_value(content["schema"], body, f"The request to {path}")
    status, answer = call(node, path, bearer, body)
    assert status < 300, (path, answer)
    return answer


def sign(seq, action):
    return alice.sign("transaction+jwt", {"aud": node.network, "seq": seq, "actions": [action]})


def use_browser_session():
    command = post("/v1/login", alice.login_token(node, scope="browser"))["access_token"]
    session = post("/v1/browser/open", {}, command)
    page = post("/v1/browser/enter", {"code": session["code"]})["access_token"]
    page = post("/v1/browser/renew", {}, page)["access_token"]
    post("/v1/browser/request", {"actions": [COURSE]}, page)
    post("/v1/browser/poll", {"id": session["id"], "number": 1, "result": {"refusal": "No."}}, command)
    call(node, "/v1/browser/request", page)
    call(node, "/v1/sessions", command)
    post("/v1/login/resume", post("/v1/login/keep", {"secret": "s", "seconds": 60}, command))
    post("/v1/logout", {}, command)


COURSE = json.loads(course(1))
node.cli("submit", student(1))
transaction = post("/v1/tokens", sign(1, COURSE))["id"]
wait_for("the proof", lambda: call(node, f"/v1/proofs/{transaction}")[0] == 200, 60)
use_browser_session()
node.get(f"/v1/applied?id={transaction}")
post("/v1/batches", {"transactions": [sign(1, COURSE)]})
post("/v1/dry-run", {"wallet": alice.id, "each": True, "actions": [json.loads(course(2)), COURSE, {"action": "none"}]})
post("/v1/protocol-check", {"actions": [{"action": "set_params", "after": 64, "changes": {"miner_spacing": 2}}]})
join_code = post("/v1/join-requests", Wallet("bob").wallet_token(aud=node.network))["code"]
whole = post("/v1/organisation-requests", {
    "name": "Beta", "manager": Wallet("carol").wallet_token(aud=node.network, sub="first_manager.beta"),
    "node": Wallet("bob").wallet_token(aud=node.network)})
assert node.get(f"/v1/organisation-requests/{whole['code']}")["waiting"]
assert not node.get(f"/v1/organisation-requests/{join_code}")["waiting"], "it tells of no other request"
node.get(f"/v1/attention?wallet={alice.id}")
assert call(node, "/v1/mail", alice.log_in(node)) == (200, {"service": "off"})
assert call(node, "/v1/sign-on/begin", body={})[1]["code"] == "sign_on_off"
assert "sign_on" not in node.status() and not list(node.home.glob("sign_on*"))
post("/v1/join-requests/decline", {"codes": [join_code]}, node.api_key())
post("/v1/exports", {"from": 0, "to": 1}, node.api_key())
assert request_preview(node, alice.log_in(node), "add_course", "id,name,department\nC9,Art,Art", check=True).rows
assert fetch(node.api + "/v1/workbook", b'{"name":"a","rows":[["id"]]}',
             {"Authorization": f"Bearer {node.api_key()}", "Content-Type": "application/json"})[0] == 200
assert b'{"done":' in fetch(node.api + "/v1/statements", b'{"collections":["courses"]}',
                            {"Authorization": f"Bearer {node.api_key()}", "Content-Type": "application/json"})[1]
assert b'{"done":' in fetch(node.api + "/v1/spreadsheets", b'{"format":"csv","list":{"collection":"courses"}}',
                            {"Content-Type": "application/json"})[1]
backup = fetch(node.api + "/v1/backup", b"{}",
               {"Authorization": f"Bearer {node.api_key()}", "Content-Type": "application/json"})[1]
post("/v1/backup/receipt", {"bytes": len(backup), "end": to_base64url(backup[-16:])}, node.api_key())
proposal = request_design(node, node.api_key(), {"title": "tools"}, b"id,maker\nT1,Kern\n")["proposal"]
assert request_design(node, node.api_key(), {"source": proposal["source"]})["compiled"]["draft"]["functions"]
assert request_design(node, node.api_key(), {"member": "m", "schema": {"type": "integer"}, "cells": ["x"]})["cells"]
assert request_design(node, node.api_key(), {"collection": "students", "formulas": []})["refusal"]
fetch_torrent(node.api + "/v1/torrents/blocks.torrent")
node.get("/v1/proofs?record=students/S001&record=students/S002&at=1")
node.get("/v1/state/wallets")
(node.home / "ping.jot").write_text('contract ping version 1; action ping() { emit("Ping", {}); }\n'
                                    "collection pings { key id: string(1..9); create; }")
node.cli("contract", "register", node.home / "ping.jot")
ping = node.get("/v1/registers/ping?language=de")
assert [table["name"] for table in ping["tables"] if not table["hidden"]] == ["pings"], ping
assert ping in node.get("/v1/registers")["registers"]
assert post("/v1/registers", {"contract": node.get("/v1/state/epochs/contract.ping"), "language": "de"}) == ping
node.cli("submit", "create_ping", "id=S001")
node.cli("organisation", "create", "alpha", "--name", "Alpha", "--role", "reads_students")
assert post("/v1/rights/acceptances", {"contract": "ping", "version": 1, "accepted": True}, node.api_key())["by"]
register_papers(node)
assert call(node, "/v1/identifiers/papers", body={"column": "id", "count": 1})[0] == 200
scan = upload(node, b"a scan")
attach(node, "first", scans=[scan])
node.get("/v1/files?size=1", signed_in=True)
node.get("/v1/vouchers?at=1")
node.get(f"/v1/files/{scan['@file']}/status")
fetch_torrent(f"{node.api}/v1/files/{scan['@file']}/torrent")
assert post("/v1/keys", {"texts": ["s001"]})["keys"][0]["key"] == "S001"
value = {"key": "S001", "digest": "x", "height": 3}
assert post("/v1/disclosures", {"collection": "students", "values": [value]}, node.api_key())["items"]
for listed in ("records/students", "private/students", "totals/students", "totals/students/private", "keys/students",
               "keys/students/private"):
    assert call(node, f"/v1/{listed}", node.api_key(), {"query": "key=S001"})[0] == 200, listed
assert call(node, "/v1/unerased/students", node.api_key())[1]["records"]
assert call(node, "/v1/reads", node.api_key())[1]["reads"]
reader = alice.log_in(node)
post("/v1/own-views", {"id": "a", "collection": "students", "name": "Named", "base": "", "query": "",
                       "filters": [{"member": "name", "op": "empty", "values": [False]}]}, reader)
assert call(node, "/v1/own-views", reader)[1]["views"]
assert not post("/v1/own-views/remove", {"id": "a"}, reader)["views"]
assert not post("/v1/inbox/search", {}, reader)["entries"]
assert not post("/v1/inbox/reject", {"numbers": ["x"]}, reader)["rejected"]

EXAMPLES = {"block": 1, "code": "seq_used", "collection": "students", "file": "blocks.txt", "function": "add_course",
            "script": "main.js", "action": "add_course", "document": "OPERATIONS.md", "request": "x",
            "table": "pings", "name": "add_course", "view": "None", "account": alice.id, "key_id": "x", "entry": "x",
            "picture": "x", "index": 0,
            "key": "S001", "transaction": transaction, "wallet": alice.id, "contract": "ping", "organisation": "alpha"}
# records_lost.py requests disclosures.  The stream of events does not end, and listeners.py checks it.
EVENTS = ("GET", "/v1/events")
# daily_mail.py has the mail server that a subscription needs.
UNTESTED = {("GET", "/v1/disclosures/{transaction}"), EVENTS,
            *(("POST", f"/v1/mail/{step}") for step in ("subscribe", "confirm", "unsubscribe"))}
# inbox_restore_test.py has entries.
UNTESTED |= {("GET", "/v1/inbox/entries/{entry}"), ("GET", "/v1/inbox/entries/{entry}/files/{index}")}
UNTESTED.add(("GET", "/published/{table}/{view}/{picture}"))  # faculty_template_test.py has a gallery
UNTESTED.add(("GET", "/v1/peer"))  # tunnel_route_test.py has a client for WebSockets
# check_page_test.py has certificates.
UNTESTED |= {(method, path) for method, path in description.operations if "/check" in path} - {("GET", "/v1/check-page")}
# The tests in sign_on/ have the provider that these need.
UNTESTED |= {(method, path) for method, path in description.operations if path.startswith("/v1/sign-on")}
# service_accounts_test.py, plain_api_test.py and published_views_test.py have the accounts and views that these need.
UNTESTED |= {(method, path) for method, path in description.operations if path.endswith("{view}") or (
    method != "GET" and path.startswith(("/v1/service-accounts", "/v1/tables", "/v1/actions", "/v1/published")))}
for (method, path), operation in description.operations.items():
    if (method, path) == EVENTS:
        continue
    url = node.api + path.format(**EXAMPLES)
    status, _ = fetch(url, None if method == "GET" else b"", {"Content-Type": "text/plain"}, method=method)
    assert (status == 401) == (bool(operation["security"]) and {} not in operation["security"]), (method, path, status)
    if method == "GET":
        wait_for(url, lambda: fetch(url, headers={"Authorization": f"Bearer {node.api_key()}"})[0] != 503)
missing = description.operations.keys() - description.succeeded - UNTESTED
assert not missing, f"Add a request that succeeds to this test: {missing}"

guide = (TESTS.parent / "docs/API.md").read_text()
dry_run = re.search(r"<<END\n(.*?)\nEND", guide, re.S)[1].replace("$WALLET", alice.id)
assert post("/v1/dry-run", json.loads(dry_run))["status"] == "applied"
examples = re.findall(r'"\$API(/[^"\n]*)"$', guide, re.M)
assert examples
for path in examples:
    if "wait=" in path:  # final_receipt has the transactions that these need
        continue
    assert node.get(path, signed_in=True).get("records") != [], path

# Errors have stable codes, and their pages are on the node, whatever `Host` says.
for code, path, body in [("not_found", "/v1/errors/..%2Fapi.key", None), ("bad_request", "/v1/blocks?count=0", None),
                         ("unauthorized", "/v1/sessions", None), ("method_not_allowed", "/v1/tokens", None),
                         ("not_final", "/v1/succession?from=99999", None), ("token_parts", "/v1/tokens", "a"),
                         ("transaction_fails", "/v1/tokens", sign(2, COURSE))]:
    problem = call(node, path, body=body)[1]
    assert problem["code"] == code, problem
    page = fetch(node.api + problem["type"])[1].decode()
    assert re.fullmatch(rf"{code}\n\nStatus {problem['status']}.*\n\nWhat to do: .*\n", page), page
forged = json.loads(fetch(node.api + "/v1/status", headers={"Host": "attacker.example"})[1])
assert forged["type"] == "/v1/errors/forbidden", forged


def is_accepted(value, path="/v1/chain", status=200, content_type="application/json"):
    try:
        description.check_answer("GET", path, status, content_type, json.dumps(value, separators=(",", ":")).encode())
    except AssertionError:
        return False
    return True


chain = node.get("/v1/chain")
assert is_accepted(chain)
for final in ({**chain["final"], "new": 1}, {"height": 1}, {**chain["final"], "height": "1"}, {"height": 1, "id": "a"}):
    assert not is_accepted({**chain, "final": final}), final
assert not is_accepted(chain, path="/v1/other")
assert not is_accepted(chain, status=201)
assert not is_accepted(chain, content_type="text/plain")
assert not is_accepted(forged, status=404, content_type="application/problem+json")
