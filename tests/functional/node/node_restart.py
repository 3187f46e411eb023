"""A killed node restarts with its blocks.  It removes an incomplete last record from blocks.log and reports that.
Only one node can use a data directory.  Wallets that are not registered cannot submit transactions, and the API
refuses requests that are too large."""
import json

from harness import (FOLDER, Node, create_network, fetch, student,
                     wait_for_same_head, wait_until_idle)

founder, second = create_network("restart", 2, "--miner-spacing", "1")
founder.start("--alone")
second.start(link=founder.magnet)
for number in range(1, 5):
    founder.cli("submit", student(number))
before = wait_until_idle([founder, second])
assert before["height"] >= 4

assert "in use by another node" in founder.cli("node", "--port", -1, code=3)

second.kill()
log = second.home / "blocks.log"
whole = log.read_bytes()
log.write_bytes(whole[:-100])
second.start(mine=False)  # otherwise, it could mine another block before it has received the lost one
assert any(e["event"] == "repaired" for e in second.events()), second.events()
assert wait_for_same_head([founder, second]) == before

third = Node("third")
third.cli("wallet", "new")
third.start(link=founder.magnet, mine=False)
wait_for_same_head([founder, third])
output = third.cli("submit", student(9), code=1)
assert "admin must admit" in output, output
token = FOLDER / "third.token"
token.write_text(third.cli("wallet", "token", "--name", "third", "--network",
                           founder.network))
founder.cli("admit", token, "--role", "registrar")
wait_for_same_head([founder, second, third])
third.cli("submit", json.dumps({"action": "add_course", "course": {"id": "C9", "name": "Logs", "department": "CS"}}))
wait_for_same_head([founder, second, third])
assert "C9" in founder.records("courses")

assert fetch(founder.api + "/v1/tokens", b"a" * (64 * 1024 + 1))[0] == 413
assert fetch(founder.api + "/v1/tokens", b"a" * (128 * 1024 + 1))[0] == 413
assert fetch(founder.api + "/v1/tokens", b"a.b.c")[0] == 400
assert fetch(founder.api + "/v1/blocks/99999")[0] == 404
assert fetch(founder.api + "/nowhere")[0] == 404
assert fetch(founder.api + "/healthz") == (200, b"ok: The loop of the node has finished a step in the last 10 s.\n")
problem = json.loads(fetch(founder.api + "/v1/tokens", b"a.b.c")[1])
assert problem["rule"] and problem["type"] == f"/v1/errors/{problem['code']}"
