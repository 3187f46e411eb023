"""A batch ends at its first refusal, has limits, and pays for its size."""
import json

from cases import run_tests
from harness import course, wait_for
from signin import Wallet, call, create_network_with

alice, bob, carol = Wallet("alice"), Wallet("bob"), Wallet("carol")
node = create_network_with(alice, bob, carol).start("--alone", "--api-rate", 4)


def sign(wallet: Wallet, seq: int, number: int) -> str:
    return wallet.sign("transaction+jwt", {"aud": node.network, "seq": seq, "actions": [json.loads(course(number))]})


def ask(path: str, body: object = None) -> tuple[int, dict]:
    return call(node, path, node.api_key(), body)


def send(*transactions: object) -> tuple[int, dict]:
    return ask("/v1/batches", {"transactions": transactions})


def test_transactions_after_a_refusal_are_ignored() -> None:
    answer = send(sign(alice, 1, 1), sign(alice, 2, 2), sign(alice, 3, 1), sign(alice, 3, 3), sign(bob, 1, 4))[1]
    assert len(answer["accepted"]) == 2 and "C001 exists" in answer["refusal"]["failure"]["message"]
    ids = [one["id"] for one in answer["accepted"]]
    wait_for("finality", lambda: ask(f"/v1/transactions/{ids[1]}")[1]["final"])
    assert [ask(f"/v1/wallets/{wallet.id}")[1]["next_seq"] for wallet in (alice, bob)] == [3, 1]
    applied = ask(f"/v1/applied?id={ids[0]}&id={'0' * 64}&id={ids[1]}")[1]["transactions"]
    assert applied == [{name: ask(f"/v1/transactions/{one}")[1][name] for name in applied[0]} for one in ids]


def test_malformed_transaction_ends_the_batch() -> None:
    for seq, (text, code) in enumerate([("a", "token_parts"), ("a~b", "bad_disclosure"),
                                        ("a" * 140_000, "body_too_large")], 1):
        answer = send(sign(carol, seq, 10 + seq), text, sign(carol, seq + 1, 20))[1]
        assert len(answer["accepted"]) == 1 and answer["refusal"]["code"] == code, answer


def test_limits() -> None:
    assert [send(*texts)[0] for texts in ([], ["a"] * 33, [1], ["a"] * 32)] == [400, 400, 400, 200]
    assert ask("/v1/batches", [])[0] == 400
    assert send("a" * (512 << 10))[0] == 413
    for query in "", "id=x", f"id={'0' * 64}&" * 65:
        assert ask(f"/v1/applied?{query}")[0] == 400, query


def test_large_batch_uses_up_the_budget_of_a_wallet() -> None:
    """The endpoint has 5 units, and gets one per second.  This batch leaves a debt."""
    token = bob.log_in(node)
    assert call(node, "/v1/batches", token, {"transactions": ["a" * 500_000]})[0] == 200
    assert call(node, "/v1/batches", token, {"transactions": ["a"]})[0] == 429


run_tests()
