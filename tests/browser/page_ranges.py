"""The page reads what spreadsheet programs put into the clipboard, and finds the records that file names mention."""
import json
import random
import subprocess
from typing import Any

from cases import run_tests
from harness import FOLDER, TESTS

WEB = TESTS.parent / "web"
SCRIPT = FOLDER / "ranges.cjs"
# LibreOffice 7.4 has written these.  The HTML lacks its style sheet and the attributes of its cells.
CALC_HEAD = '<meta name="generator" content="LibreOffice 7.4.7.2 (Linux)"/><table cellspacing="0" border="0">'
CALC_TEXT = 'a b\t"Quoted"\n"\t\n"\tl1 "q" l2\n'
CALC_HTML = CALC_HEAD + ("<tr><td>a<br>b</td><td>&quot;Quoted&quot;</td></tr><tr><td>&quot;</td><td><br></td></tr>"
                         "<tr><td>&quot;</td><td>l1 &quot;q&quot;<br>l2</td></tr>")

subprocess.run([WEB / "install"], check=True)
subprocess.run([WEB / "node_modules/.bin/esbuild", "--bundle", "--platform=node", f"--outfile={SCRIPT}",
                "--log-level=warning"], cwd=WEB, check=True, text=True, input="""
import * as ranges from "./src/table/range_text";
import {NameIndex} from "./src/table/file_matches";
const readRange = (...flavours) => ranges.readRange(...flavours).map((row) => row.map(({text}) => text));
const all = {...ranges, readRange, find: (texts, name) => new NameIndex(texts, (text) => [text]).find(name)};
const [name, calls] = JSON.parse(require("fs").readFileSync(0, "utf8"));
console.log(JSON.stringify(calls.map((values) => all[name](...values))));""")


def call(name: str, *calls: list[Any]) -> list[Any]:
    return json.loads(subprocess.run(["node", SCRIPT], input=json.dumps([name, calls]), capture_output=True, text=True,
                                     check=True).stdout)


def as_texts(rows: list[list[str]]) -> list[list[dict[str, str]]]:
    return [[{"kind": "text", "text": text} for text in row] for row in rows]


def test_quotes_count_only_where_excel_writes_them() -> None:
    cases = {
        "a\tb\r\n\tc\r\n": [["a", "b"], ["", "c"]],
        "\r\n": [[""]],
        "a\r\n\r\n": [["a"], [""]],
        '"two\nlines, ""quoted"""\t"a\tb"\r\n': [['two\nlines, "quoted"', "a\tb"]],
        '"Bob" Smith\t"Quoted"\t5" disk': [['"Bob" Smith', '"Quoted"', '5" disk']],
        'Hall\r\n"\r\n"\r\n': [["Hall"], ['"'], ['"']],
        '"never closed\tb\nc\td': [['"never closed', "b"], ["c", "d"]],
    }
    assert call("readRange", *([text] for text in cases)) == list(cases.values())


def test_line_breaks_of_libreoffice_come_from_its_html() -> None:
    assert call("readRange", [CALC_TEXT, CALC_HTML], ["a\nb", CALC_HEAD + "<tr><td>a<br>b</td></tr>"]) == [
        [["a\nb", '"Quoted"'], ['"', ""], ['"', 'l1 "q"\nl2']], [["a\nb"]]]


def test_copied_texts_are_read_back() -> None:
    dice = random.Random(1)

    def make_text() -> str:
        text = "".join(dice.choices('ab "\t\n,ü', k=dice.randrange(6)))
        return text if text.strip() else ""  # No stored text has only white space.
    ranges = [[[make_text() for _ in range(3)] for _ in range(dice.randint(1, 3))] for _ in range(500)]
    texts = call("writeRange", *([as_texts(rows)] for rows in ranges))
    assert call("readRange", *([text] for text in texts)) == ranges


def test_copied_texts_are_no_formulas_or_markup() -> None:
    cells = as_texts([["=1+1", "+SUM(A1)", "+49 (0)30 12", "<img src=x>"]])
    assert call("writeRange", [cells]) == ["'=1+1\t'+SUM(A1)\t'+49 (0)30 12\t<img src=x>\n"]
    html, = call("writeHtmlRange", [cells, "point"])
    assert all(part in html for part in (">'=1+1<", ">'+SUM(A1)<", ">+49 (0)30 12<", ">&#60;img src=x&#62;<"))


def test_file_names_mention_whole_values() -> None:
    texts = ["P-7", "P-71", "Berg", "Anna Berg", "Jörg Müller", "12", "scan.pdf"]
    cases = {"p7.pdf": ["P-7"], "Proof_P-071 final.PDF": ["P-71"], "anna_berg.pdf": ["Anna Berg"],
             "Joerg Mueller.pdf": ["Jörg Müller"], "Jo\u0308rg Mu\u0308ller.pdf": ["Jörg Müller"],
             "0012.png": ["12"],
             "scan.pdf": ["scan.pdf"], "Berg 12.pdf": ["Berg", "12"], "Bergmann 120.pdf": [], ".": []}
    assert call("find", *([texts, name] for name in cases)) == list(cases.values())


run_tests()
