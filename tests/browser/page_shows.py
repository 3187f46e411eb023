"""The page shows the records of the four use cases, blocks with their decoded and verified tokens, why
a transaction failed, and the history of a record. It updates itself, but not while it is hidden.  The network
pages also work without the read model."""
import base64
import hashlib
import json
import urllib.request

from browser.devtools import Browser
from browser.explorer import Explorer
from harness import create_network, jotchain, wait_until_idle

nodes = create_network("Registry of the north", 3, difficulty=65_536)
nodes[0].start("--api-rate", 0)


def submit_and_continue(node, action, **arguments):
    jotchain("submit", json.dumps({"action": action, **arguments}, ensure_ascii=False), "--home",
             node.home, "--node", nodes[0].api, "--no-wait")


# Creates a block in which a transaction fails.  The node has no peer yet, so it only collects these
# transactions, and `enrol_student` is valid because it arrives last.  But a block begins with the
# transactions of admins, so it contains the enrolment before the course.  Only this node mines, so
# that all three transactions are in one block.
submit_and_continue(nodes[2], "register_student",
                    student={"id": "S001", "name": "Zoë Doe", "department": "CS"})
submit_and_continue(nodes[2], "add_course",
                    course={"id": "C001", "name": "Ledgers", "department": "Études"})
submit_and_continue(nodes[0], "enrol_student", course="C001", student="S001")
nodes[1].start("--member", link=nodes[0].magnet, mine=False)
nodes[2].start("--member", "--api-rate", 0, "--read-model", "off", link=nodes[0].magnet, mine=False)


def submit(node, action, **arguments):
    node.cli("submit", json.dumps({"action": action, **arguments}, ensure_ascii=False))


for node in nodes[:2]:
    submit(node, "vote_proposal", proposal={"id": "P001", "description": "Increase Funding"})
submit(nodes[2], "vote_proposal", proposal={"id": "P002", "description": "A second library"})
submit(nodes[1], "generate_nft", nft={"id": "NFT001", "name": "RareArt", "metadata": {
    "artist": "Alice", "creation_date": "2024-11-23", "description": "A rare piece"}})
state = wait_until_idle(nodes)
url = nodes[0].api

# The HTTP headers.
with urllib.request.urlopen(url + "/", timeout=20) as reply:
    assert reply.headers["Content-Type"] == "text/html; charset=utf-8"
    assert reply.headers["X-Content-Type-Options"] == "nosniff"
    assert reply.headers["Referrer-Policy"] == "no-referrer"
    assert reply.headers["Content-Security-Policy"] == (
        "default-src 'none'; script-src 'self'; style-src 'self'; connect-src 'self'; "
        "img-src 'self' data:; frame-src blob:; base-uri 'none'; form-action 'none'; frame-ancestors 'none'")
    etag = reply.headers["ETag"]
try:
    urllib.request.urlopen(urllib.request.Request(url, headers={"If-None-Match": etag}), timeout=20)
    raise AssertionError("the page was sent again")
except urllib.error.HTTPError as error:
    assert error.code == 304 and error.headers["ETag"] == etag and error.read() == b""

browser = Browser()
tab = Explorer(browser, nodes[0])


def expect_rows(*rows):
    """Waits until the table has these IDs, names and departments."""
    tab.expect("tbody tr", list(rows), "[e.querySelector('th a'), ...e.querySelectorAll('th ~ td')]"
               ".slice(0, 3).map((cell) => cell.textContent)")


tab.visit("#records/students")
expect_rows(["S001", "hidden", "CS"])
tab.visit("#records/courses")
expect_rows(["C001", "Ledgers", "Études"])
tab.visit("#records/nfts")
tab.see("NFT001 RareArt", "tbody")
tab.see("peer 2", "tbody")
tab.click("NFT001")
for text in "NFT001", "Alice", "2024-11-23", "A rare piece", "peer 2":
    tab.see(text, ".facts")
tab.visit("#records/votes")
assert len(tab.each("tbody tr")) == 3
tab.visit("#records/proposals")
tab.see("P001 2 Increase Funding", "tbody")
tab.see("P002 1 A second library", "tbody")

tab.visit("#network")
tab.wait_until("the peers", lambda: set(tab.each("[aria-label='Other nodes'] tbody th")) == {"peer 2", "peer 3"})
tab.see("registration_blocks.txt", "[aria-label=Torrents]")
tab.see(f"Newest block {state['height']} ", ".strip")
tab.see(state["head"])
assert tab.text(".side .brand") == "Registry of the north"
tab.click("Connect another node")
tab.see("This link works only on the node’s own machine")
tab.check_accessibility("connect")
link, _, final = tab.text(".copy code").partition("&x.final=")
tab.click("Close")
height, _, id_ = final.partition(".")
assert link == nodes[0].magnet and nodes[0].get(f"/v1/blocks/{height}")["id"] == id_, (link, final)


def part(token, index):
    text = token.split(".")[index]
    return json.loads(base64.urlsafe_b64decode(text + "=" * (-len(text) % 4)))


def shown_tokens():
    """For each token on the page: its raw text, decoded header and payload, and its checks."""
    return tab.run("[...document.querySelectorAll('.token')].map((t) => ({"
                   "raw: t.querySelector('.raw').textContent,"
                   "json: [...t.querySelectorAll('.json')].map((j) => j.textContent),"
                   "checks: [...t.querySelectorAll('.checks li')].map((c) => "
                   "[c.dataset.state, c.innerText])}))")


def wait_for_block(height):
    """Waits until the page shows this block and all of its checks are done."""
    tab.open_block(height)
    return nodes[0].get(f"/v1/blocks/{height}"), shown_tokens()


# A block can be selected with the keyboard.
blocks = (nodes[0].get(f"/v1/blocks/{h}") for h in range(state["height"], 2, -1))
height = next(block["height"] for block in blocks
              if block["follow_up"] and sum(entry["receipt"]["gas"] > 0 for entry in block["entries"]) == 1)
LINKS = "[aria-label=Blocks] a"
top = state["height"]
while top - 20 >= height:
    tab.click("Older")
    top -= 20
    tab.expect("[aria-label=Blocks] tr:first-child a", [f"Block {top}"])
tab.each(f"{LINKS}[href$='/{height}']", "e.focus()")
tab.key("Enter", 13, "\r")
tab.expect("h1", [f"Block {height}"])
block, tokens = wait_for_block(height)
wanted = [block["token"], *(entry["token"] for entry in block["entries"])]
assert [t["raw"] for t in tokens] == wanted, tokens
for token in tokens:
    header, payload = map(json.loads, token["json"])
    assert header == part(token["raw"], 0) and payload == part(token["raw"], 1), token
    assert all(state_ == "yes" for state_, _ in token["checks"]), token["checks"]
    assert hashlib.sha256(token["raw"].encode()).hexdigest() in token["checks"][0][1]
assert len(tokens[0]["checks"]) == 4 and len(tokens[1]["checks"]) == 2, tokens
assert "meets the difficulty 256." in tokens[0]["checks"][1][1], tokens
receipt = tab.run("[...document.querySelectorAll('.json')].at(-1).textContent")
assert json.loads(receipt) == block["entries"][-1]["receipt"], receipt
assert tab.run("document.activeElement.tagName") == "MAIN"

# The wallet tokens inside registrations are shown and verified too.
block, _ = wait_for_block(2)
registrations = block["entries"][:-1]  # the last entry gives roles to the founder
tab.wait("the inner tokens", "document.querySelectorAll('.inner-token .checks [data-state=yes]').length"
         f" === {len(registrations)}")
inner = tab.run("[...document.querySelectorAll('.inner-token .raw')].map((r) => r.textContent)")
assert inner == [e["payload"]["actions"][0]["token"] for e in registrations]

# A failed transaction is shown with the reason and the line of the contract.
def failures(height):
    entries = nodes[0].get(f"/v1/blocks/{height}")["entries"]
    return [entry for entry in entries if entry["receipt"]["status"] == 1]


(height, failed), = [(h, failures(h)) for h in range(3, state["height"] + 1) if failures(h)]
assert len(failed) == 1, failed
tab.visit(f"#network/block/{height}")
why = nodes[0].get("/v1/transactions/" + failed[0]["id"])["failure"]
assert why["function"] == "enrol_student" and why["message"] == "there is no such course", why
assert tab.run("document.querySelectorAll('.failure').length") == 0
tab.open_block(height)
tab.wait("the failure", "document.querySelector('.failure')?.innerText.includes('line')")
assert tab.run("[...document.querySelectorAll('.failure')].map((f) => f.innerText)") == [
    f"Failed in enrol_student version {why['version']}, line {why['line']}: there is no such "
    f"course\n{why['source']}"], why
assert 'require(exists(courses[course]), "there is no such course");' == why["source"]

# The key of a record is a link to its history.  It works with the keyboard.
tab.visit("#records/proposals")
tab.each("a[href='#records/proposals/P001']", "e.focus()")
tab.key("Enter", 13, "\r")


def expect_history(count):
    versions = nodes[0].get("/v1/history/proposals/P001")["versions"]
    assert len(versions) == count, versions
    tab.expect(".history a", [f"#network/block/{version['height']}" for version in versions], "e.hash")
    tab.see(f"from {count - 1} to {count}", ".history li:first-child")


tab.see("from 1 to 2", ".history")
assert tab.run("document.activeElement.tagName") == "MAIN"
tab.run("document.querySelector('aside [aria-pressed]').click()")
expect_history(2)

# The pages update themselves.
tab.run("window.never_reloaded = true")
overview = Explorer(browser, nodes[0], "#network")
overview.see("Block", LINKS)
submit(nodes[2], "vote_proposal", proposal={"id": "P001", "description": "Increase Funding"})
tab.see("from 2 to 3")
expect_history(3)
tab.visit("#records/students")
other = Explorer(browser, nodes[2], "#network")  # This node has no read model.
other.see("Block", LINKS)
other.open_block(2)
submit(nodes[1], "register_student", student={"id": "S002", "name": "Grace", "department": "Math"})
expect_rows(["S001", "hidden", "CS"], ["S002", "hidden", "Math"])
head = wait_until_idle(nodes)["height"]
overview.expect("[aria-label=Blocks] tr:first-child a", [f"Block {head}"])
overview.see("Registered student", ".news")
assert other.text("h1") == "Block 2" and set(other.each(".checks li", "e.dataset.state")) == {"yes"}
assert not other.complaints(), other.complaints()
assert tab.run("window.never_reloaded") is True

# Hidden tabs send no requests, while the tab in front updates itself.  Later they continue.
for hidden in tab, overview:
    hidden.call("Emulation.setFocusEmulationEnabled", enabled=False)
    hidden.front()
    other.front()
    hidden.wait("the tab to be hidden", "document.hidden")
other = Explorer(browser, nodes[0], "#records/students")
other.see("S002")
for hidden in tab, overview:
    # A run that was due follows the pause of keepRunning.  Timers of a hidden tab are late, but keep their order.
    hidden.run("new Promise((resolve) => setTimeout(resolve, 400))")
    hidden.wait_until("the end of all requests", lambda: not hidden.has_open_requests())
before = tab.requested(), overview.requested()
submit(nodes[0], "register_student", student={"id": "S003", "name": "Ada", "department": "Math"})
other.see("S003")
assert "S003" not in tab.text()
assert (tab.requested(), overview.requested()) == before
tab.front()
tab.see("S003")

elsewhere = [u for u in tab.requested() if not u.startswith((url + "/", "data:", "about:"))]
assert not elsewhere, elsewhere
assert not tab.complaints(), tab.complaints()
# The page says that the node has stopped, and still shows the records.
nodes[0].kill()
tab.see("No answer from the server")
expect_rows(["S001", "hidden", "CS"], ["S002", "hidden", "Math"], ["S003", "hidden", "Math"])
