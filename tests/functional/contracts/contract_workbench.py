"""`contract fmt`, `expand`, `run --at` and `--fuzz` work on a declared collection.  A trap names its record, member and
line in `run`, in a dry run and in `submit`, and a node describes generated actions."""
import json
import stat
import subprocess

from harness import ENV, FOLDER, JOTCHAIN, TESTS, create_network, jotchain

SOURCE = """contract lab version 1;

// A measuring instrument.
collection instruments {
    key id: string(1..8);
    serial: string(1..8) unique;
    location?: string(1..20);
    bought: date default today;
    price: decimal(2);
    create, delete;
}

action locate(id: ref instruments) {
    emit("Located", { at: instruments[id].location });
}

test "an instrument is created" {
    create_instrument({ id: "A1", serial: "7", price: 1.5 }) by "ann";
}
"""
RECORD = {"id": "A1", "serial": "7", "price": "1.50"}
TRAP = 'instruments["A1"] has no member location'
source, link, broken = FOLDER / "lab.jot", FOLDER / "link.jot", FOLDER / "broken.jot"


def failing(*arguments: object) -> str:
    """Returns the stdout of a `contract` command that fails."""
    result = subprocess.run([JOTCHAIN, "contract", *map(str, arguments)], env=ENV, capture_output=True, text=True,
                            timeout=300, check=False)
    assert result.returncode == 1, result
    return result.stdout


messy = SOURCE.replace("    ", "\t ").replace(": ", " :").replace("\n", " \r\n").encode()
source.write_bytes(messy)
source.chmod(0o664)
link.symlink_to(source)
broken.write_text("action a( {")
assert "lab.jot is not formatted" in failing("fmt", source, "--check")
assert "broken.jot:1:11: error" in jotchain("contract", "fmt", source, broken, code=1)
assert source.read_bytes() == messy
jotchain("contract", "fmt", link)
assert source.read_bytes() == SOURCE.encode() and link.is_symlink() and stat.S_IMODE(source.stat().st_mode) == 0o664
assert jotchain("contract", "fmt", source, "--check") == ""

example = FOLDER / "workshop.jot"
example.write_text((TESTS.parent / "docs/REGISTERS.md").read_text().split("```jot\n")[1].split("```")[0])
assert "a loan costs the fee for each day" in jotchain("contract", "test", example, "--fuzz", 1000)

assert "action create_instrument(record: {" in jotchain("contract", "expand", source)
assert "locate                   no test applies it" in jotchain("contract", "gas", source)
coverage = jotchain("contract", "test", source, "--coverage")
assert "create_instrument: generated; the tests applied 1 call\n" in coverage, coverage
assert "lab.jot:6: unique" in coverage, coverage

# The test that --fuzz prints fails in the same way.
found = failing("test", source, "--fuzz", 500)
assert 'instruments["a"] has no member location (line 14)' in found, found
pasted = found[found.index('test "random'):found.index("\n}\n") + 3]
assert pasted.count(" by ") == 2, pasted
broken.write_text(SOURCE + pasted)
assert 'call failed: instruments["a"] has no member location (line 14)' in failing("test", broken)


def run(action: str, arguments: object, *options: str, code: int = 0) -> str:
    return jotchain("contract", "run", source, action, json.dumps(arguments), "--state", state, *options, code=code)


state = FOLDER / "state.json"
state.write_text(json.dumps({"instruments": {"A1": {**RECORD, "bought": "2020-01-01"}}}))
assert f"lab.jot:14: {TRAP}" in run("locate", {"id": "A1"}, code=1)
assert "serial is already used" in run("create_instrument", {"record": {**RECORD, "id": "A2"}}, code=1)
second = {"record": {**RECORD, "id": "A2", "serial": "8"}}
for time in "2027-03-01", "2027-03-01T23:59:59Z":
    assert json.loads(run("create_instrument", second, "--at", time, "--json"))["records"] == \
        {"instruments/A2": {**second["record"], "bought": "2027-03-01", "revision": 1}}
for time in "2027-02-30", "2027-03-01T24:00:00Z", "1969-12-31", "soon":
    assert "--at must be a date" in run("create_instrument", second, "--at", time, code=2)

[node] = create_network()
node.start("--alone")
mistyped = FOLDER / "mistyped.jot"
mistyped.write_text(SOURCE + 'labels "x-zone" { instruments: "Europe/Berln"; }')
assert 'unknown time zone "Europe/Berln"' in node.cli("contract", "register", mistyped, code=1)
node.cli("contract", "register", source)
function = node.get("/v1/functions/create_instrument")
assert (function["description"], function["examples"]) == ("A measuring instrument.", [{"record": RECORD}]), function
create = json.dumps({"action": "create_instrument", "record": RECORD})
planned = json.loads(node.cli("submit", create, "--dry-run", "--json"))
assert [change["collection"] for change in planned["changes"]] == ["instruments"], planned
node.cli("submit", create)
for options in [], ["--dry-run"]:
    said = node.cli("submit", '{"action":"locate","id":"A1"}', *options, code=1)
    assert f"{TRAP} (locate version 1, line 14)" in said, said
said = node.cli("submit", json.dumps({"action": "create_instrument", "record": {**RECORD, "id": "A2"}}), code=1)
assert "is already used by another record (create_instrument version 1, line 6)" in said, said
