"""An import saves each row once, whatever happens in the middle of a batch.  No record shows which rows are saved."""
# Threat: interrupted-import
import json
import subprocess
import threading
from collections.abc import Callable

from cases import run_tests
from harness import ENV, FOLDER, create_network, wait_until_idle
from sheets import Sheet
from signin import Relay, call

Answer = tuple[int, bytes] | None
BATCHES, ROWS = "/v1/batches", 300  # five transactions
TOTAL = sum(range(1, ROWS + 1))

(FOLDER / "fees.jot").write_text("""version 1;
collection paid: int;
collection blocked: int;
action pay(account: string(1..32), amount: int(1..1000), note: private string(1..9)) {
    require(!exists(blocked[account]) || amount % blocked[account] != 0, "this amount is blocked");
    let sum = amount;
    if (exists(paid[account])) {
        sum = sum + paid[account];
    }
    paid[account] = sum;
}
action block(account: string(1..32), divisor: int(1..1000)) {
    blocked[account] = divisor;
}
""")
node, clerk = create_network("batches", 2, "--interval", 1)
node.start("--alone")
node.cli("contract", "register", FOLDER / "fees.jot")


class Payments(Sheet):
    """Imports through a proxy, which gives the first batch to `disturb`."""

    def __init__(self, account: str, disturb: Callable[[list[str]], Answer]) -> None:
        self.account, self.relay, self.first_batch = account, Relay(node), None
        super().__init__(clerk.home, account, "pay", "--node", self.relay.api)
        self.write_amounts(range(1, ROWS + 1))

        def intercept(path: str, body: bytes, forward: Callable[[], Answer]) -> Answer:
            if path != BATCHES or self.first_batch:
                return forward()
            self.first_batch = json.loads(body)["transactions"]
            return disturb(self.first_batch)
        self.relay.intercept = intercept

    def write_amounts(self, amounts: range) -> None:
        self.write("account,amount,note", *(f"{self.account},{amount},fee" for amount in amounts))

    def count_requests(self, prefix: str) -> int:
        return sum(path.startswith(prefix) for path, _, _ in self.relay.requests)

    def paid(self) -> int:
        wait_until_idle([node])
        return node.get(f"/v1/state/paid/{self.account}")


def deliver(transactions: list[str]) -> Answer:
    status, answer = call(node, BATCHES, body={"transactions": transactions})
    assert status == 200, answer
    return status, json.dumps(answer).encode()


def test_few_requests_are_enough() -> None:
    payments = Payments("plain", deliver)
    payments.expect(new=ROWS)
    assert payments.paid() == TOTAL and all(row["block"] for row in payments.results())
    assert (payments.count_requests(BATCHES), payments.count_requests("/v1/tokens")) == (1, 0)
    # It waits only for the last transaction, and for one in the block of that.
    assert len({path.partition("?")[0] for path, _, _ in payments.relay.requests if "/transactions/" in path}) <= 2


def test_answer_is_lost_after_a_part_of_the_batch() -> None:
    def lose_answer(transactions: list[str]) -> None:
        deliver(transactions[:2])
        wait_until_idle([node])
    payments = Payments("lost", lose_answer)
    payments.expect(new=ROWS)
    assert payments.paid() == TOTAL


def test_proxy_sends_the_batch_twice() -> None:
    def repeat(transactions: list[str]) -> Answer:
        deliver(transactions[:3])
        wait_until_idle([node])
        return deliver(transactions)
    payments = Payments("twice", repeat)
    payments.expect(new=ROWS)
    assert payments.paid() == TOTAL


def check_refusals(divisor: int) -> None:
    def block(transactions: list[str]) -> Answer:
        node.cli("submit", "block", f"account={payments.account}", f"divisor={divisor}")
        return deliver(transactions)
    payments = Payments(f"refused{divisor}", block)
    refused = range(divisor, ROWS + 1, divisor)
    faults = payments.expect(new=ROWS - len(refused), faulty=len(refused))
    assert list(faults) == [amount + 1 for amount in refused]
    assert payments.paid() == TOTAL - sum(refused)


def test_contract_refuses_rows_in_the_middle_of_the_batch() -> None:
    check_refusals(150)


def test_contract_refuses_rows_in_each_transaction() -> None:
    check_refusals(40)


def kill_during_batch(account: str, arrived: int) -> Payments:
    has_sent, has_ended = threading.Event(), threading.Event()

    def hold(transactions: list[str]) -> None:
        if arrived:
            deliver(transactions[:arrived])
        has_sent.set()
        has_ended.wait()
    payments = Payments(account, hold)
    with subprocess.Popen([*payments.command, "--yes"], env=ENV, stdout=subprocess.DEVNULL) as process:
        assert has_sent.wait(300)
        process.kill()
    has_ended.set()
    return payments


def test_command_is_killed_in_the_middle_of_the_batch() -> None:
    payments = kill_during_batch("killed", 2)
    payments.write_amounts(range(ROWS, 0, -1))
    payments.expect(new=ROWS - 128, unchanged=128)
    assert payments.paid() == TOTAL


def test_batch_of_a_killed_command_arrives_after_the_next_run() -> None:
    """The second transaction of the old batch then has the next free number, and the same rows."""
    payments = kill_during_batch("late", 0)
    payments.write_amounts(range(65, 129))
    payments.expect(new=64)
    assert json.loads(deliver(payments.first_batch)[1])["refusal"]["code"] == "seq_used"
    assert payments.paid() == sum(range(65, 129))


def test_node_is_killed_in_the_middle_of_the_batch() -> None:
    def restart(transactions: list[str]) -> None:
        deliver(transactions[:3])
        node.kill()
        node.start("--alone")
    payments = Payments("restarted", restart)
    payments.expect(new=ROWS)
    assert payments.paid() == TOTAL


def test_proxy_refuses_batches_and_large_dry_runs() -> None:
    def refuse_large_requests(path: str, body: bytes, forward: Callable[[], Answer]) -> Answer:
        if path.startswith("/v1/dry-run") and len(json.loads(body)["actions"]) > 64:
            return 413, b"{}"
        return (413, b"{}") if path.startswith(BATCHES) else forward()
    payments = Payments("limited", deliver)
    payments.relay.intercept = refuse_large_requests
    payments.expect(new=ROWS)
    payments.expect(unchanged=ROWS)
    assert payments.paid() == TOTAL and payments.count_requests(BATCHES) == 1


run_tests()
