"""old_client.py URL WALLET_FILE NETWORK_ID STUDENT PROOF_FILE…: a program on the Python library of an earlier release.

It registers the student, and prints what it has learnt as JSON.  old_client.mjs does the same in JavaScript."""
import json
import os
import pathlib
import sys

from jotchain import Client, Wallet, verify_proof

url, wallet_file, network, key, *files = sys.argv[1:]
client = Client(url, network=network)
client.sign_in(Wallet.open(wallet_file, os.environ["JOTCHAIN_PASSPHRASE"]))
with client.events(record=f"students/{key}", finality=True) as events:
    accepted = client.submit({"action": "register_student", "student": {"id": key, "name": "Zoë", "department": "CS"}})
    followed = client.follow(accepted["id"])
    change = next(event for event in events if event["type"] == "record")
    next(event for event in events if event["type"] == "final" and event["height"] >= change["height"])

proofs = [client.create_proof(f"students/{key}", disclose=["name"]),
          *(pathlib.Path(file).read_text().strip() for file in files)]
print(json.dumps({
    "final": followed["final"], "heard": change["transaction"] == accepted["id"],
    "name": client.record("students", key, private=True)["name"],
    "proven": [verify_proof(proof, network=network)["records"][0]["value"]["name"] for proof in proofs]}))
