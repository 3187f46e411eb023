"""The page and the command `approve` show the warnings that the node computes about a change."""
# Threat: malicious-admin
import json
import signal

from browser.devtools import Browser
from harness import Node, wait_until_idle
from homes import wait_until_saved
from browser.office import ANNA, INES, IVO, OFFICES, WEN, Page, Person

IVO_LATER, INES_LATER = Person("dave", IVO.name, ""), Person("erin", INES.name, "")


def start_council(version):
    """The only other miner never connects."""
    founder = Node(f"version{version}").with_wallet_of(ANNA)
    admins = [option for person in (IVO, INES, WEN) for option in person.registration("admin")]
    founder.create_network("Council", "--interval", 1, *OFFICES[0].registration("miner"), *admins, founder=ANNA.name,
                           protocol=version)
    return founder.start("--alone", "--api-rate", 0)


def propose(person, **changes):
    action = {"action": "set_params", "after": 100, "changes": changes}
    return person.submit(node, {"action": "propose_change", "actions": [action]})["id"]


def replace_key(person, later):
    token = later.registration_request(person.name, node.network, person.id)
    person.submit(node, {"action": "set_key", "wallet": person.id, "token": token})


def read_warnings(change):
    found, = (one for one in node.get("/v1/attention")["changes"] if one["id"] == change)
    return [(warning["code"], warning.get("wallet")) for warning in found["warnings"]]


# Ivo replaces his key after his approval.  Ines replaces hers before she approves.
node = start_council(1)
timeout, interval = propose(WEN, finality_timeout_blocks=100), propose(WEN, interval_seconds=2)
IVO.submit(node, {"action": "approve_change", "change": timeout})
replace_key(IVO, IVO_LATER)
replace_key(INES, INES_LATER)
INES_LATER.submit(node, {"action": "approve_change", "change": interval})
protocol = propose(WEN, protocol_version=2)
expected = {timeout: [("lower_finality_timeout", None), ("replaced_key", IVO.id)], interval: [],
            protocol: [("protocol_version", None), ("proposer_alone", WEN.id), ("unseen_programs", None),
                       ("checkpoint_interval", None)]}
assert {change: read_warnings(change) for change in expected} == expected

# After a restart, the node finds the same in the blocks on its disk.
wait_until_idle([node])
wait_until_saved(node)
node.kill(signal.SIGTERM)
node.start("--alone", "--api-rate", 0)
assert {change: read_warnings(change) for change in expected} == expected

listed = {one["id"]: len(one["warnings"]) for one in json.loads(node.cli("proposals", "--json"))}
assert listed == {change: len(warnings) for change, warnings in expected.items()}, listed

browser = Browser()
page = Page(browser, node, f"#approvals/{protocol}")
page.sign_in(ANNA)
page.see("This node cannot see which program these run: Faculty of Law.")
page.see("The interval between checkpoints stays.")
page.see("This applies 100 blocks after the last approval.")
page.see("Wen Tanaka can apply this alone from")
page.check_accessibility("warnings")
page.click("I have seen it")
page.see_no("can apply this alone")

page.go(f"#approvals/{timeout}")
page.see("Approve this only if a witness is permanently lost.")
page.see("The key of Ivo Petrov was replaced after it approved this.")
page.see("Approve", "main button")
output = node.cli("approve", timeout)
for text in "Warning: This lowers finality_timeout_blocks.", "Warning: The key of Ivo Petrov was replaced after":
    assert output.count(text) == 1, output

# From version 2 on, the approval of Ivo ends with his key.
page.go("#guide")
node.kill()
node = start_council(4)
protocol = propose(WEN, protocol_version=5)
IVO.submit(node, {"action": "approve_change", "change": protocol})
replace_key(IVO, IVO_LATER)
assert read_warnings(protocol) == [("unsupported_protocol", None), ("ended_approval", IVO.id)]
assert "supports only protocol version 4" in node.cli("approve", protocol, code=1)
change, = json.loads(node.cli("proposals", "--json"))
assert (change["approvals"], change["approved_by"]) == (1, [WEN.id]), change

page = Page(browser, node, f"#approvals/{protocol}")
page.sign_in(ANNA)
page.see("This node does not support that version of the protocol.")
page.see("It cannot be approved on this node.")
assert "Approve" not in page.text("main button")
page.see("The approval of Ivo Petrov no longer counts.")
page.see("Ivo Petrov Not yet", "aside")
page.see("seconds and at least 100 blocks after the last approval.")
page.go("#network")
page.see("Leader Anna Lindqvist")
page.see("The next failure can stop the network.")  # With --alone, the node needs no other miner.
page.run("document.querySelector('main summary').click()")
page.see("Follow-up block", "[aria-label=Blocks]")
