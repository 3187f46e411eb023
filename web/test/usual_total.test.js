// SPDX-License-Identifier: Apache-2.0
import assert from "node:assert/strict";
import {test} from "node:test";
import {hasUsualSum} from "../src/table/usual_total";

const isAdded = (formula, range) =>
  hasUsualSum({formula, type: {kind: "decimal", decimals: 1, range}});

test("amounts have a sum, also with a range or a rate", () => {
  assert.ok(isAdded(""));
  assert.ok(isAdded("", ["0.1", "5000.0"]));
  assert.ok(isAdded("max(net, 0) * 119 / 100"));
  assert.ok(isAdded("sum(payments.amount by member)"));
});

test("scales, averages, ratios and whole numbers have none", () => {
  assert.ok(!isAdded("", ["1.0", "5.0"]));
  assert.ok(!isAdded("average(marks.value by pupil)"));
  assert.ok(!isAdded("price / mass"));
  assert.ok(!hasUsualSum({formula: "", type: {kind: "int"}}));
});
