"""After a block from the future, a new transaction counts as expired.  The command and both libraries say why."""
import json

from callers import create_callers
from harness import Node, clock_ahead, course, create_network, student
from wallets import Wallet

DAY = 86_400


def test_each_caller_learns_of_the_block() -> None:
    alice = Wallet("alice")
    node, = create_network("future", 1, *alice.registration("registrar,reads_students"))
    node.env = clock_ahead(2 * DAY)
    node.start("--alone").cli("submit", "--final", course(1))
    node.cli("stop")
    node.start("--alone", environment=clock_ahead(0))
    for caller in create_callers(alice, Node("alice")):
        error = caller.run(node.api, fails=True, action=json.loads(student(1, "Zoë")))
        assert "The last block has the time" in error and "Blocks from the future" in error, error
        assert "Token has expired" not in error

    node.env = clock_ahead(-2 * DAY)  # so the command signs a token that has really expired
    assert "Token has expired" in node.cli("submit", course(2), code=1)
