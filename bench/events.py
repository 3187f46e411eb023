#!/usr/bin/python3
"""bench/events.py PROGRAM [LISTENERS [SECONDS]]: measures what listeners of /v1/events cost a node."""
import json
import pathlib
import re
import sys
import time

sys.path.append(str(pathlib.Path(__file__).resolve().parents[1] / "tests/support"))
from harness import Node, course, create_network, wait_until_idle
from listeners import Listener, make_certificate
from wallets import Wallet

LISTENERS = int(sys.argv[2]) if len(sys.argv) > 2 else 1000
SECONDS = int(sys.argv[3]) if len(sys.argv) > 3 else 20
clerk = Wallet("alice")
miner, = create_network("bench", 1, "--interval", 1, *clerk.registration("registrar"))
miner.start("--alone")
tls_options, tls_context = make_certificate()
numbers = iter(range(10**6))


def memory_mb(process):
    return int(re.search(r"RssAnon:\s+(\d+)", (process / "status").read_text())[1]) / 1000


def cpu_percent(process, each_second):
    def cpu_seconds():
        return sum(int(file.read_text().split()[0]) for file in process.glob("task/*/schedstat")) / 1e9
    before, begin = cpu_seconds(), time.monotonic()
    for second in range(1, SECONDS + 1):
        each_second()
        time.sleep(max(0, begin + second - time.monotonic()))
    return 100 * (cpu_seconds() - before) / (time.monotonic() - begin)


def measure(name, count, tls=None):
    """Uses a new node that does not mine.  Each listener gets all events."""
    node = Node(name).start("--api-rate", 0, *tls_options, link=miner.magnet, mine=False)
    process = pathlib.Path(f"/proc/{node.process.pid}")
    wait_until_idle([miner, node])
    query = f"blocks=true&finality=true&collection=courses&wallet={clerk.signer.kid}"
    listeners = [Listener(node, query, tls=tls) for _ in range(count)]
    idle = cpu_percent(process, lambda: None)
    received = []

    def change_record():
        transaction = clerk.submit(miner, json.loads(course(next(numbers))))["id"]
        received.extend(len(each.read_until("record", transaction=transaction)) for each in listeners)
    busy = cpu_percent(process, change_record)
    print(f"{name:8}{count:10}{memory_mb(process):11.1f}{idle:12.2f}{busy:12.2f}{sum(received):9}", flush=True)
    node.kill()


print("CPU is in percent of one core. Busy means one transaction per second. Memory excludes the kernel's.")
print(f"{'':8}{'listeners':>10}{'memory MB':>11}{'CPU idle':>12}{'CPU busy':>12}{'events':>9}")
measure("none", 0)
measure("HTTP", LISTENERS)
measure("HTTPS", LISTENERS, tls_context)
