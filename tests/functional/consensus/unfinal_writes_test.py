"""Finality stands still in the usual register, because one of its two witnesses is off.  No command and no answer of
the plain API then passes off a write as saved."""
import itertools
import json
import pathlib
import re
import signal
import subprocess

import pytest

from absent_witness import add_witness
from harness import JOTCHAIN, fetch, wait_for, wait_until_idle
from releases.register import CORRECTED
from service_accounts import add_account

SOON = "--wait", 3, "--wait-final", 1


def pay(amount):
    return "submit", "create_payment", "member=M001", "paid=2025-03-17T10:00:00Z", f"amount={amount}"


class Stall:
    def __init__(self, node):
        self.node, self.account = node, add_account(node)
        self.witness = add_witness(node, "Hill")
        wait_until_idle([node, self.witness])
        self.payments = self.count_payments()
        self.witness.kill(signal.SIGTERM)
        wait_for("the banner", lambda: node.status()["finality"]["stalled"])
        assert not any(site["missed"] for site in node.get("/v1/sites")["sites"])

    def end(self):
        self.witness.start(port=self.witness.port)
        wait_until_idle([self.node, self.witness])

    def read(self, path, method=None, **headers):
        headers |= {"Authorization": f"Bearer {self.account.key}", "Content-Type": "application/json"}
        status, body = fetch(f"{self.node.api}/v1/tables/{path}", method and b"{}", headers, 0, method)
        return status, json.loads(body)

    def count_payments(self):
        return self.read("payments?at=newest")[1]["total"]

    def write_block(self, *arguments):
        sent = self.node.cli(*arguments, "--no-wait").split()[-1]
        wait_for("the block", lambda: self.node.get(f"/v1/transactions/{sent}")["status"] == "in_block")


@pytest.fixture
def stall(usual_register):
    return Stall(usual_register)


def test_a_retry_after_an_unknown_outcome_books_once(stall):
    node = stall.node
    first = re.search("[0-9a-f]{64}", node.cli(*pay(1), *SOON, code=4))[0]
    for command in (*pay(1), *SOON), pay(2), ("roles", "Hill", "--give", "clerk"), ("recompute", "members"):
        assert f"Transaction {first} of an earlier command" in node.cli(*command, code=4)
    stall.end()
    node.cli(*pay(2))
    assert node.cli(*pay(1)).startswith(f"accepted {first}\nin block")
    assert stall.count_payments() == stall.payments + 2
    assert first not in node.cli(*pay(1))
    assert stall.count_payments() == stall.payments + 3


def test_a_retry_of_a_correction_keeps_what_was_changed_since(stall):
    correction = "submit", "update_member", "id=M001", "reason=Moved"
    stall.node.cli(*correction, "city=Mine", *SOON, code=4)
    stall.end()
    stall.node.cli(*correction, "city=Later")
    stall.node.cli(*correction, "city=Mine")
    assert stall.read("members/M001")[1]["city"] == "Later"


def test_a_retry_of_a_list_continues_where_it_was_interrupted(stall):
    stall.end()
    payment = {"action": "create_payment", "record": {"member": "M001", "paid": "2025-03-17T10:00:00Z", "amount": "1"}}
    command = "submit", json.dumps([{"actions": [payment]}] * 30)
    with subprocess.Popen([JOTCHAIN, *command, "--home", stall.node.home], env=stall.node.env,
                          stdout=subprocess.PIPE) as killed:
        accepted = (line for line in killed.stdout if line.startswith(b"accepted"))
        assert len(list(itertools.islice(accepted, 3))) == 3
        killed.kill()
    wait_until_idle([stall.node, stall.witness])
    stall.node.cli(*command)
    assert stall.count_payments() == stall.payments + 30


def test_an_open_outcome_stops_no_command_that_is_safe_or_repairs_finality(stall):
    node = stall.node
    with subprocess.Popen([JOTCHAIN, *pay(1), "--home", node.home], env=node.env, stdout=subprocess.PIPE) as killed:
        assert killed.stdout.readline().startswith(b"accepted")
        killed.kill()
    assert "signed nothing" in node.cli(*pay(2), code=4)
    node.cli(*pay(3), "--no-wait")
    node.cli(*pay(4), "--idempotency-key", "four", *SOON, code=4)
    assert "in block" in node.cli("roles", "Hill", "--take", "miner,witness", "--force")
    assert stall.count_payments() == stall.payments + 3


def test_an_import_succeeds_only_when_its_rows_are_final(stall):
    pathlib.Path("paid.csv").write_text("member,paid,amount\nM001,2025-03-17T10:00:00Z,7\n")
    command = "import", "paid.csv", "--action", "payments", "--add-unnumbered", "--yes", "--wait", 3
    for _ in range(2):
        stall.node.cli(*command, code=4)
        assert "unconfirmed" in pathlib.Path("paid.result.csv").read_text()
    assert "signed nothing" in stall.node.cli(*pay(1), code=4)
    stall.end()
    stall.node.cli(*command)
    assert stall.count_payments() == stall.payments + 1


def test_the_plain_api_answers_only_with_final_data(stall):
    key = str(max(record["no"] for record in stall.read("payments?limit=1000")[1]["records"]) + 1)
    stall.write_block(*pay(1))
    stall.write_block("submit", "update_member", "id=M001", "city=Unfinal", "reason=Moved")
    assert stall.read(f"payments/{key}")[0] == 404
    assert stall.read(f"payments/{key}?at=newest")[1]["amount"] == "1.00"
    first_page = stall.read("payments?limit=2")[1]
    assert len(stall.read(f"payments?limit=1000&after={first_page['next']}")[1]["records"]) == stall.payments - 2
    assert stall.read("members/M001")[1]["city"] not in ("Unfinal", None)
    status, refusal = stall.read("members?sort=city")
    assert (status, refusal["code"]) == (503, "read_not_final")
    assert stall.read("members?sort=city&at=newest")[0] == 200
    assert stall.read("members?sort=nothing")[0] == 400
    stale = {"If-Match": str(stall.read("members/M001")[1]["revision"])}
    assert stall.read("members/M001", "PATCH", **stale)[1]["code"] == "read_not_final"
    stall.end()
    assert stall.read("members/M001", "PATCH", **stale)[0] == 412
    assert stall.read("members?where.city=Unfinal")[1]["total"] == 1


def test_rights_and_erasures_follow_the_newest_block(stall):
    assert stall.read(f"members/{CORRECTED}")[1]["name"]
    stall.write_block("submit", "erase_member", f"id={CORRECTED}", 'erased=["name"]', "reason=Asked",
                      "--force=erases_reasons")
    record = stall.read(f"members/{CORRECTED}")[1]
    assert (record["name"], record["_missing"]["name"]) == (None, "erased") and record["city"]
    take = {"action": "staff.set_roles", "wallet": stall.account.wallet, "give": [], "take": ["reads_members"]}
    stall.write_block("submit", json.dumps(take))
    assert stall.read(f"members/{CORRECTED}")[1]["_missing"]["city"] == "withheld"
