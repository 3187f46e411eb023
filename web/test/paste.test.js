// SPDX-License-Identifier: Apache-2.0
import assert from "node:assert/strict";
import {test} from "node:test";
import {fillSelection, matchRow} from "../src/table/pasted_rows";
import {findDecimalMark, readRange, writeHtmlRange, writeRange} from "../src/table/range_text";

const MEMBERS = [
  {name: "id", schema: {type: "string"}},
  {name: "year", schema: {type: "integer"}},
  {name: "note", schema: {type: "string"}},
];
const ANA = {key: "A", value: {id: "A", year: 2024, note: "paid"}};
const BO = {key: "B", value: {id: "B", year: 2025, note: '=1+1\n"due"'}};
const spell = ({name}, record) => String(record?.[name] ?? "");

/** Pastes one row into the first column of the record `below`. */
function paste(text, below, key = ["id"]) {
  const cells = readRange(text)[0].map((cell, column) => [MEMBERS[column], cell]);
  const known = new Map([ANA, BO].map((row) => [row.key, row]));
  const row = matchRow(cells, below, {key, members: MEMBERS, known, spell});
  return {...row, texts: Object.fromEntries(row.texts)};
}

const fill = (text, rowCount, columnCount) =>
  fillSelection(readRange(text), {rowCount, columnCount}).map((row) => row.join(""));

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
  const cells = MEMBERS.map((member) => ({kind: "text", text: spell(member, BO.value)}));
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
