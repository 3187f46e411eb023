// SPDX-License-Identifier: Apache-2.0
import assert from "node:assert/strict";
import {test} from "node:test";
import {Cursor, TICKS, clampPosition, findTarget} from "../src/table/cursor";
import {HEADER, Lines} from "../src/table/lines";

const at = (line, column) => ({line, column});
const LAST = at(9, 4);

function makeCursor(position, lineId) {
  const cursor = new Cursor();
  cursor.put(position, lineId);
  return cursor;
}

/** Returns the lines of these records, and a blank one below them. */
function makeLines(keys, edits = []) {
  const chunk = {section: "", offset: 0, rows: keys.map((key) => ({key}))};
  const sections = [{id: "", first: 0, count: keys.length}];
  return new Lines(sections, {chunks: new Map([["", chunk]])}, edits, "new 0");
}

for (const [key, near, far] of [
  ["ArrowUp", at(4, 2), at(0, 2)],
  ["ArrowDown", at(6, 2), at(9, 2)],
  ["ArrowLeft", at(5, 1), at(5, 0)],
  ["ArrowRight", at(5, 3), at(5, 4)],
  ["Home", at(5, 0), at(0, 0)],
  ["End", at(5, 4), LAST],
  ["PageUp", at(2, 2), at(2, 2)],
  ["PageDown", at(8, 2), at(8, 2)],
]) {
  test(`${key} moves the cursor, with and without Ctrl`, () => {
    assert.deepEqual(findTarget({key, isFar: false}, at(5, 2), LAST, 3), near);
    assert.deepEqual(findTarget({key, isFar: true}, at(5, 2), LAST, 3), far);
  });
}

test("a page ends at the first and the last row", () => {
  assert.deepEqual(findTarget({key: "PageUp"}, at(5, 2), LAST, 20), at(0, 2));
  assert.deepEqual(findTarget({key: "PageDown"}, at(5, 2), LAST, 20), at(9, 2));
});

test("the cursor reaches the header and the tick boxes, and nothing beyond them", () => {
  assert.deepEqual(clampPosition(at(-2, -2), LAST), at(HEADER, TICKS));
  assert.deepEqual(clampPosition(at(10, 5), LAST), LAST);
});

test("a range grows in any direction from the active cell, up to the edges of the rows", () => {
  const cursor = makeCursor(at(5, 2));
  cursor.selectUpTo(at(HEADER, TICKS), LAST);
  assert.deepEqual(cursor.area, {top: 0, bottom: 5, left: 0, right: 2});
  cursor.selectUpTo(at(10, 5), LAST);
  assert.deepEqual(cursor.area, {top: 5, bottom: 9, left: 2, right: 4});
  assert.deepEqual(cursor.at.value, at(5, 2));
});

test("no range begins in the header, the totals or a tick box", () => {
  for (const start of [at(HEADER, 1), at(LAST.line + 1, 1), at(1, TICKS)]) {
    const cursor = makeCursor(start);
    cursor.selectUpTo(at(3, 3), LAST);
    assert.equal(cursor.corner.value, undefined);
  }
});

test("moving the cursor ends the range", () => {
  const cursor = makeCursor(LAST);
  cursor.selectUpTo(at(0, 0), LAST);
  assert.deepEqual(cursor.corner.value, at(0, 0));
  cursor.put(at(1, 2));
  assert.deepEqual(cursor.area, {top: 1, bottom: 1, left: 2, right: 2});
});

test("a range counts records that are not loaded, but no headings of groups or new rows", () => {
  const groups = [
    {id: "a", group: {}, first: 1, count: 3},
    {id: "b", group: {}, first: 5, count: 4},
  ];
  const lines = new Lines(groups, undefined, [], "new 0");
  const cursor = makeCursor(at(2, 1));
  cursor.selectUpTo(LAST, LAST);
  assert.deepEqual(
    [4, 8, 9].map((line) => lines.at(line).kind),
    ["group", "loading", "new"],
  );
  assert.deepEqual(cursor.measure(lines), {column: 1, columnCount: 4, rowCount: 6});
});

test("a tick box counts as the first column", () => {
  const size = makeCursor(at(0, TICKS)).measure(makeLines(["A"]));
  assert.deepEqual(size, {column: 0, columnCount: 1, rowCount: 1});
});

test("the cursor stays with its record when a colleague adds one above it", () => {
  const cursor = makeCursor(at(0, 1), "record B");
  cursor.follow(makeLines(["A", "B"]), at(2, 4));
  assert.deepEqual(cursor.at.value, at(1, 1));
});

test("the next record gets the cursor of a deleted one", () => {
  const cursor = makeCursor(at(1, 1), "record B");
  cursor.follow(makeLines(["A", "C"]), at(2, 4));
  assert.deepEqual([cursor.at.value, cursor.lineId], [at(1, 1), "record C"]);
});

test("an edited record keeps a line and the cursor when it leaves the list", () => {
  const cursor = makeCursor(at(0, 1), "record A");
  cursor.follow(makeLines(["B", "C"], [{id: "record A", row: {key: "A"}}]), at(3, 4));
  assert.deepEqual([cursor.at.value, cursor.lineId], [at(2, 1), "record A"]);
});

test("the cursor stays inside a grid that shrinks", () => {
  const cursor = makeCursor(LAST);
  cursor.follow(makeLines(["A"]), at(1, 2));
  assert.deepEqual(cursor.at.value, at(1, 2));
});

test("loading the same rows again keeps the range", () => {
  const cursor = makeCursor(at(0, 0), "record A");
  cursor.selectUpTo(at(1, 1), at(2, 4));
  cursor.follow(makeLines(["A", "B"]), at(2, 4));
  assert.deepEqual(cursor.corner.value, at(1, 1));
});

for (const [change, keys, selected] of [
  ["its last record leaves", "ABCEF", "BC"],
  ["its first record leaves", "ACDEF", "CD"],
  ["a record within it leaves", "ABDEF", "BD"],
  ["a record appears above it", "XABCDEF", "BCD"],
  ["its records change places", "ADBCEF", "DBC"],
  ["a record appears within it", "ABXCDEF", "B"],
  ["a record within it is replaced", "ABXDEF", "B"],
]) {
  test(`a range takes no other record when ${change}`, () => {
    const cursor = makeCursor(at(1, 1));
    cursor.follow(makeLines([..."ABCDEF"]), LAST);
    cursor.selectUpTo(at(3, 1), LAST);
    cursor.follow(makeLines([...keys]), LAST);
    assert.equal(keys.slice(cursor.area.top, cursor.area.bottom + 1), selected);
  });
}

test("a range with rows that are not loaded ends when the list changes its length", () => {
  const cursor = makeCursor(at(0, 1));
  const follow = (count) =>
    cursor.follow(new Lines([{id: "", first: 0, count}], undefined, []), LAST);
  follow(20);
  cursor.selectUpTo(LAST, LAST);
  follow(20);
  assert.deepEqual(cursor.corner.value, LAST);
  follow(19);
  assert.equal(cursor.corner.value, undefined);
});
