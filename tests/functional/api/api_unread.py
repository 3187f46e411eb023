"""120 connections request several megabytes of records, at once or as a list, and do not read the response. The node
does not keep a copy for each of them, and still responds to others."""
# Threat: unread-answers
import json
import pathlib
import re
import select
import socket
import time

from harness import TESTS, Node, claims_of, fetch, wait_for
from compose import Signer  # in tests/second_client

CONNECTIONS, FUNCTIONS = 120, 170  # the record of each function has 30 kB
signer = Signer.read(TESTS / "keys/founder.pem")
node = Node("founder").create_network("large", "--interval", 1, key="founder").start("--alone", "--api-rate", 0)


def memory():
    """Memory of the node's process in MB."""
    text = pathlib.Path(f"/proc/{node.process.pid}/status").read_text()
    return int(re.search(r"VmRSS:\s+(\d+)", text)[1]) // 1024


def submit(number):
    function = template | {"name": f"large{number}", "version": 1,
                           "params": template["params"] | {"description": "d" * 30_000}}
    actions = [{"action": "register_function", "token": signer.sign("function+jwt", function)}]
    now = int(time.time())
    token = signer.sign("transaction+jwt", {"aud": node.network, "seq": first + number, "iat": now,
                                            "exp": now + 600, "actions": actions})
    status, body = fetch(node.api + "/v1/tokens", token.encode())
    assert status == 202, body


template = claims_of(node.get("/v1/functions/close_proposal")["token"])
first = node.get(f"/v1/wallets/{signer.kid}")["next_seq"]
for number in range(FUNCTIONS):
    submit(number)
wait_for("all blocks", lambda: node.status()["pending"] == 0, 120)
assert f"large{FUNCTIONS - 1}@1" in node.records("functions")
size = len(fetch(node.api + "/v1/state/functions")[1])
assert size > 5e6, size
before = memory()
host, port = node.api.removeprefix("http://").split(":")
clients = []
for number in range(CONNECTIONS):
    path = "/v1/state/functions" if number % 6 else "/v1/records/functions?limit=1000"
    client = socket.socket()
    client.setsockopt(socket.SOL_SOCKET, socket.SO_RCVBUF, 4096)
    client.connect((host, int(port)))
    client.sendall(f"GET {path} HTTP/1.1\r\nHost: {host}\r\n\r\n".encode())
    clients.append(client)
for client in clients:
    assert select.select([client], [], [], 60)[0], "no response"
grown = memory() - before
print(json.dumps({"response_mb": size / 1e6, "before_mb": before, "grown_mb": grown}))
assert grown < 200, f"{CONNECTIONS} connections took {grown} MB"  # with a copy for each, it would be more than 500 MB
assert node.get("/v1/state/functions/large0")["version"] == 1
