"""The programs of earlier releases work with a node of protocol version 2.  They submit, wait, read and prove, and
verify its proofs, also after all witnesses were replaced."""
import json

from archives import RELEASES
from harness import FOLDER, jotchain, student
from releases.old_clients import prove, start_network
from releases.programs import Desk, unpack_program, using

programs = [unpack_program(release) for release in RELEASES]
founder, transaction, proofs = start_network("open")
founder.cli("proof", "--transaction", transaction, "--out", FOLDER / "receipt")
proofs[FOLDER / "receipt"] = "Registered student"
desk = Desk(founder)
for number, program in enumerate(programs, 3):
    key, name = f"S{number:03}", f"Name {number}"
    assert json.loads(using(program, desk).cli("submit", "--final", "--json", student(number, name)))["final"]
    assert json.loads(desk.cli("state", "students", key))["name"] == name
    proofs[prove(desk, key)] = name
    for proof, text in proofs.items():
        output = jotchain("verify", proof, "--network", founder.network)
        assert output.startswith("VERIFIED") and text in output, output
