"""A node accepts wallet tokens and votes that npm jose and npm jsonwebtoken have created, although the two write the
header members in different orders.  It refuses votes that the libraries create with other options."""
import base64
import json

from harness import create_network
from foreign.npm import node
from foreign.tokens import PROPOSAL, check

founder = create_network()[0].start("--alone")
orders = set()
for count, script in enumerate(("jose_vote.cjs", "jsonwebtoken_vote.cjs"), 1):
    made = node(script, network=founder.network, proposal=PROPOSAL)
    check(founder, **made, votes=count)
    header = made["vote"].split(".")[0]
    orders.add(tuple(json.loads(base64.urlsafe_b64decode(header + "=="))))
assert orders == {("kid", "typ", "alg"), ("alg", "typ", "kid")}, orders
