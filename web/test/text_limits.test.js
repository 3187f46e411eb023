// SPDX-License-Identifier: Apache-2.0
import assert from "node:assert/strict";
import {test} from "node:test";
import {makeTextType} from "../src/registers/types/text";

const isStated = (limits, text) => !makeTextType(limits, false).isFarFromLimits(text);

test("a field states its length from four fifths of its limit on", () => {
  const limits = {min: 1, max: 20};
  const stated = [0, 15, 16, 21].map((count) => isStated(limits, "🌱".repeat(count)));
  assert.deepEqual(stated, [false, false, true, true]);
});

test("a field with a least length always states it", () => {
  assert.ok(isStated({min: 5, max: 500}, ""));
});
