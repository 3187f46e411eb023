"""`contract new --from` proposes a register, and the commands that it prints import the rows.  A node proposes the
same source, and compiles only for members, within its limits."""
import pathlib
import shlex
import subprocess

from harness import ENV, FOLDER, JOTCHAIN, create_network, jotchain
from previews import request_design
from workbook_files import write_xlsx

WORKBOOK = write_xlsx(FOLDER / "maker's space.xlsx", {
    "Loans": ["Loans of March", "Loan no.;Tool;Due;Owner;;Owner", "L1;T1;03/04/2027;Zoë;x;Voss",
              "L2;T2;05/06/2027;Tom;;"],
    "Tools": ["Id;Maker;Fee", "T1;Kern;1,50", "T2;Sauter;0,25"],
    "Read me": ["Note", "Ask first", "Ask first"]})
SHEETS = ("--sheet", "Loans", "--sheet", "Tools")
SOURCE = FOLDER / "makers_space.jot"


def propose(*options: str, answer: str = "", code: int = 0, file: pathlib.Path = WORKBOOK) -> str:
    result = subprocess.run([JOTCHAIN, "contract", "new", "--from", file, *options], cwd=FOLDER, env=ENV,
                            input=answer, capture_output=True, text=True, check=False)
    assert result.returncode == code, result
    return result.stdout + result.stderr


assert "--date-order dmy: 03/04/2027 = 2027-04-03" in propose("--yes", code=2)
ANSWERS = ("--date-order", "dmy", *SHEETS)
for given, message in [((*ANSWERS, "--history", "--no-history"), "Pass only one."),
                       ((*ANSWERS, "--no-history", "--erase-role", "officer"), "needs a history"),
                       ((*ANSWERS, "--type", "fee=decimal(1)"), "fee needs 2 to 9 decimals."),
                       ((*ANSWERS, "--sheet", "Other"), "has no sheet Other"),
                       ((*ANSWERS, "--public", "colour"), "has no column colour"),
                       ((*ANSWERS, "--public", "Owner"), "Several columns are called Owner"),
                       ((*ANSWERS, "--type", "maker=int"), "can be one of: string, text."),
                       ((*ANSWERS, "--key", "id", "--private", "id"), "id cannot be private"),
                       ((*ANSWERS, "--writer", "tools"), "needs COLLECTION=ROLE"),
                       ((*ANSWERS, "--locks"), "need --sign MEANING"),
                       (ANSWERS, "In a script, pass --yes.")]:
    assert message in propose(*given, code=2), given
assert "The sheet Read me is left out. No columns tell" in propose(*ANSWERS[:2], answer="n\n", code=1)
assert " fee: private" in propose(*ANSWERS, "--required", "fee", answer="n\n", code=1)
assert "PUBLIC  tool?: ref tools;" in propose(*ANSWERS, answer="n\n", code=1) and not SOURCE.exists()
printed = propose(*ANSWERS, "--public", "tools.maker", answer="y\n")
assert "stay until a wallet with the role admin erases them" in printed
assert SOURCE.read_text().count("keep history {") == 2
assert "already exists" in propose(*ANSWERS, "--yes", code=1)

CSV = FOLDER / "rooms.csv"
CSV.write_text("Name,ID,Rent,Built\nHall,1,45,1990\nShed,,7.5,old\nLoft,3,9,2001\n")
shown = propose("house", "--type", "rent=decimal(3)", "--history-years", "6", "--sign", "Seen", "--locks", "--yes",
                file=CSV)
house = (FOLDER / "house.jot").read_text()
assert "keep history 6 years {" in house and 'sign seen "Seen" by reviewer, locks;' in house, house
for expected in ("the collection rooms.", "rent?: private decimal(3);", "the cell in row 3 does not fit the type int.",
                 "The column id is not the key, because row 3 has no valid value."):
    assert expected in shown, shown
CSV.write_text("Guest,Came\nAnn,2027-03-01 13:45\nAnn,2027-03-01 13:45\n")
shown = propose("visits", "--yes", file=CSV)
assert "PUBLIC  key no: number" in shown and "came?: private time;" in shown, shown
DESK = write_xlsx(FOLDER / "desk.xlsx", {"Rooms": ["Id;Floor", "R1;2"], "Calls": ["Who;Why", "Ann;Key", "Ann;Key"]})
shown = propose("--public", "Why", "--writer", "calls=porter", "--yes", file=DESK)
assert "--give clerk,porter," in shown and "delete by porter;" in (FOLDER / "desk.jot").read_text(), shown
assert "the collection calls." in shown, shown
CSV.write_text("ID,Name\n1,Hall,x\n2,Shed,x\n")
assert "Every row of rooms is faulty, so nothing was written. Row 2: " in propose("--yes", file=CSV, code=2)
CSV.write_text("".join(",".join(f"{row}{column}" for column in range(66)) + "\n" for row in ("Part ", "b")))
assert "64 can be private" in propose("--yes", file=CSV, code=1)
CSV.write_text("Name,Fee\nAnn,1\nBo,2\n")
OLD = ("--home", str(FOLDER / "old"))
jotchain("wallet", "new", "--name", "Olga", *OLD)
jotchain("network", "create", "--name", "old", "--single-admin", "--template", "none", "--earlier",
         "--protocol-version", 2, *OLD)
assert "network params --protocol-version 3" in propose(*OLD, "--yes", file=CSV, code=1)

node = create_network("tools", 1, template="none")[0].start("--alone", "--log-level", "trace")


def follow(output: str) -> list[list[str]]:
    """Runs the commands that a proposal has printed, and returns those that import."""
    register, roles, *imports = [shlex.split(one)[1:] for one in output.splitlines() if one.startswith("  jotchain ")]
    node.cli(*register[:-1], FOLDER / register[-1])
    node.cli(*("founder" if word == "WALLET" else word for word in roles))
    for command in imports:
        node.cli(*command, "--yes")
    return imports


assert ["--map" in command for command in follow(printed)] == [False, True]
assert node.get("/v1/state/tools/T1")["maker"] == "Kern" and node.get("/v1/state/loans/L2")["tool"] == "T2"

CASES = write_xlsx(FOLDER / "cases.xlsx", {"Cases": ["Id;State;Officer", "C1;open;Berg"]},
                   {"Cases!B2:B9": "open,closed", "Cases!C2:C9": "Lee,Berg"})
shown = propose("scripted", answer="y\n", file=CASES)
assert "pass --drop-downs" in shown and "closed" not in (FOLDER / "scripted.jot").read_text(), shown
shown = propose("--drop-downs", answer="y\n", file=CASES)
assert "cases.state: open, closed" in shown and "Berg" not in (FOLDER / "cases.jot").read_text(), shown
follow(shown)
assert node.get("/v1/state/cases/C1")["officer"] == "2"

CSV.write_text("Case,Officer,Fee\nC1,Lee,14.2857142857143\nC1,Berg,#N/A\n")
assert "No contract other" in propose("--add-to", "other", "--home", str(node.home), file=CSV, code=2)
shown = propose("--add-to", "cases", "--home", str(node.home), "--public", "fee", "--yes", file=CSV)
assert "Created cases_v2.jot" in shown and "In row 3, fee has an error value." in shown, shown
follow(shown)
rooms = [node.get(f"/v1/state/rooms/{number}") for number in (1, 2)]
assert [(room["officer"], room.get("fee")) for room in rooms] == [("1", "14.29"), ("2", None)], rooms

key = node.api_key()
added = request_design(node, key, {"add_to": "cases"}, b"Who,Hours\nLee,1\n")["proposal"]
assert added["sheets"][0]["columns"][0]["type"] == "ref:officer_list", added
choices = {"title": WORKBOOK.stem, "sheets": [
    {"name": "Loans", "date_order": "dmy"}, {"name": "Read me", "left_out": True},
    {"name": "Tools", "columns": [{"index": 1, "public": True}]}]}
source = request_design(node, key, choices, WORKBOOK.read_bytes())["proposal"]["source"]
assert source == SOURCE.read_text()
assert request_design(node, key, {}, b"Id,Name\n1," + b"Hidden Name" * 20_000)["proposal"]["source"]
assert request_design(node, key, {}, b"PK\3\4")["refusal"]["code"] == "unreadable"
assert request_design(node, key, {"colour": 1}, b"Id\n1\n")["status"] == 400
assert [request_design(node, "", {"source": source}, file)["status"] for file in (None, b"Id\n1\n")] == [401, 401]
assert request_design(node, key, {"source": " " * ((1 << 20) + 1)})["status"] == 413

rename = {"verb": "rename", "collection": "tools", "member": "maker", "label": "Brand"}
draft = request_design(node, key, {"source": source, "edits": [rename]})["compiled"]["draft"]
assert not draft["obstacles"] and any("brand" in sentence for sentence in draft["sentences"]), draft["sentences"]
answer = request_design(node, key, {"source": source, "edits": [rename | {"member": "x"}]})
assert answer["refusal"]["code"] == "no_member"
for cells, status in ({"schema": {"type": "saw"}, "cells": []}, 400), ({"schema": {}, "cells": ["x" * (5 << 20)]}, 413):
    assert request_design(node, key, {"member": "m"} | cells)["status"] == status
breaking = source.replace("version 1", "version 2").replace("    maker?:", "    room: int;\n    maker?:")
assert "room" in " ".join(request_design(node, key, {"source": breaking})["compiled"]["draft"]["obstacles"])
[error] = request_design(node, key, {"source": source.replace("private date", "private dat")})["compiled"]["errors"]
assert "due?: private dat;" in error["text"], error
audited = request_design(node, key, {"history_years": 6, "reasons": True, "sign": {"meaning": "Checked"}},
                         b"Id,Name\n1,A\n")["proposal"]["source"]
assert "is new, and means" in str(request_design(node, key, {"source": audited})["compiled"]["draft"]["sentences"])
assert "Hidden Name" not in (FOLDER / f"{node.name}.log").read_text()
