# SPDX-License-Identifier: Apache-2.0
"""`contract new --from` asks about odd rows, sheets and keys, and its commands import exactly its records."""
import os
import pathlib
import pty
import shlex
import subprocess

from harness import ENV, JOTCHAIN, Node, jotchain
from workbook_files import write_xlsx

DUES = """Member,Team,Paid,,Holiday,Closed on
All teams,,175,,New Year,2027-01-01
Lena,Rowing,125,,May Day,2027-05-01
Omar,Rowing,20,,,
Lena,Sailing,30,,,
"""
CASH = "2026-05-02,Advance to Quandt,-1850\n2026-05-04,Dues,420\n2026-05-09,Drinks,-88\n"


def propose(name, text, *options, code=0):
    pathlib.Path(f"{name}.csv").write_text(text)
    return jotchain("contract", "new", "--from", f"{name}.csv", "--yes", *options, code=code)


def follow(node, printed):
    """Runs the printed commands, and returns those that import."""
    commands = [shlex.split(line)[1:] for line in printed.splitlines() if line.startswith("  jotchain ")]
    for command in commands:
        node.cli(*("founder" if word == "WALLET" else word for word in command),
                 *(["--yes"] if command[0] == "import" else []))
    return [command for command in commands if command[0] == "import"]


def answer_at_terminal(file, answers):
    keyboard, device = pty.openpty()
    os.write(keyboard, answers)
    result = subprocess.run([JOTCHAIN, "contract", "new", "--from", file], env=ENV, stdin=device,
                            capture_output=True, text=True, timeout=120, check=True)
    os.close(keyboard)
    os.close(device)
    return result


def test_the_printed_commands_import_only_the_records():
    node = Node("club").create_network(key="founder").start("--alone")
    printed = propose("dues", DUES)
    assert "Row 2: All teams | 175" in printed
    assert "--keep-rows 2" in printed
    dues, holidays = follow(node, printed)
    exported = node.cli("export", "dues")
    assert len(exported.splitlines()) == 4
    assert "All teams" not in exported
    assert "May Day" not in exported
    assert "2 unchanged" in node.cli(*holidays, "--yes")
    pathlib.Path("dues.csv").write_text(DUES + "Ida,Chess,5,,,\n")
    assert "1 new" in node.cli(*dues[:-1], "2-5", "--add-unnumbered", "--dry-run")
    moved = node.cli(*dues[:-1], "3", "--add-unnumbered", "--dry-run")
    assert "These rows look like records, but --omit-rows leaves them out: 3." in moved
    assert "The row has fewer or other cells than the rest." in moved
    assert "--omit-rows" not in propose("fees", "Id,Fee\nF1,4\nF2,5\nTotal,9\n")

    assert "--header-row none" in propose("cash", CASH, code=2)
    follow(node, propose("cash", CASH, "--header-row", "none"))
    assert "uandt" not in pathlib.Path("cash.jot").read_text()
    assert "Advance to Quandt" in node.cli("export", "cash")


def test_a_wrong_option_is_named():
    for option, value, message in [("--keep-rows", "two", "such as 2,8-10"), ("--omit-rows", "9", "Row 9 is not among"),
                                   ("--range", "Other=A1:B2", "no sheet Other"), ("--range", "1:2", "such as A1:D40"),
                                   ("--header-row", "0", "the number of a row, or none")]:
        assert message in propose("dues", DUES, option, value, code=2)


def test_each_choice_of_the_picture_has_an_option():
    lists = ("Singer,May,June\nAnsa Rell,y,n\nBero Tamm,n,y\nCila Voss,y,y\n\n"
             "Fees,,\nAnsa Rell,n,n\nBero Tamm,y,y\nDu,,\n")
    node = Node("club").create_network(key="founder").start("--alone")
    printed = propose("choir", "Rehearsals,,\n" + lists, "--new-table", "7")
    for line in "first     row 3: Ansa Rell | y | n", "left out  row 7: Fees", "doubtful  row 10: Du":
        assert line in printed
    follow(node, printed)
    assert node.cli("export", "fees", "--columns", "singer").split("\n")[1:] == ["Ansa Rell", "Bero Tamm", "Du"]
    follow(node, propose("lists", lists, "--headings", "6", "--omit-rows", "9"))
    assert node.cli("export", "lists", "--columns", "singer,heading").endswith("Bero Tamm,Fees")
    assert "Row 5 is empty" in propose("other", lists, "--headings", "5", code=2)
    assert "Both --omit-rows and --headings" in propose("other", lists, "--headings", "6", "--omit-rows", "6", code=2)


def test_a_user_at_a_terminal_decides():
    pathlib.Path("cash.csv").write_text(CASH + "Checked by Ute,,\n")
    result = answer_at_terminal("cash.csv", b"n\ny\ny\n")
    assert "Does it name the columns?" in result.stderr
    assert "Row 4: Checked by Ute" in result.stderr
    assert "4 rows of A1:C4" in result.stdout


def write_choir():
    singers = ["Nr", "Singer", "Dues"]
    write_xlsx("choir.xlsx", {
        "Altos": [singers, [1, "Uma Kest", 20], [2, "Vic Tarn", 25]],
        "Tenors": [singers, [1, "Ben Aro", 25], [1, "Cal Dune", 30]],
        "Carers": [["CPR no", "Name"], ["010100-0011", "Eli Fay"], ["150300-0027", "Fen Gore"]],
        "Demands": [["Krav", "Carer", "Fee"], ["RB-2041", "Nobody", 5], ["RB-2042", "150300-0027", 7],
                    ["RB-2043", "010100-0011", 9]]})


def test_a_script_joins_sheets_and_continues_a_series():
    write_choir()
    command = ("contract", "new", "--from", "choir.xlsx", "--yes")
    assert "no sheet Carers whose columns another one has" in jotchain(*command, "--join", "Carers", code=2)
    printed = jotchain(*command, "--join", "Tenors", "--key", "auto")
    assert "does not fit the type ref:carers." in printed
    assert "pass --key carers.cpr_no." in printed
    node = Node("choir").create_network(key="founder").start("--alone")
    follow(node, printed)
    assert node.cli("export", "choir", "--columns", "sheet,singer").splitlines()[2:4] == [
        "Altos,Vic Tarn", "Tenors,Ben Aro"]
    node.cli("submit", "create_demand", "fee=3", "--final")
    assert node.cli("export", "demands", "--columns", "krav,fee").endswith("RB-2044,3")


def test_a_user_at_a_terminal_decides_on_siblings_and_keys():
    write_choir()
    printed = answer_at_terminal("choir.xlsx", b"y\ny\ny\n")
    assert "Join them into one table" in printed.stderr
    assert "They may identify people." in printed.stderr
    source = pathlib.Path("choir.jot").read_text()
    for line in ("sheet?: private", "key cpr_no: string", 'key krav: number "RB-{0}"'):
        assert line in source
