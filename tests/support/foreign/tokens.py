"""Submits tokens that other JOSE libraries have created to a real node."""
import hashlib
import json

from harness import FOLDER, fetch, wait_for

PROPOSAL = {"id": "P001", "description": "Increase Research Funding"}


def post(node, token):
    status, body = fetch(node.api + "/v1/tokens", token.encode())
    return status, json.loads(body)


def check(founder, kid, wallet, vote, pitfalls, votes):
    """Registers a wallet and votes with it.  `pitfalls` contains votes that the node must refuse, each with
    the rule: {description: (rule, token)}.  `votes` is the number of votes afterwards."""
    assert post(founder, vote)[1].get("rule") == "4.01", "the wallet is not registered yet"
    file = FOLDER / f"{kid}.token"
    file.write_text(wallet)
    founder.cli("admit", file)
    for description, (rule, token) in pitfalls.items():
        status, answer = post(founder, token)
        assert answer.get("rule") == rule, (description, status, answer)
    status, answer = post(founder, vote)
    assert status == 202, answer
    assert answer["id"] == hashlib.sha256(vote.encode()).hexdigest()

    def in_block():
        transaction = founder.get("/v1/transactions/" + answer["id"])
        return transaction if transaction["status"] == "in_block" else None
    transaction = wait_for("the vote to be in a block", in_block)
    assert transaction["receipt"]["status"] == 0, transaction
    assert transaction["token"] == vote
    assert founder.get("/v1/state/proposals/P001")["votes"] == votes
    assert founder.get(f"/v1/wallets/{kid}")["next_seq"] == 2
