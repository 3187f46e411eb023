"""The closed network that 54274d0 has written switches to protocol version 3 under load.  A statement then proves the
records from before, and each write since."""
import itertools
import json
import threading
from concurrent.futures import ThreadPoolExecutor

from archives import unpack
from harness import FOLDER, jotchain, use_private_network, wait_for, wait_for_peers, wait_until_idle
from releases.recorded import make_node

use_private_network()  # the recorded node has a webhook
files = unpack("54274d0", FOLDER / "old", "closed")
facts = json.loads((files / "facts.json").read_text())
alpha, beta = (make_node(files / name, facts) for name in ("alpha", "beta"))
alpha.start("--alone")
beta.start("--member", "--peer", f"127.0.0.1:{alpha.port}", mine=False)
wait_for_peers(alpha, beta)
stop = threading.Event()


def write_steadily(node):
    """Returns how many records it has written."""
    for number in itertools.count(1):
        key = f"{node.home.name}-{number}"
        node.cli("submit", "create_instrument", f"id={key}", "manufacturer=Acme", f"serial={key}", f"customer=Of {key}")
        if stop.wait(2):
            return number


def count_entries():
    return alpha.get("/v1/state/finality/trail.instruments")["count"]


with ThreadPoolExecutor() as threads:
    results = threads.map(write_steadily, (alpha, beta))
    try:
        alpha.cli("network", "params", "--protocol-version", 3, "--yes")
        wait_for("the switch", lambda: "trails" in alpha.get("/v1/state/finality"), 90)
        at_switch = count_entries()
        wait_for("further writes", lambda: count_entries() >= at_switch + 4)
    finally:
        stop.set()
        own, others = results
wait_until_idle([alpha, beta])
assert count_entries() == 3 + own + others and not alpha.event("disconnected")

statement = FOLDER / "instruments.zip"
alpha.cli("statement", "instruments", "--disclose-all", "-o", statement)
report = json.loads(jotchain("verify", statement, "--network", facts["network"], "--json", env=alpha.env))
shown = report["collections"]["instruments"]
assert set(shown["rows"]) == {"A1", "A2", *(f"alpha-{number}" for number in range(1, own + 1))}
assert shown["rows"]["A1"]["customer"] == [{"disclosed": "Zoë O'Neill"}] and shown["rows"]["A1"]["location"] == "Hall 2"
assert 0 < shown["changes"] < own and shown["undisclosed"] == 0
assert "began" in alpha.cli("statement", "instruments", "--at", "2020-01-01", "-o", FOLDER / "early.zip", code=1)
