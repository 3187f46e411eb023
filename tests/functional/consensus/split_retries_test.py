"""One of three sites adds a payment during a split, and then uses its running number.  The other side gives that number
to a colleague's payment.  No retry may touch that one, and none may wait for good."""
import json
import re
import signal

import pytest

from absent_witness import add_witness
from harness import fetch, wait_for, wait_until_idle
from service_accounts import add_account
from usual_register import restart

SOON = "--wait", 1, "--wait-final", 1
PAYMENT = {"member": "M001", "paid": "2025-03-17T10:00:00Z"}


def pay(amount):
    return "submit", "create_payment", *(f"{name}={value}" for name, value in PAYMENT.items()), f"amount={amount}"


class Split:
    def __init__(self, node):
        self.node, self.account = node, add_account(node)
        self.others = [add_witness(node, name) for name in ("Hill", "Valley")]
        node.cli("roles", "Hill", "--give", "clerk")
        wait_until_idle([node, *self.others])
        self.number = max(self.read_amounts()) + 1
        for other in self.others:
            other.kill(signal.SIGTERM)
        self.send_to_block(*pay(1))

    def send_to_block(self, *arguments):
        sent = self.node.cli(*arguments, "--no-wait").split()[-1]
        wait_for("the block", lambda: self.node.get(f"/v1/transactions/{sent}")["status"] == "in_block")
        return sent

    def repair(self):
        self.node.kill(signal.SIGTERM)
        hill, valley = self.others
        hill.start(port=hill.port)
        valley.start("--peer", f"127.0.0.1:{hill.port}", port=valley.port)
        hill.cli(*pay(99))
        self.node.start("--peer", f"127.0.0.1:{hill.port}")
        wait_for("the own payment", lambda: self.number + 1 in map(int, self.node.records("payments")))
        wait_until_idle([self.node, *self.others])
        wait_for("the private values", lambda: self.read_amounts().get(self.number) == "99.00")

    def call(self, path, body=None, method=None, key=""):
        headers = {"Authorization": f"Bearer {self.account.key}", "Content-Type": "application/json"}
        status, answer = fetch(f"{self.node.api}/v1/tables/{path}", body and json.dumps(body).encode(),
                               headers | ({"Idempotency-Key": key} if key else {}), method=method)
        return status, json.loads(answer or "null")

    def read_amounts(self):
        return {one["no"]: one["amount"] for one in self.call("payments?limit=1000")[1].get("records", [])}

    def list_new_amounts(self):
        return [amount for number, amount in sorted(self.read_amounts().items()) if number >= self.number]


@pytest.fixture
def split(usual_register):
    return Split(usual_register)


def test_no_command_hits_the_colleagues_record_or_waits_for_a_dropped_transaction(split):
    node = split.node
    correction = "submit", "update_payment", f"no={split.number}", "amount=2", "reason=Typo"
    held = re.search("[0-9a-f]{64}", node.cli(*correction, *SOON, code=4))[0]
    split.send_to_block(*pay(3))
    node.cli(*pay(4), "--idempotency-key", "four", *SOON, code=4)
    split.repair()
    for _ in range(2):
        assert f"jotchain resubmit {held}" in node.cli(*correction, code=1)
    node.cli(*pay(4), "--idempotency-key", "four")
    restart(node, "payments")
    assert node.get(f"/v1/transactions/{held}")["needs_check"]
    assert "1 of 2 transactions" in node.cli("resubmit", code=1)
    assert split.list_new_amounts() == ["99.00", "1.00", "4.00", "3.00"]


def test_nor_does_a_repeated_request_of_the_plain_api(split):
    correction = f"payments/{split.number}", {"amount": 2, "_reason": "Typo"}, "PATCH", "two"
    follower = "payments", PAYMENT | {"amount": 3}, "POST", "three"
    assert split.call(*correction)[0] == split.call(*follower)[0] == 503
    split.repair()
    status, refusal = split.call(*correction)
    assert status == 409 and "another record" in refusal["detail"]
    assert split.call(*follower)[0] == 201
    assert split.list_new_amounts() == ["99.00", "1.00", "3.00"]
