"""The library for JavaScript passes the test vectors, and works with a node: the example of its README, and
clients/js/test/live.js."""
# Threat: forged-proof, forged-disclosure, mistyped-action, api-impersonation, false-answer, second-signature
import json

from harness import CLIENTS, FOLDER, JOTCHAIN
from libraries import check_readme, run, start_node
from wallets import Wallet

run("node", CLIENTS / "js/test/vectors.js")  # the evidence against forged proofs and disclosures

alice = Wallet("alice")
node = start_node(alice)
(FOLDER / "node_modules").mkdir()
(FOLDER / "node_modules/jotchain").symlink_to(CLIENTS / "js")  # as `npm install PATH` does
check_readme("js", node, "node", "example.mjs")
run("node", CLIENTS / "js/test/live.js", json.dumps({
    "url": node.api, "network": node.network, "fingerprint": node.status()["tls"]["fingerprint"], "program": JOTCHAIN,
    "home": str(node.home), "key": str(alice.file)}))
