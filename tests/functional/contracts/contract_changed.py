"""The changed register of docs/REGISTERS.md keeps its records.  A version that could break them is refused before
anything is uploaded, and an older source gets a warning."""
import json
import re
import subprocess

from harness import FOLDER, JOTCHAIN, TESTS, create_network, jotchain

PAGE = (TESTS.parent / "docs/REGISTERS.md").read_text().partition("\n## Changing a register\n")[2]
FIRST, SECOND = re.findall(r"^```jot\n(.*?)^```$", PAGE, re.M | re.S)
old, new = FOLDER / "old.jot", FOLDER / "new.jot"
old.write_text(FIRST)
new.write_text(SECOND)
assert "The column maker of instruments is renamed to manufacturer." in jotchain("contract", "diff", new, "--from", old)
assert "registered already" in jotchain("contract", "diff", old, "--from", old)
new.write_text(SECOND.replace(' default "unknown"', ""))
[refusal] = json.loads(jotchain("contract", "diff", new, "--from", old, "--json", code=1))["obstacles"]
assert refusal in PAGE, refusal

[node] = create_network("test", 1)
node.start("--alone", "--api-rate", 0)


def submit(action: str, **arguments: object) -> None:
    node.cli("submit", json.dumps({"action": action, **arguments}))


def register_with_warnings() -> str:
    return subprocess.run([JOTCHAIN, "contract", "register", old, "--home", node.home], env=node.env,
                          capture_output=True, text=True, timeout=120, check=True).stderr


old.write_text(FIRST.replace(" by clerk", ""))
node.cli("contract", "register", old)
submit("create_instrument", record={"id": "A1", "maker": "Kern", "fax": "555 0100"})
assert refusal in node.cli("contract", "diff", new, code=1)
assert refusal in node.cli("contract", "register", new, code=1)
assert not [key for key in node.get("/v1/state/epochs") if key.startswith("upload")]
new.write_text(SECOND.replace(" by clerk", ""))
assert 'location of instruments has the default "unknown"' in node.cli("contract", "register", new)
assert node.get("/v1/state/instruments/A1")["maker"] == "Kern"
submit("update_instrument", record={"id": "A1", "manufacturer": "Kern"}, revision=1)
assert node.get("/v1/state/instruments/A1") == {"id": "A1", "manufacturer": "Kern", "location": "unknown",
                                                "revision": 2}

SINGLE = "version {}; type Note {{ id: string; {} }} collection notes: Note; action put(n: Note) {{ notes[n.id] = n; }}"
old.write_text(SINGLE.format(1, ""))
assert "Calls can fail" not in register_with_warnings()
old.write_text(SINGLE.format(2, "size: int;"))
assert ("warning: Calls can fail on existing records. The member size of notes is required, but records of version 1 "
        "of the function put can lack it.") in register_with_warnings()
assert node.get("/v1/state/functions/put")["version"] == 2

ADOPTING = "contract notebook version 3; collection notes {{ key id: key; {} update; }}"
new.write_text(ADOPTING.format(""))
assert "version 2 of the function put can have it" in node.cli("contract", "register", new, "--adopt", code=1)
submit("put", n={"id": "N1", "size": 3})
new.write_text(ADOPTING.format("length: int was size;"))
node.cli("contract", "register", new, "--adopt")
submit("update_note", record={"id": "N1", "length": 4}, revision=0)
assert node.get("/v1/state/notes/N1") == {"id": "N1", "length": 4, "revision": 1}
