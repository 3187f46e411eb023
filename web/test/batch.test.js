// SPDX-License-Identifier: Apache-2.0
import assert from "node:assert/strict";
import {test} from "node:test";
import {costOf, countFitting, sumCosts} from "../src/state/batch";

const ACTION = costOf({sealed: {action: "a"}, disclosures: []});
const repeat = (cost) => Array.from({length: 100}, () => cost);

test("the actions of a row stay in one transaction", () => {
  assert.equal(countFitting(repeat(ACTION)), 64);
  assert.equal(countFitting(repeat(sumCosts([ACTION, ACTION, ACTION]))), 21);
});

test("the gas of rows ends a transaction, which has at least one", () => {
  assert.equal(countFitting(repeat(sumCosts([ACTION], 100_000)), 1_000_000), 9);
  assert.equal(countFitting(repeat(sumCosts([ACTION], Infinity)), 1_000_000), 1);
});
