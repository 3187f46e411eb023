"""The libraries of earlier releases work with a node of protocol version 2, 3 or 4, in a closed network too.  They
submit, wait, read and listen, and verify its proofs, also after all witnesses were replaced."""
import itertools
import json
import sys

from archives import CLOSED_RELEASES, RELEASES
from harness import FOLDER, TESTS
from libraries import run
from releases.old_clients import start_network
from releases.packages import extract_old_sources

PROGRAMS = TESTS / "support/releases"
NETWORKS = [(RELEASES, 2, "open"), (CLOSED_RELEASES, 2, "closed", "--closed"),
            (CLOSED_RELEASES, 3, "trails", "--closed"), (CLOSED_RELEASES, 4, "parts", "--closed")]
clients = {release: extract_old_sources(release, FOLDER / release, "clients") / "clients" for release in RELEASES}
keys = (f"S{number}" for number in itertools.count(100))
for releases, protocol, name, *options in NETWORKS:
    founder, _, proofs = start_network(name, *options, protocol=protocol)
    for old in map(clients.get, releases):
        for command in ((sys.executable, PROGRAMS / "old_client.py"),
                        ("node", PROGRAMS / "old_client.mjs", old / "js/src/node.js")):
            output = run(*command, founder.api, founder.home / "wallet.jwe", founder.network, next(keys), *proofs,
                         PYTHONPATH=str(old / "python"))
            assert json.loads(output) == {
                "final": True, "heard": True, "name": "Zoë", "proven": ["Zoë", *proofs.values()]}, output
