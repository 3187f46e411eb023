// SPDX-License-Identifier: Apache-2.0
import assert from "node:assert/strict";
import {test} from "node:test";
import {hasUsualSum} from "../src/table/usual_total";

const isAdded = (formula, description) =>
  hasUsualSum({formula, schema: {type: "string", format: "decimal:1", description}});

test("amounts have a sum, also with a range or a rate", () => {
  assert.ok(isAdded(""));
  assert.ok(isAdded("", "from 0.1 to 5000.0"));
  assert.ok(isAdded("max(net, 0) * 119 / 100"));
  assert.ok(isAdded("sum(payments.amount by member)"));
});

test("scales, averages, ratios and whole numbers have none", () => {
  assert.ok(!isAdded("", "from 1.0 to 5.0"));
  assert.ok(!isAdded("average(marks.value by pupil)"));
  assert.ok(!isAdded("price / mass"));
  assert.ok(!hasUsualSum({formula: "", schema: {type: "integer"}}));
});
