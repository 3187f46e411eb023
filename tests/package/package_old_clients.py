"""The program and the libraries of the last release work with a node of protocol version 2.  They submit, wait, read
and listen, and verify its proofs, also after all witnesses were replaced."""
import json
import sys

from harness import (FOLDER, TESTS, cache_passphrase_keys, create_network, fetch, jotchain, student, wait_for,
                     wait_for_peers, wait_until_idle)
from libraries import run
from releases.packages import extract_old_sources
from releases.programs import NEW, OLD, using

PROGRAMS = TESTS / "support/releases"
extract_old_sources(FOLDER, "clients")
cache_passphrase_keys()
founder, second = create_network("modern", 2)
founder.start("--alone")
second.start("--vote", link=founder.magnet, mine=False)
wait_for_peers(founder, second)
assert founder.get("/v1/network")["protocol_version"] == 2


def prove(name, record, *options):
    wait_for("the votes that prove the witnesses", lambda: fetch(f"{founder.api}/v1/proofs/{record}")[0] == 200)
    founder.cli("proof", record, "--disclose", "name", "--out", FOLDER / name, *options)
    return FOLDER / name


first = json.loads(using(OLD, founder).cli("submit", "--final", "--json", student(1, "First")))
assert first["final"] and json.loads(founder.cli("state", "students", "S001"))["name"] == "First"
proofs = [prove("old_program", "students/S001")]

second_id = json.loads(using(NEW, second).cli("wallet", "show", "--json"))["id"]
founder.cli("roles", second_id, "--give", "witness")
founder.cli("roles", "founder", "--take", "witness")
wait_for("the next witness", lambda: founder.get("/v1/state/finality/now")["voters"] == [second_id])
founder.cli("submit", "--final", student(2, "Second"))
wait_until_idle([founder, second])
assert founder.get("/v1/succession")["steps"][1:]
proofs += [prove("first_witness", "students/S001", "--at", first["height"]), prove("second_witness", "students/S002")]
names = ["First", "First", "Second"]
founder.cli("proof", "--transaction", first["id"], "--out", FOLDER / "receipt")

using(OLD, founder)
for proof, text in *zip(proofs, names, strict=True), (FOLDER / "receipt", "Registered student"):
    output = jotchain("verify", proof, "--network", founder.network)
    assert output.startswith("VERIFIED") and text in output, output

for key, command in (("S003", (sys.executable, PROGRAMS / "old_client.py")),
                     ("S004", ("node", PROGRAMS / "old_client.mjs", FOLDER / "clients/js/src/node.js"))):
    output = run(*command, founder.api, founder.home / "wallet.jwe", founder.network, key, *proofs,
                 PYTHONPATH=str(FOLDER / "clients/python"), LD_PRELOAD="")
    assert json.loads(output) == {"final": True, "heard": True, "name": "Zoë", "proven": ["Zoë", *names]}, output
