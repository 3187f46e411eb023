"""`contract gas --check` reports calls whose cost has changed.  `contract test --coverage` reports lines that
no test executes."""
import re

from harness import FOLDER, jotchain

SOURCE = """action pay(n: int(0..9)) {
    require(n > 0, "nothing");
    if (n == 9) {
        emit("much", n);
    }
    emit("paid", n);
}
test "pays" {
    pay(1) by "alice";
    pay(0) by "alice" fails "nothing";
}
"""
source = FOLDER / "pay.jot"
snapshot = source.with_suffix(".gas")
source.write_text(SOURCE)


def check(code=0):
    return jotchain("contract", "gas", str(source), "--check", code=code)


assert "Create it with --write" in check(code=1)
jotchain("contract", "gas", str(source), "--write")
lines = snapshot.read_text().splitlines()
assert lines[0].startswith("#") and len(lines) == 3, lines
rows = [re.fullmatch(r' *(\d+) +(\d+)  ("pays" [12] pay)', line) for line in lines[1:]]
assert all(rows) and int(rows[0][1]) > int(rows[1][1]) > 0, lines
assert "The costs of all 2 calls match" in check()

# Each difference is shown with the old and the new cost.
gas, instructions = int(rows[0][1]), int(rows[0][2])
source.write_text(SOURCE.replace('emit("paid", n);', 'emit("paid", n);\n    emit("again", n);'))
output = check(code=1)
changed = re.search(r'"pays" 1 pay: gas (\d+) -> (\d+) \(\+(\d+)\), '
                    r'instructions (\d+) -> (\d+) \(\+(\d+)\)', output)
assert changed and (int(changed[1]), int(changed[4])) == (gas, instructions), output
assert int(changed[2]) - gas == int(changed[3]) > 0, output
assert "2 calls differ from" in output, output  # the other call loads more cells, too
jotchain("contract", "gas", str(source), "--write")
check()

# New and removed calls; a test that fails; a file that is not valid.
source.write_text(SOURCE + 'test "more" { pay(2) by "bob"; }')
jotchain("contract", "gas", str(source), "--write")
source.write_text(SOURCE)
output = check(code=1)
assert '"more" 1 pay: no longer called: gas' in output and "pays" not in output, output
assert "1 call differs from" in output, output
jotchain("contract", "gas", str(source), "--write")
source.write_text(SOURCE.replace('"pays"', '"sends"'))
output = check(code=1)
assert '"sends" 1 pay: new call: gas' in output, output
assert '"pays" 2 pay: no longer called: gas' in output, output
source.write_text(SOURCE.replace('fails "nothing"', 'fails "else"'))
assert 'The test "pays" fails' in check(code=1)
assert "fails" in jotchain("contract", "gas", str(source), "--write", code=1)
source.write_text(SOURCE)
snapshot.write_text("12 pay\n")
assert "pay.gas:1: this line is not" in check(code=1)

output = jotchain("contract", "test", str(source), "--coverage")
found = re.search(r"pay: the tests executed (\d+) of (\d+) instructions; they missed 1 line, and parts of 0",
                  output)
assert found and 0 < int(found[1]) < int(found[2]), output
assert re.search(r'pay\.jot:4: missed +emit\("much", n\);', output), output
source.write_text(SOURCE.replace("pay(1)", 'pay(9) by "bob";\n    pay(1)'))
output = jotchain("contract", "test", str(source), "--coverage")
assert re.search(r"pay: the tests executed (\d+) of \1 instructions$", output, re.M), output

# An action that no network would register is refused: exit code 1, not 3.
source.write_text(SOURCE.replace("(0..9)) {", "(0..9)) gas 2_000_000 {"))
output = jotchain("contract", "test", str(source), code=1)
assert "gas_max of the function are outside the limits of the network" in output, output
