// SPDX-License-Identifier: Apache-2.0
import assert from "node:assert/strict";
import {test} from "node:test";
import {readRange, writeHtmlRange, writeRange} from "../src/table/paste/range_text";

// LibreOffice 7.4 has written these.  The HTML lacks its style sheet and the attributes of its cells.
const CALC_HEAD =
  '<meta name="generator" content="LibreOffice 7.4.7.2 (Linux)"/><table cellspacing="0" border="0">';
const CALC_TEXT = 'a b\t"Quoted"\n"\t\n"\tl1 "q" l2\n';
const CALC_HTML =
  `${CALC_HEAD}<tr><td>a<br>b</td><td>&quot;Quoted&quot;</td></tr>` +
  "<tr><td>&quot;</td><td><br></td></tr><tr><td>&quot;</td><td>l1 &quot;q&quot;<br>l2</td></tr>";

const readTexts = (...flavours) => readRange(...flavours).map((row) => row.map(({text}) => text));
const toCells = (rows) => rows.map((row) => row.map((text) => ({kind: "text", text})));

test("quotes count only where Excel writes them", () => {
  const cases = {
    "a\tb\r\n\tc\r\n": [
      ["a", "b"],
      ["", "c"],
    ],
    "\r\n": [[""]],
    "a\r\n\r\n": [["a"], [""]],
    '"two\nlines, ""quoted"""\t"a\tb"\r\n': [['two\nlines, "quoted"', "a\tb"]],
    '"Bob" Smith\t"Quoted"\t5" disk': [['"Bob" Smith', '"Quoted"', '5" disk']],
    'Hall\r\n"\r\n"\r\n': [["Hall"], ['"'], ['"']],
    '"never closed\tb\nc\td': [
      ['"never closed', "b"],
      ["c", "d"],
    ],
  };
  for (const [text, rows] of Object.entries(cases)) assert.deepEqual(readTexts(text), rows);
});

test("the line breaks of LibreOffice come from its HTML", () => {
  assert.deepEqual(readTexts(CALC_TEXT, CALC_HTML), [
    ["a\nb", '"Quoted"'],
    ['"', ""],
    ['"', 'l1 "q"\nl2'],
  ]);
  assert.deepEqual(readTexts("a\nb", `${CALC_HEAD}<tr><td>a<br>b</td></tr>`), [["a\nb"]]);
});

test("copied texts are read back", () => {
  const letters = 'ab "\t\n,ü';
  let seed = 1;
  function draw(limit) {
    seed = (seed * 48_271) % (2 ** 31 - 1);
    return seed % limit;
  }
  function drawText() {
    const text = Array.from({length: draw(6)}, () => letters[draw(letters.length)]).join("");
    return text.trim() ? text : ""; // No stored text has only white space.
  }
  for (let round = 0; round < 500; round++) {
    const rows = Array.from({length: 1 + draw(3)}, () => Array.from({length: 3}, drawText));
    assert.deepEqual(readTexts(writeRange(toCells(rows))), rows);
  }
});

test("copied texts are no formulas or markup", () => {
  const cells = toCells([["=1+1", "+SUM(A1)", "+49 (0)30 12", "<img src=x>"]]);
  assert.equal(writeRange(cells), "'=1+1\t'+SUM(A1)\t'+49 (0)30 12\t<img src=x>\n");
  const html = writeHtmlRange(cells, "point");
  for (const part of [">'=1+1<", ">'+SUM(A1)<", ">+49 (0)30 12<", ">&#60;img src=x&#62;<"])
    assert.ok(html.includes(part), part);
});
