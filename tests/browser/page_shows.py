"""The page shows the records of the four use cases, blocks with their decoded and verified tokens, why
a transaction failed, and the history of a record. It updates itself, but not while it is hidden."""
import base64
import hashlib
import json
import urllib.request

from devtools import Browser, Tab
from harness import create_network, jotchain, wait_until_idle

nodes = create_network("Registry of the north", 3)
nodes[0].start()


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
for node in nodes[1:]:
    node.start("--member", link=nodes[0].magnet, mine=False)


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
        "img-src 'self' data:; base-uri 'none'; form-action 'none'; frame-ancestors 'none'")
    etag = reply.headers["ETag"]
try:
    urllib.request.urlopen(urllib.request.Request(url, headers={"If-None-Match": etag}), timeout=20)
    raise AssertionError("the page was sent again")
except urllib.error.HTTPError as error:
    assert error.code == 304 and error.headers["ETag"] == etag and error.read() == b""

browser = Browser()
tab = Tab(browser)
tab.open(url + "/")
tab.wait("the page to be live", "document.querySelector('#live-text')?.textContent === 'live'")


def rows(card):
    """The rows of a table as lists of their cells' texts."""
    return tab.run("[...document.querySelectorAll('.card')].filter((c) => c.querySelector('h3')"
                   f"?.textContent === {json.dumps(card)}).flatMap((c) => "
                   "[...c.querySelectorAll('tbody tr')].map((r) => [...r.cells].map("
                   "(d) => d.innerText.trim())))")


tab.wait("the owner's name", "document.querySelector('#registry-cards').innerText.includes('peer 2')")
assert rows("Students") == [["S001", "private", "CS"]], rows("Students")
assert rows("Courses") == [["C001", "Ledgers", "Études"]]
assert rows("Proposals") == [["P001", "Increase Funding", "2"], ["P002", "A second library", "1"]]
assert rows("NFTs") == [["NFT001", "RareArt", "Alice\n2024-11-23\nA rare piece", "peer 2"]], \
    rows("NFTs")
assert len(rows("votes")) == 3, rows("votes")
bars = tab.run("[...document.querySelectorAll('#bars li')].map((bar) => [bar.innerText.replace("
               "/\\s+/g, ' '), bar.querySelector('i').getBoundingClientRect().width / "
               "bar.getBoundingClientRect().width])")
assert [text for text, _ in bars] == ["P001 Increase Funding 2 votes",
                                      "P002 A second library 1 vote"], bars
assert [round(width, 2) for _, width in bars] == [1, 0.5], bars
assert {row[1] for row in rows("Peers")} == {"peer 2", "peer 3"}, rows("Peers")
assert rows("Torrents")[0][0].startswith("registration_blocks.txt")
tiles = tab.run("document.querySelector('#tiles').innerText")
assert str(state["height"]) in tiles and state["head"][:8] in tiles, tiles
assert tab.run("document.querySelector('h1').textContent") == "Registry of the north"
assert tab.run("document.querySelector('#magnet-note').hidden") is False, "all peers are local"
link, _, final = tab.run("document.querySelector('#magnet').textContent").partition("&x.final=")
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
                   "checks: [...t.parentElement.firstChild.children].map((c) => "
                   "[c.dataset.state, c.innerText])}))")


def wait_for_block(height):
    """Waits until the page shows this block and all of its checks are done."""
    tab.wait(f"block {height}", f"document.querySelector('#block-title').textContent === "
             f"'Block {height}' && [...document.querySelectorAll('.checks li')]"
             ".every((c) => c.dataset.state)")
    return nodes[0].get(f"/v1/blocks/{height}"), shown_tokens()


# A block can be selected with the keyboard.
height = next(h for h in range(state["height"], 2, -1) if [
    entry["receipt"]["gas"] > 0
    for entry in nodes[0].get(f"/v1/blocks/{h}")["entries"]] == [True])
tab.run(f"document.querySelector('#block-list a[href=\"#block/{height}\"]').focus()")
tab.key("Enter", 13, "\r")
block, tokens = wait_for_block(height)
wanted = [block["token"], *(entry["token"] for entry in block["entries"])]
assert [t["raw"] for t in tokens] == wanted, tokens
for token in tokens:
    header, payload = map(json.loads, token["json"])
    assert header == part(token["raw"], 0) and payload == part(token["raw"], 1), token
    assert all(state_ == "yes" for state_, _ in token["checks"]), token["checks"]
    assert hashlib.sha256(token["raw"].encode()).hexdigest() in token["checks"][0][1]
assert len(tokens[0]["checks"]) == 4 and len(tokens[1]["checks"]) == 2, tokens
receipt = tab.run("[...document.querySelectorAll('.json')].at(-1).textContent")
assert json.loads(receipt) == block["entries"][0]["receipt"], receipt
assert tab.run("document.activeElement.id") == "block"

# The wallet tokens inside registrations are shown and verified too.
tab.run("location.hash = '#block/2'")
block, _ = wait_for_block(2)
registrations = block["entries"][:-1]  # the last entry gives roles to the founder
tab.run("document.querySelectorAll('.entries details').forEach((d) => { d.open = true; })")
tab.wait("the inner tokens", "document.querySelectorAll('.inner .checks [data-state=yes]').length"
         f" === {len(registrations)}")
inner = tab.run("[...document.querySelectorAll('.inner .raw')].map((r) => r.textContent)")
assert inner == [e["payload"]["actions"][0]["token"] for e in registrations]

# A failed transaction is shown with the reason and the line of the contract.
def failures(height):
    entries = nodes[0].get(f"/v1/blocks/{height}")["entries"]
    return [entry for entry in entries if entry["receipt"]["status"] == 1]


(height, failed), = [(h, failures(h)) for h in range(3, state["height"] + 1) if failures(h)]
assert len(failed) == 1, failed
tab.run(f"location.hash = '#block/{height}'")
wait_for_block(height)
why = nodes[0].get("/v1/transactions/" + failed[0]["id"])["failure"]
assert why["function"] == "enrol_student" and why["message"] == "there is no such course", why
assert tab.run("document.querySelectorAll('.failure').length") == 0
tab.run("document.querySelectorAll('.entries details').forEach((d) => { d.open = true; })")
tab.wait("the failure", "document.querySelector('.failure')?.innerText.includes('line')")
assert tab.run("[...document.querySelectorAll('.failure')].map((f) => f.innerText)") == [
    f"Failed in enrol_student version {why['version']}, line {why['line']}: there is no such "
    f"course\n{why['source']}"], why
assert 'require(exists(courses[course]), "there is no such course");' == why["source"]

# The key of a record is a link to its history.  It works with the keyboard.
assert tab.run("document.querySelector('#record').checkVisibility()") is False
tab.run("document.querySelector('#registry-cards a[href=\"#record/proposals/P001\"]').focus()")
tab.key("Enter", 13, "\r")
tab.wait("the history", "document.activeElement.id === 'record'")


def shown_history():
    return tab.run("[...document.querySelectorAll('.versions li')].map((v) => [v.querySelector('a')"
                   ".getAttribute('href'), v.querySelector('.json')?.textContent])")


def expected_history(path):
    return [[f"#block/{v['height']}", v.get("value")]
            for v in nodes[0].get("/v1/history/" + path)["versions"]]


assert tab.run("document.querySelector('#record-title').textContent") == \
    "History of proposals/P001"
versions = [[link, json.loads(text)] for link, text in shown_history()]
assert versions == expected_history("proposals/P001") and len(versions) == 2, versions
assert [value["votes"] for _, value in versions] == [2, 1], versions
submit(nodes[2], "vote_proposal", proposal={"id": "P001", "description": "Increase Funding"})
tab.wait("the new version", "document.querySelectorAll('.versions li').length === 3")
assert json.loads(shown_history()[0][1])["votes"] == 3 and len(expected_history("proposals/P001")) == 3
tab.run("location.hash = '#block/2'")
wait_for_block(2)

# The page updates itself.
tab.run("window.never_reloaded = true")
submit(nodes[1], "register_student", student={"id": "S002", "name": "Grace", "department": "Math"})
tab.wait("the new student", "document.querySelector('#registry-cards').innerText.includes('S002')")
assert rows("Students") == [["S001", "private", "CS"], ["S002", "private", "Math"]]
head = wait_until_idle(nodes)["height"]
tab.wait("the new block in the list",
         f"document.querySelector('#block-list .height').textContent === '{head}'")
assert "Registered student" in tab.run("document.querySelector('#news').textContent")
assert tab.run("document.querySelector('#block-title').textContent") == "Block 2"  # the selection stays
assert tab.run("window.never_reloaded") is True

# A hidden tab sends no requests, while the tab in front updates itself.  Later it continues.
other = Tab(browser)
other.front()
tab.wait("the tab to be hidden", "document.hidden")
tab.wait("the page to pause", "document.querySelector('#live-text').textContent === 'paused'")
tab.run("performance.clearResourceTimings()")
other.open(url + "/")
other.wait("Grace", "document.querySelector('#registry-cards')?.innerText.includes('S002')")
submit(nodes[0], "register_student", student={"id": "S003", "name": "Ada", "department": "Math"})
other.wait("Ada", "document.querySelector('#registry-cards').innerText.includes('S003')")
assert tab.run("performance.getEntriesByType('resource').length") == 0
assert "S003" not in tab.run("document.querySelector('#registry-cards').innerText")
tab.front()
tab.wait("the page to continue", "document.querySelector('#registry-cards').innerText.includes('S003')")

elsewhere = [u for u in tab.requested() if not u.startswith((url + "/", "data:", "about:"))]
assert not elsewhere, elsewhere
assert not tab.complaints(), tab.complaints()
# The page says that the node has stopped, and still shows the records.
nodes[0].kill()
tab.wait("the message", "document.querySelector('#live').dataset.state === 'off'")
assert rows("Students")[0] == ["S001", "private", "CS"]
