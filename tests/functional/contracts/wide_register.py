"""The commands make one contract of 12 linked sheets with 25 private columns, and name the limits that they meet."""
import shlex
import subprocess

from browser.office import IVO, create_office
from harness import ENV, FOLDER, JOTCHAIN, Node, jotchain
from workbook_files import make_wide_sheets, write_xlsx


def propose(name: str, sheets: dict[str, list[str]], *options: str, code: int = 0) -> str:
    file = write_xlsx(FOLDER / f"{name}.xlsx", sheets)
    result = subprocess.run([JOTCHAIN, "contract", "new", "--from", file, "--yes", *options],
                            cwd=FOLDER, env=ENV, capture_output=True, text=True, check=False)
    assert result.returncode == code, result
    return result.stdout + result.stderr


regions = {"Regions": ["ID;Area", *(f"R{row};Area {row}" for row in range(65))]}
assert "1 to 64 different values" in propose("areas", regions, "--public", "Area", "--type", "Area=choice", code=2)
assert "at most 10000 characters" in propose("long", {"Tools": ["ID;Use", "A;b", "B;" + "x" * 10_001]})

# In protocol version 3, a wallet has room for the roles of 12 tables.
old = Node("old").create_network("Old", template="none", protocol=3).start("--alone")
crowded = FOLDER / "crowded.jot"
crowded.write_text("contract crowded version 1;\n" + "".join(
    f"collection t{table}s {{ key id: int; note?: private int; create by clerk; }}\n" for table in range(13)))
assert "would have 17 roles; the limit is 16" in old.cli("contract", "register", crowded, code=1)
assert not old.get("/v1/contracts")["contracts"]
old.cli("contract", "register", crowded, "--other-readers")
old.kill()

linked = make_wide_sheets(12, 25)
for site in "Site 4", "Site 3", "Site 2":
    linked[site] = [f"{row};{cell}" for row, cell in zip(linked[site], ("Next", "S1a", "S1b"), strict=True)]
printed = propose("survey", linked, "--reasons", "--sign", "Checked")
commands = [shlex.split(line)[1:] for line in printed.splitlines() if line.startswith("  jotchain ")]
register, roles, _, *imports = commands
register[-1] = str(FOLDER / register[-1])

node = create_office("Survey", *IVO.registration("clerk"), template="none").start("--alone", "--api-rate", 0)
node.cli(*(node.status()["wallet"] if word == "WALLET" else word for word in roles), "--new-role")
node.cli("roles", IVO.name, "--give", "admin")
node.cli(*register)
change, = node.get("/v1/attention")["changes"]
jotchain("approve", change["id"], "--home", IVO.home, "--node", node.api)
contract, = node.get("/v1/contracts")["contracts"]
assert contract["name"] == "survey" and len(imports) == 12

for command in imports:
    if command[-1] in ("Site 1", "Site 2"):
        node.cli(*command, "--yes")
assert "secret of 1b" in node.cli("export", "site_1") and node.records("site_2")["S2b"]["next"] == "S1b"
