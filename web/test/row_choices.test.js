// SPDX-License-Identifier: Apache-2.0
import assert from "node:assert/strict";
import {test} from "node:test";
import {RowChooser} from "../src/designer/proposal/row_choices";

const frame = (name, first_row, last_row) => ({
  name,
  origin: name,
  first_row,
  last_row,
  first_column: 0,
  last_column: 1,
});
const line = (row, table, role) => ({
  row,
  cells: ["a", "b"],
  folded: 0,
  marks: role ? [{table, role}] : [],
});
const PICTURE = {
  tables: [frame("S", 2, 3), frame("S!A5:B6", 5, 6)],
  rows: [
    line(1),
    line(2, 0, "header"),
    line(3, 0, "record"),
    line(5, 1, "header"),
    line(6, 1, "record"),
    line(8),
  ],
};

function choose(choice, number) {
  const row = PICTURE.rows.find((one) => one.row === number);
  const sheets = new RowChooser(PICTURE, () => true, []).choose(choice, {row, mark: row.marks[0]});
  assert.equal(sheets.length, 1);
  return sheets[0];
}

test("a record in the place of a second header joins the two tables", () => {
  const {name, range, keep_rows} = choose("record", 5);
  assert.deepEqual({name, range, keep_rows}, {name: "S", range: "A2:B6", keep_rows: [5]});
});

test("a row outside all tables extends its neighbour, or begins one", () => {
  assert.equal(choose("record", 8).range, "A5:B8");
  assert.equal(choose("new_table", 8).name, "S!A8:B8");
  const {range, header_row} = choose("header", 1);
  assert.deepEqual([range, header_row], ["A1:B3", 1]);
});

test("a header that is left out makes no record a header", () => {
  const {no_header, omit_rows} = choose("left_out", 2);
  assert.deepEqual([no_header, omit_rows], [true, [2]]);
  assert.equal(choose("record", 2).no_header, true);
});
