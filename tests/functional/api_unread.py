"""120 connections request a block of several megabytes, or a long list, and do not read the response. The node
does not keep a copy for each of them, and still responds to others."""
# Threat: unread-answers
import json
import pathlib
import re
import select
import signal
import socket
import time

from harness import TESTS, Node, fetch, wait_until_idle
from compose import Signer  # in tests/second_client

CONNECTIONS, TRANSACTIONS, RECORDS = 120, 200, 14  # each transaction has 14 records, together 20 kB
signer = Signer.read(TESTS / "keys/founder.pem")
node = Node("founder")
node.cli("wallet", "import", TESTS / "keys/founder.pem")
node.cli("network", "create", "--name", "large", "--difficulty", "256", "--single-admin",
         "--interval", "1")
node.start("--alone", "--api-rate", "0", mine=False)


def memory():
    """Memory of the node's process in MB."""
    text = pathlib.Path(f"/proc/{node.process.pid}/status").read_text()
    return int(re.search(r"VmRSS:\s+(\d+)", text)[1]) // 1024


def submit(number):
    metadata = {"artist": "a" * 200, "creation_date": "2024", "description": "d" * 1000}
    actions = [{"action": "generate_nft",
                "nft": {"id": f"{number}.{i}", "name": "n", "metadata": metadata}}
               for i in range(RECORDS)]
    now = int(time.time())
    token = signer.sign("transaction+jwt", {"aud": node.network, "seq": first + number, "iat": now,
                                            "exp": now + 600, "actions": actions})
    status, body = fetch(node.api + "/v1/tokens", token.encode())
    assert status == 202, body


first = node.get(f"/v1/wallets/{signer.kid}")["next_seq"]
for number in range(TRANSACTIONS):
    submit(number)
node.kill(signal.SIGTERM)
node.start("--alone", "--api-rate", "0")  # all transactions are pending, so it mines large blocks
wait_until_idle([node], 120)
assert len(node.records("nfts")) == TRANSACTIONS * RECORDS
size, block = max((len(fetch(node.api + path)[1]), path) for path in ("/v1/blocks/3", "/v1/blocks/4"))
assert size > 4e6, size
before = memory()
host, port = node.api.removeprefix("http://").split(":")
clients = []
for number in range(CONNECTIONS):
    path = block if number % 6 else "/v1/records/nfts?limit=1000"
    client = socket.socket()
    client.setsockopt(socket.SOL_SOCKET, socket.SO_RCVBUF, 4096)
    client.connect((host, int(port)))
    client.sendall(f"GET {path} HTTP/1.1\r\nHost: {host}\r\n\r\n".encode())
    clients.append(client)
for client in clients:
    assert select.select([client], [], [], 60)[0], "no response"
grown = memory() - before
print(json.dumps({"response_mb": size / 1e6, "before_mb": before, "grown_mb": grown}))
assert grown < 200, f"{CONNECTIONS} connections took {grown} MB"  # with a copy for each, it would be more than 400 MB
assert node.get("/v1/state/nfts/0.0")["name"] == "n"
