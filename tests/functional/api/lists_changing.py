"""The command and both libraries show each record once, although records move between the pages of a sorted list."""
import re

from callers import create_callers
from harness import Node, create_network
from roll import KEYS, correct, register_all
from signin import Relay
from wallets import Wallet

alice = Wallet("alice")
node, = create_network("lists", 1, "--interval", 1, *alice.registration("registrar,reads_students"))
proxy = Relay(node)
node.start("--alone", "--api-rate", 0, "--api-origin", proxy.api)
register_all(node, alice)
corrections = []


def correct_before_the_second_page(path, body, forward):
    if "after=" in f"{path} {body}" and corrections:  # JavaScript posts its query.
        correct(node, alice, corrections.pop())
    return forward()


proxy.intercept = correct_before_the_second_page
early, late = 500, 1_050
for caller in create_callers(alice, Node("alice")):
    for sort in "name", "department":  # The first member is private.
        early, late = early + 1, late + 1
        corrections.append({early: "Z", late: "A"})
        keys = re.findall(r'^\s*"(S\d+)"', caller.run(proxy.api, sort=sort), re.MULTILINE)
        assert not corrections and sorted(keys) == sorted(KEYS), (caller.name, sort, set(KEYS) - set(keys), len(keys))

# In the order of a private member, a change neither repeats nor skips other records.
path = "/v1/private/students?sort=name&limit=10"
both = node.get(path + "0", signed_in=True)["records"]
first = node.get(path, signed_in=True)
correct(node, alice, {1: "Z"})
assert node.get(f"{path}&after={first['next']}", signed_in=True)["records"] == both[10:20]
