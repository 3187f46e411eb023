"""The plain API on the usual register: curl, many writers with one key, and kills of the node."""
# Threat: repeated-plain-write
import collections
import csv
import http.client
import io
import json
import os
import pathlib
import subprocess
import time
import urllib.error
import urllib.request
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from typing import Any, NamedTuple

import pytest

from harness import Node, check_answer, jotchain, read_files, wait_for
from node_fixtures import isolate
from releases.register import CORRECTED, ERASED, SIGNED, WITH_FILE, wait_until_readable
from service_accounts import add_account
from usual_register import start_usual_register

CLIENTS = 20
WRITES = 1000 if os.environ.get("JOT_LONG_TESTS") else 60
MEMBER = {"id": "M900", "section": "Chess", "joined": "2025-03-17", "name": "Zoë Curl", "street": "Quay 1",
          "postcode": "24103", "city": "Kiel", "email": "zoe@example.org", "phone": "0431 1", "born": "1990-01-31",
          "iban": "DE02120300000000202051", "fee": 4.5, "children": 0, "newsletter": True}


class Answer(NamedTuple):
    status: int
    headers: Any
    body: Any


class Program(NamedTuple):
    node: Node
    key: str

    def send(self, method: str, path: str, body: object = None, once: str = "") -> Answer:
        headers = {"Authorization": f"Bearer {self.key}", "Content-Type": "application/json",
                   **({"Idempotency-Key": once} if once else {})}
        data = None if body is None else json.dumps(body).encode()
        request = urllib.request.Request(f"{self.node.api}/v1/{path}", data, headers, method=method)
        try:
            response = urllib.request.urlopen(request, timeout=40)
        except urllib.error.HTTPError as error:
            response = error
        with response:
            text = response.read()
        check_answer(method, request.full_url, response, text)
        return Answer(response.status, response.headers, json.loads(text or "null"))

    def insist(self, method: str, path: str, body: object, once: str) -> Answer:
        """Repeats a request until it has an answer, which must be a success."""
        for _ in range(600):
            try:
                answer = self.send(method, path, body, once)
                if answer.status not in (429, 503):
                    assert answer.status < 300, answer.body
                    return answer
            except (OSError, http.client.HTTPException):
                pass
            time.sleep(0.2)
        raise AssertionError(f"{once} has got no answer")

    def pay(self, member: str, amount: int) -> Answer:
        """The table has running numbers, so a write that applies twice gives two rows."""
        payment = {"member": member, "paid": "2025-03-17T10:00:00Z", "amount": amount}
        return self.insist("POST", "tables/payments", payment, f"{member}-{amount}")

    def curl(self, path: str, *options: str) -> str:
        return subprocess.check_output(["curl", "-sS", "--fail", "--retry", "9", "-u", f":{self.key}", *options,
                                        f"{self.node.api}/v1/tables/{path}"], encoding="utf-8-sig")

    def count_amounts(self, member: str) -> collections.Counter[str]:
        rows = csv.DictReader(io.StringIO(self.curl(f"payments?format=csv&where.member={member}")))
        return collections.Counter(row["amount"] for row in rows)


def restart(node: Node, mine: bool = True) -> None:
    node.kill()
    node.start(*(["--alone"] if mine else ["--member"]), "--api-rate", 0, mine=mine)


@pytest.fixture(scope="module")
def shop(tmp_path_factory: pytest.TempPathFactory) -> Iterator[Program]:
    with isolate(tmp_path_factory.mktemp("plain")):
        node = start_usual_register()
        yield Program(node, add_account(node, roles=["clerk", "officer", "reads_members", "reads_payments"]).key)


def test_curl_writes_and_reads_in_the_name_of_the_account(shop: Program) -> None:
    made = json.loads(shop.curl("members", "--json", json.dumps(MEMBER)))
    assert (made["name"], made["fee"], made["review"]) == ("Zoë Curl", "4.50", "2026-03-17")
    assert json.loads(shop.curl("members/M900")) == made
    shop.curl("members/M900", "-X", "PATCH", "--json", '{"city":"Oulu","_reason":"Has moved"}')
    assert json.loads(shop.curl("members?q=curl"))["records"] == [{**made, "city": "Oulu", "revision": 2}]
    rows = {row["id"]: row for row in csv.DictReader(io.StringIO(shop.curl("members?format=csv")))}
    assert rows.keys() == shop.node.records("members").keys()
    assert (rows[CORRECTED]["city"], rows[ERASED]["name"]) == ("Århus", "#erased")

    versions = shop.send("GET", "history/members/M900").body["versions"]
    assert [(version["name"], "held" in version) for version in versions] == [("Shop (API)", True)] * 2
    shop.node.cli("statement", "members", "--disclose-all", "-o", "audit.zip")
    jotchain("verify", "audit.zip", "--network", shop.node.network)


def test_the_register_describes_itself(shop: Program) -> None:
    assert {"members", "payments"} <= {table["name"] for table in shop.send("GET", "tables").body["tables"]}
    schemas = shop.send("GET", "tables/openapi.json").body["components"]["schemas"]
    record = shop.send("GET", "tables/members?limit=1").body["records"][0]
    assert schemas["MembersRecord"]["properties"].keys() == {*record, "_missing", "_unsigned"}
    assert set(schemas["MembersCreate"]["required"]) == MEMBER.keys()


def test_old_records_can_be_sent_back(shop: Program) -> None:
    for key in (CORRECTED, ERASED, SIGNED, WITH_FILE):
        record = shop.send("GET", f"tables/members/{key}").body
        answer = shop.send("PATCH", f"tables/members/{key}", {**record, "_reason": "Was compared"})
        assert answer.body == {**record, "revision": record["revision"] + 1}
    answer = shop.send("PATCH", f"tables/members/{WITH_FILE}", {"application": None, "_reason": "Wrong file"})
    assert answer.body["application"] is None


def test_an_erased_value_does_not_return_and_a_revoked_key_fails(shop: Program) -> None:
    account = add_account(shop.node, "Form")
    form, member = Program(shop.node, account.key), {**MEMBER, "id": "M901", "name": "Soon Erased"}
    assert form.send("POST", "tables/members", member, "form-M901").body["name"] == "Soon Erased"
    erasure = {"id": "M901", "erased": ["name"], "reason": "Asked"}
    assert shop.send("POST", "actions/erase_member", erasure).status == 200
    assert form.send("POST", "tables/members", member, "form-M901").body["_missing"] == {"name": "erased"}
    assert "Soon Erased" not in form.curl("members?format=csv")
    kept = str(read_files(shop.node.home / "idempotency"))
    assert "attempts" in kept and "Soon" not in kept and "M901" not in kept

    shop.node.cli("service-account", "revoke-key", account.name, account.key_id)
    assert form.send("GET", "tables/members/M901").status == 401
    assert form.send("POST", "tables/members", member, "form-M901").status == 401
    assert shop.send("DELETE", "tables/members/M901", {"_reason": "Has left"}).status == 204
    assert form.key not in pathlib.Path(shop.node.log.name).read_text()


def test_concurrent_changes_of_one_record_lose_nothing(shop: Program) -> None:
    changes = {"section": "Judo", "joined": "2020-02-02", "locker": 77, "city": "Oulu", "fee": "1.00", "children": 9}
    with ThreadPoolExecutor(CLIENTS) as pool:
        answers = [pool.submit(shop.insist, "PATCH", "tables/members/M020", {name: value, "_reason": "New"}, name)
                   for name, value in changes.items() for _ in range(2)]
    assert len({answer.result().headers["Jotchain-Transaction"] for answer in answers}) == len(changes)
    assert changes.items() <= shop.insist("GET", "tables/members/M020", None, "").body.items()


def test_writers_wait_for_their_blocks_together(shop: Program) -> None:
    before = shop.count_amounts("M021")
    restart(shop.node, mine=False)
    with ThreadPoolExecutor(CLIENTS) as pool:
        answers = [pool.submit(shop.pay, "M021", amount) for amount in range(CLIENTS)]
        try:
            wait_for("all writes to be pending", lambda: shop.node.status()["pending"] == CLIENTS)
            assert shop.send("GET", "tables/members/M021").status == 200
            assert not any(answer.done() for answer in answers)
        finally:
            restart(shop.node)
    assert all(answer.result().status == 201 for answer in answers)
    assert (shop.count_amounts("M021") - before).total() == CLIENTS


def test_writes_apply_once_with_kills_and_repeats(shop: Program) -> None:
    wait_until_readable(shop.node)
    before, amounts = shop.count_amounts("M022"), range(WRITES)
    with ThreadPoolExecutor(CLIENTS) as pool:
        answers = [pool.submit(shop.pay, "M022", amount) for amount in amounts for _ in range(2)]
        for answer in answers[CLIENTS::min(WRITES, 200)]:
            answer.result()
            restart(shop.node)
    assert len({answer.result().body["_key"] for answer in answers}) == WRITES
    assert shop.count_amounts("M022") - before == {f"{amount}.00": 1 for amount in amounts}
