"""The example of private values in docs/CONTRACTS.md works, and the commands for contracts accept plain values."""
import json
import re
import subprocess

from harness import ENV, FOLDER, JOTCHAIN, TESTS, jotchain

section = (TESTS.parent / "docs/CONTRACTS.md").read_text().partition("## Private values")[2]
source = FOLDER / "club.jot"
source.write_text(re.search(r"```jot\n(.*?)```", section, re.S)[1])


def warnings():
    return subprocess.run([JOTCHAIN, "contract", "gas", source], env=ENV, capture_output=True, text=True,
                          check=True).stderr


def call(command, action, arguments, *options, code=0):
    return jotchain("contract", command, source, action, json.dumps(arguments), "--role", "clerk", *options, code=code)


assert "1 passed, 0 failed" in jotchain("contract", "test", source, "--fuzz", 300)
assert warnings() == ""

person = {"name": "Zoë", "phone": None}
result = json.loads(call("run", "add_person", {"id": "P1", "person": person}, "--json"))
assert result["records"] == {"people/P1": person}, result
assert "/person/name: minLength is 1" in call("run", "add_person", {"id": "P1", "person": person | {"name": ""}}, code=1)

# The contract sees a digest, and the result shows the value.
state = FOLDER / "records.json"
state.write_text(json.dumps({"people": {"P1": person}}))
output = call("trace", "leave", {"id": "P1"}, "--state", state)
assert 'name = [{"...":"' in output and 'former/P1 = {"name":"Zoë"}' in output, output

source.write_text(source.read_text().partition("action forget")[0])
assert "warning: no action clears the private value `former[…].name`" in warnings()
