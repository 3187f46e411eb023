// SPDX-License-Identifier: Apache-2.0
import assert from "node:assert/strict";
import {test} from "node:test";
import {computeShownFormulas, findCountedRows} from "../../clients/js/src/shown_formulas.js";
import {readShownValues} from "../../clients/js/src/shown_values.js";
import {hasOtherResults} from "../src/certificates/results";

const MARKS = [
  {subject: "A", mark: "3.0", points: 6},
  {subject: "A", mark: "1.0", points: 4},
  {subject: "A", mark: "1.0", points: 9},
  {subject: "A", points: 50},
  {subject: "B", mark: "2.0", points: 5},
];

test("the rows that count are marked only if all formulas take the same ones", () => {
  const best = ["lowest", "sum", ["number", "points"], 1, ["number", "mark"], "subject"];
  const find = (...trees) =>
    findCountedRows({formulas: JSON.stringify(trees.map((tree) => ["total", 0, tree]))}, MARKS);
  assert.deepEqual(find(best, ["/", best, 2]), [false, false, true, false, true]);
  assert.equal(find(best, ["rows", "sum", ["number", "points"], 1]), undefined);
  assert.equal(find(), undefined);
});

function addUpBest(word, marks) {
  const tree = [word, "sum", ["number", "points"], 1, ["number", "mark"], "subject"];
  const formulas = JSON.stringify([["total", 0, tree]]);
  return computeShownFormulas({collection: "marks", formulas}, {marks}).total;
}

test("one row of each group counts, and the greatest value breaks a tie", () => {
  assert.equal(addUpBest("lowest", MARKS), 14);
  assert.equal(addUpBest("highest", MARKS), 11);
  assert.equal(addUpBest("lowest", []), 0);
});

test("a fallback is shown only in place of an empty value", () => {
  const properties = {subject: {format: "ref:subjects"}};
  const kind = {collection: "pupils", contract: {collections: {marks: {schema: {properties}}}}};
  const records = {a: {subject: "A", points: 0}, b: {subject: "A"}, A: {points: 6}};
  const rows = {
    collection: "marks",
    keys: ["a", "b"],
    members: ["points", "subject.points"],
    fallbacks: ["subject.points"],
  };
  const {marks} = readShownValues(kind, {record: "P", members: [], rows}, (_, key) => records[key]);
  assert.deepEqual(marks, [{points: 0}, {"subject.points": 6}]);
});

test("only a contradicted result calls for a new certificate", () => {
  assert.ok(hasOtherResults({total: 12, mean: "2.00"}, {total: 6, mean: "2.00"}));
  assert.ok(!hasOtherResults({total: 6, mean: "2.00"}, {total: 6, mean: "2.0", weighted: "1.9"}));
  assert.ok(!hasOtherResults({total: 6}, {}));
});
