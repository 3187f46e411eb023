// SPDX-License-Identifier: Apache-2.0
import assert from "node:assert/strict";
import {test} from "node:test";
import {writeNumbers} from "../src/table/paste/pasted_numbers";
import {fillSelection, matchRow} from "../src/table/paste/pasted_rows";
import {
  findDecimalMark,
  readRange,
  writeHtmlRange,
  writeRange,
} from "../src/table/paste/range_text";

const COLUMNS = [
  {name: "id", kind: "string"},
  {name: "year", kind: "int"},
  {name: "note", kind: "string"},
];
const ANA = {key: "A", value: {id: "A", year: 2024, note: "paid"}};
const BO = {key: "B", value: {id: "B", year: 2025, note: '=1+1\n"due"'}};
const spell = ({name}, record) => String(record?.[name] ?? "");

/** Pastes one row into the first column of the record `below`. */
function paste(text, below, key = ["id"]) {
  const cells = readRange(text)[0].map((cell, column) => [COLUMNS[column], cell.text]);
  const known = new Map([ANA, BO].map((row) => [row.key, row]));
  const row = matchRow(cells, below, {key, columns: COLUMNS, known, spell});
  return {...row, texts: Object.fromEntries(row.texts)};
}

const fill = (text, rowCount, columnCount) =>
  fillSelection(readRange(text), {rowCount, columnCount}).map((row) =>
    row.map((cell) => cell.text).join(""),
  );

test("one cell fills the selection", () => {
  assert.deepEqual(fill("a", 2, 3), ["aaa", "aaa"]);
});

test("a block is repeated only if it fits in both directions", () => {
  const block = "a\tb\r\nc\td\r\n";
  assert.deepEqual(fill(block, 4, 4), ["abab", "cdcd", "abab", "cdcd"]);
  assert.deepEqual(fill(block, 4, 3), ["ab", "cd"]);
  assert.deepEqual(fill(block, 3, 4), ["ab", "cd"]);
  assert.deepEqual(fill(block, 1, 1), ["ab", "cd"]);
});

test("the new row takes all pasted rows", () => {
  assert.deepEqual(fill("a\nb", 0, 1), ["a", "b"]);
});

test("only the cells that differ change the record below", () => {
  assert.deepEqual(paste("A\t2024\tdue", ANA), {record: ANA, texts: {note: "due"}});
});

test("an empty cell clears a value, but not the key", () => {
  assert.deepEqual(paste(" \t2024\t", ANA), {record: ANA, texts: {note: ""}});
});

test("a copied row pastes back without changes, also with a formula, quotes and two lines", () => {
  const cells = COLUMNS.map((column) => ({kind: "text", text: spell(column, BO.value)}));
  assert.deepEqual(paste(writeRange([cells]), BO), {record: BO, texts: {}});
});

test("a row with another key is compared with the record of that key", () => {
  assert.deepEqual(paste("B\t2025\tpaid", ANA), {
    record: BO,
    ownKey: "B",
    texts: {id: "B", note: "paid"},
  });
});

test("an unknown key means a new record, also on top of another one", () => {
  const added = {record: undefined, ownKey: "C", texts: {id: "C", year: "2024"}};
  assert.deepEqual(paste("C\t2024\t", undefined), added);
  assert.deepEqual(paste("C\t2024\t", ANA), added);
});

test("a key gets its stored spelling", () => {
  assert.equal(paste(" Zoe\u0308 ", ANA).ownKey, "Zoë");
});

test("the record below completes a key of several columns", () => {
  assert.equal(paste("C", ANA, ["id", "year"]).ownKey, '["C",2024]');
});

test("only a range that the grid has copied names its decimal mark", () => {
  const cell = {kind: "number", text: "1,500", value: "1.500"};
  assert.equal(findDecimalMark(writeHtmlRange([[cell]], "comma")), "comma");
  assert.equal(findDecimalMark("<table><tr><td>1,500</td></tr></table>"), undefined);
});

const writeTable = (...rows) => `<table>${rows.map((row) => `<tr>${row}</tr>`).join("")}</table>`;
const MONEY = {kind: "decimal", declared: {decimals: 2}};
const pasteColumn = (plain, html, column = MONEY, mark = ".") =>
  writeNumbers(readRange(plain, html), [column], mark).flat();

test("the HTML says whether a quote mark belongs to the text", () => {
  const plain = '"spare oar\r\nfender 8"\r\nrope\r\n';
  const three = writeTable(
    "<td>&quot;spare\n  oar</td>",
    "<td>fender 8&#34;</td>",
    "<td>rope</td>",
  );
  assert.deepEqual(pasteColumn(plain, three), ['"spare oar', 'fender 8"', "rope"]);
  const two = writeTable("<td>spare oar<br>fender 8</td>", "<td>rope</td>");
  assert.deepEqual(pasteColumn(plain, two), ["spare oar\nfender 8", "rope"]);
});

for (const [shown, attribute, pasted, column, mark] of [
  ["8", 'sdval="7.65"', "7.65"],
  ["8", 'sdval="7,65"', "7,65", MONEY, ","],
  ["7.7", 'x:num="7.6500000000000004"', "7.65"],
  ["8", 'data-sheets-value="{&quot;1&quot;:3,&quot;3&quot;:7.65}"', "7.65"],
  ["($1,200)", 'sdval="-1200.4"', "-1200.40"],
  ["71.43", 'sdval="71.4285714285714"', "71.43"],
  ["1", 'sdval="1.234"', "1.2340"],
  ["8", 'sdval="7.65"', "7.65", {kind: "int"}],
  ["007", 'sdval="7"', "007", {kind: "string"}],
  ["25.01.2028", 'sdval="46777"', "25.01.2028"],
  ["12%", 'sdval="0.12"', "12%"],
  ["8", 'sdval="1e999"', "8"],
]) {
  test(`${shown} with ${attribute} is pasted as ${pasted}`, () => {
    const html = writeTable(`<td ${attribute}><b>${shown}</b></td>`);
    assert.deepEqual(pasteColumn(shown, html, column, mark), [pasted]);
  });
}

test("merged cells move no value, and a table of another shape gives none", () => {
  const html = writeTable('<td rowspan=2 colspan="2">a</td><td>b</td>', '<td sdval="7.6">8</td>');
  assert.equal(readRange("a\t\tb\n\t\t8", html)[1][2].value, 7.6);
  assert.deepEqual(pasteColumn("8", writeTable('<td sdval="7.6">8</td>', "<td>8</td>")), ["8"]);
  assert.deepEqual(pasteColumn("8", writeTable("<td colspan=99999999999>&#99999999;")), ["8"]);
});

test("a column of numbers drops one currency, but not two", () => {
  assert.deepEqual(pasteColumn("£18.40\n-£7.00\n3 £\n4"), ["18.40", "-7.00", "3", "4"]);
  for (const plain of ["£1\n€2", "US$1\nA$2", "1€50", "50¢", "£5k"])
    assert.deepEqual(pasteColumn(plain), plain.split("\n"));
});
