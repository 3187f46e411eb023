"""Seeded formulas of the designer, stored and derived, give the results that LibreOffice computes."""
import csv
import datetime
import pathlib
import random
import re
import shutil
import subprocess
from decimal import Decimal

import pytest

from harness import Node, wait_for
from previews import request_design

SOURCE = """contract sums version 1;
collection rows {
    key id: int; a: int; b: decimal(2); c?: int; d?: decimal(3); e: date; f: date;
    create by admin;
}
"""
EDITS_MAX = 8
FORMULAS = 64
ROWS = 25
# `#` is a number, `@` a date, and `?` a condition.  A contract can store the first four numbers.
NUMBERS = ["(#+#)", "#-#", "#*#", "ROUND(#,1)", "#/#", "#/7", "-(#)", "SUM(#,#,#)", "MIN([c],[d],#+0)", "MAX([c],[d])",
           "IF(?,#,#)", "IFERROR(#/#,#)", "ABS(#)", "INT(#)", "MOD([a],[c])", "ROUNDUP(#,1)", "ROUNDDOWN(#,-1)",
           "(@-(@))", "YEAR(@)", "MONTH(@)", "DAY(@)", 'DATEDIF([e],[f],"Y")', 'DATEDIF([e],[f],"M")']
DATES = ["[e]", "[f]+[c]", "EDATE([e],[a])", "DATE(YEAR([f]),[a],[c])", "MAX([e]+400,[f])"]
CONDITIONS = ["#<#", "#>=#", '[c]=""', "[c]=0", "ISBLANK([d])", "AND(#>#,@<@)", "OR([a]<>[c],NOT(#<=#))"]


def draw_formula(draw: random.Random, kind: str, depth: int, is_simple: bool) -> str:
    leaves = ["[a]", "[b]", "3", "19%"] + ([] if is_simple else ["[c]", "[d]"])
    numbers = NUMBERS[:4] if is_simple else NUMBERS
    pattern = draw.choice({"#": numbers if depth > 0 else leaves, "@": DATES, "?": CONDITIONS}[kind])
    return re.sub("[#@?]", lambda part: draw_formula(draw, part[0], depth - 1, is_simple), pattern)


def draw_row(draw: random.Random) -> dict[str, object]:
    day = datetime.date(2024, draw.randint(1, 4), 1) - datetime.timedelta(draw.randint(0, 3))
    row = {"a": draw.randint(-9, 30), "b": str(Decimal(draw.randint(-999, 9999)).scaleb(-2)),
           "c": draw.choice([None, draw.randint(-4, 8)]),
           "d": draw.choice([None, str(Decimal(draw.randint(-999, 9999)).scaleb(-3))]),
           "e": str(day), "f": str(day + datetime.timedelta(draw.choice([29, 30, 365, 366, 1000])))}
    return {name: value for name, value in row.items() if value is not None}


def add_formulas(node: Node, formulas: list[str]) -> str:
    source = SOURCE
    edits = [{"verb": "compute", "collection": "rows", "label": f"x{i}", "formula": formula}
             for i, formula in enumerate(formulas)]
    for first in range(0, len(edits), EDITS_MAX):
        answer = request_design(node, node.api_key(), {"source": source, "edits": edits[first:first + EDITS_MAX]})
        assert "draft" in answer.get("compiled", {}), answer
        source = answer["compiled"]["source"]
    return source


def calculate(lines: list[list[object]]) -> list[list[str]]:
    with pathlib.Path("sheet.csv").open("w", newline="") as file:
        csv.writer(file).writerows(lines)
    subprocess.run(["soffice", f"-env:UserInstallation={pathlib.Path('profile').resolve().as_uri()}", "--headless",
                    "--infilter=CSV:44,34,76,1,,1033,false,true,false,false,false,0,true", "--convert-to", "csv",
                    "--outdir", "calculated", "sheet.csv"], check=True, capture_output=True)
    return list(csv.reader(pathlib.Path("calculated/sheet.csv").read_text().splitlines()))


def write_cell(formula: str, row: int, result: object) -> str:
    """The cell shows as many decimals as the register does."""
    decimals = len(str(result).partition(".")[2])
    cells = re.sub(r"\[(\w)\]", lambda name: f"{name[1].upper()}{row}", formula)
    return f'=FIXED(ROUND({cells},{decimals}),{decimals},1)'


@pytest.mark.skipif(not shutil.which("soffice"), reason="LibreOffice is not installed")
@pytest.mark.parametrize("seed", range(3))
def test_random_formulas_agree(node: Node, seed: int) -> None:
    draw = random.Random(seed)
    formulas = [draw_formula(draw, "#", 2, i % 4 == 0) for i in range(FORMULAS)]
    rows = [draw_row(draw) for _ in range(ROWS)]
    source = add_formulas(node, formulas)
    assert 40 <= source.count("derived ") <= FORMULAS - 8
    pathlib.Path("sums.jot").write_text(source)
    node.cli("contract", "register", "sums.jot")
    with pathlib.Path("rows.csv").open("w", newline="") as file:
        writer = csv.DictWriter(file, ["id", *"abcdef"])
        writer.writeheader()
        writer.writerows({"id": i} | row for i, row in enumerate(rows))
    node.cli("import", "rows.csv", "--action", "create_row", "--yes")
    wait_for("the rows", lambda: len(node.records("rows")) == ROWS)
    page = node.get("/v1/records/rows?limit=100")
    records = {int(one["key"]): one["value"] | one["derived"] for one in page["records"]}

    lines = calculate([[*(row.get(name) for name in "abcdef"),
                        *(write_cell(formula, i + 1, records[i][f"x{k}"]) for k, formula in enumerate(formulas))]
                       for i, row in enumerate(rows)])
    differences = []
    for i, (row, line) in enumerate(zip(rows, lines, strict=True)):
        for k, (formula, cell) in enumerate(zip(formulas, line[6:], strict=True)):
            result = records[i][f"x{k}"]
            if cell != ("#DIV/0!" if result == {"missing": "division_by_zero"} else str(result)):
                differences.append((formula, row, result, cell))
    assert not differences, differences[:10]
