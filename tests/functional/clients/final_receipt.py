"""A program gets the final receipt with one request, and the commands return when their change is final.  If finality
is late, the request returns the present state, and the commands an unknown outcome."""
import concurrent.futures
import hashlib
import itertools
import json
import signal
import subprocess

from harness import ENV, FOLDER, JOTCHAIN, Node, course, fetch, student, wait_for, wait_for_peers
from jotchain.disclosures import join_sd_jwt
from wallets import Wallet, client_of

alice = Wallet("alice")
founder, witness = Node("founder"), Node("witness")
founder.create_network("test", *alice.registration("registrar"), *witness.new_wallet("witness,reads_students"))
founder.start("--api-rate", 0)
witness.start("--vote", "--api-rate", 0, link=founder.magnet, mine=False)
wait_for_peers(founder, witness)
numbers = itertools.count(1)
pool = concurrent.futures.ThreadPoolExecutor()


def request(node, path, body=None):
    status, answer = fetch(node.api + path, body and body.encode(), body and {"Content-Type": "application/jwt"})
    return status, json.loads(answer)


def sign(action):
    token, disclosures = alice.sign(founder, json.loads(action))
    return hashlib.sha256(token.encode()).hexdigest(), join_sd_jwt(token, disclosures)


# A busy machine can delay finality, so each of these steps is repeated until it is fast enough.
def is_final_on_both_nodes():
    transaction, body = sign(student(next(numbers)))
    elsewhere = pool.submit(request, witness, f"/v1/transactions/{transaction}?wait=final&timeout=20")
    status, answer = request(founder, "/v1/tokens?wait=final&timeout=20", body)
    assert status == 200 and answer["id"] == transaction and "private" in answer, answer
    other = elsewhere.result()[1]
    return answer["final"] and other.get("final") and answer["receipt"] == other["receipt"]


def import_course(code=0):
    file = FOLDER / "courses.csv"
    file.write_text(f"id,name,department\nC{next(numbers):03},Art,Art\n")
    return founder.cli("import", file, "--action", "add_course", "--yes", code=code)


wait_for("a final receipt", is_final_on_both_nodes)
result = subprocess.run([JOTCHAIN, "submit", course(next(numbers)), "--home", founder.home], env=ENV, check=True,
                        capture_output=True, text=True, timeout=300)
assert "in block" in result.stdout and "final" not in result.stdout and "final after" in result.stderr, result
assert "The rows are final after" in import_course()
client = client_of(founder)
answer = client.submit_and_follow(json.loads(course(next(numbers))), wallet=alice)
assert answer["final"] and answer["receipt"]["status"] == 0, answer
status = witness.status()
assert status["protocol_version"] == 4 and {peer["protocol_version"] for peer in status["peers"]} == {4}, status
assert status["leader"]["name"] == "founder" and status["failed_leaders"] == [], status
blocks = witness.get("/v1/blocks?from=4&count=2")["blocks"]
assert [block["follow_up"] for block in blocks] == [True, False], blocks

# A mistake is reported at once, and submits nothing.
transaction, body = sign(course(next(numbers)))
for query in "wait=soon", "wait=final&timeout=21":
    assert request(founder, f"/v1/tokens?{query}", body)[0] == 400
assert request(founder, f"/v1/transactions/{transaction}?wait=final&timeout=1")[0] == 404
assert request(founder, "/v1/tokens?wait=final", "no token")[0] == 400

# Without the second witness, nothing becomes final.
wait_for("two voters", lambda: founder.cli("submit", course(next(numbers))) and
         founder.status()["finality"]["voters"] == 2)
witness.kill()
assert "not final after 1 s" in founder.cli("submit", course(next(numbers)), "--wait-final", 1, code=4)
assert "signed nothing" in import_course(code=4)
transaction, body = sign(course(next(numbers)))
status, answer = request(founder, "/v1/tokens?wait=final&timeout=1", body)
assert status == 200 and not answer["final"], answer
wait_for("the block", lambda: request(founder, f"/v1/transactions/{transaction}?wait=block")[1].get("shared"))

# A request that waits does not keep the node from stopping.
transaction, body = sign(course(next(numbers)))
waiting = pool.submit(request, founder, "/v1/tokens?wait=final&timeout=20", body)
wait_for("the block", lambda: request(founder, f"/v1/transactions/{transaction}")[1].get("shared"))
founder.kill(signal.SIGTERM)
assert founder.process.returncode == 0
status, answer = waiting.result()
assert (status, answer["id"], answer["final"]) == (200, transaction, False), answer
