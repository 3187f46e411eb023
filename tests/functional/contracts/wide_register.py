"""The commands make one register of 12 sheets with 25 private columns, which needs several contracts in
protocol version 3."""
import json
import shlex
import subprocess

from browser.office import IVO, create_office
from harness import ENV, FOLDER, JOTCHAIN, jotchain
from workbook_files import make_wide_sheets, write_xlsx


def propose(name: str, sheets: dict[str, list[str]], *options: str, code: int = 0) -> str:
    file = write_xlsx(FOLDER / f"{name}.xlsx", sheets)
    result = subprocess.run([JOTCHAIN, "contract", "new", "--from", file, "--protocol-version", "3", "--yes", *options],
                            cwd=FOLDER, env=ENV, capture_output=True, text=True, check=False)
    assert result.returncode == code, result
    return result.stdout + result.stderr


def count_contracts() -> int:
    return len(node.get("/v1/contracts")["contracts"])


def approve(*changes: str) -> None:
    jotchain("approve", *changes, "--home", IVO.home, "--node", node.api)


linked = make_wide_sheets(4, 24)
for site in "Site 4", "Site 3", "Site 2":
    linked[site] = [f"{row};{cell}" for row, cell in zip(linked[site], ("Next", "S1a", "S1b"), strict=True)]
assert "References link the sheets Site 1, Site 4, Site 3, Site 2" in propose("linked", linked, code=1)
assert not list(FOLDER.glob("*.jot"))
regions = {"Regions": ["ID;Area", *(f"R{row};Area {row}" for row in range(65))]}
assert "1 to 64 different values" in propose("areas", regions, "--public", "Area", "--type", "Area=choice", code=2)
assert "at most 10000 characters" in propose("long", {"Tools": ["ID;Use", "A;b", "B;" + "x" * 10_001]})

node = create_office("Survey", *IVO.registration("clerk"), template="none", protocol=3)
node.start("--alone", "--api-rate", 0)
before = count_contracts()
assert "takes 14 of the 16 roles" in propose("crowded", make_wide_sheets(13, 1))
assert "would have 17 roles; the limit is 16" in node.cli("contract", "register", FOLDER / "crowded.jot", code=1)

printed = propose("survey", make_wide_sheets(12, 25), "--history", "--reasons", "--sign", "Checked")
commands = [shlex.split(line)[1:] for line in printed.splitlines() if line.startswith("  jotchain ")]
register, roles, _, *imports = commands
register[-1] = str(FOLDER / register[-1])
second = FOLDER / "survey_part_2.jot"
moved = second.rename(FOLDER / "moved")
assert "also needs version 1 of the contract survey_part_2" in node.cli(*register, code=2)
moved.rename(second)
assert count_contracts() == before

node.cli(*(node.status()["wallet"] if word == "WALLET" else word for word in roles), "--new-role")
node.cli("roles", IVO.name, "--give", "admin")
first, *waiting, last = json.loads(node.cli(*register, "--json").splitlines()[0])["ids"]
# An interruption can leave contracts that are registered, proposed and missing.
approve(first)
node.cli("withdraw", last)
again = node.cli(*register).split("jotchain approve ")[1].splitlines()[0].split()
assert again[:-1] == waiting and again[-1] != last, again
approve(*again)
assert count_contracts() == before + 6 and len(imports) == 12

for command in imports[0], imports[-1]:
    node.cli(*command, "--yes")
assert "secret of 1b" in node.cli("export", "site_1")
