// SPDX-License-Identifier: Apache-2.0
import assert from "node:assert/strict";
import {test} from "node:test";
import {POINTS_MAX, countErased, listPoints} from "../src/table/chart/points";

const SUM = {name: "fee", kind: "sum"};
const group = (value, fee) => ({value, count: 2, members: {fee: {count: 2, lacking: 0, ...fee}}});
const write = (points) =>
  points
    .map(({value, amount, isIncomplete}) => `${value}=${amount}${isIncomplete ? "*" : ""}`)
    .join(" ");

test("a period without records has the sum 0, and no mean", () => {
  const groups = ["2026-11", "2027-02", null].map((one) =>
    group(one, {sum: "-3.00", mean: "-1.50"}),
  );
  assert.equal(
    write(listPoints(groups, true, SUM)),
    "2026-11=-3 2026-12=0 2027-01=0 2027-02=-3 null=-3",
  );
  assert.equal(listPoints(groups, true, {...SUM, kind: "mean"})[1].amount, null);
  assert.equal(write(listPoints([group("0998"), group("1000")], true)), "0998=2 0999=0 1000=2");
});

test("an incomplete total is marked, and one without any value is not 0", () => {
  const groups = [
    group("a", {sum: 5, missing: 1}),
    group("b", {sum: 0, count: 0, lacking: 2}),
    group("c", {sum: 0, count: 0}),
  ];
  assert.equal(write(listPoints(groups, false, SUM)), "a=5* b=null* c=0");
  assert.equal(
    write(listPoints([group("a"), {...group(null), lacking: 1}], false)),
    "a=2* null=2*",
  );
});

test("erased cells are counted apart, and mark no total", () => {
  const groups = [
    group("a", {sum: 5, erased: 1}),
    {...group(null, {sum: 0, count: 0, erased: 2}), erased: 2},
  ];
  assert.equal(write(listPoints(groups, false, SUM)), "a=5 null=null");
  assert.equal(write(listPoints(groups, false)), "a=2 null=2");
  assert.deepEqual(countErased(groups, SUM), {records: 2, values: 3});
  assert.deepEqual(countErased(groups), {records: 2, values: 0});
});

test("a chart has all groups or none", () => {
  assert.equal(listPoints([group("2001-01"), group("2020-12")], true).length, POINTS_MAX);
  for (const last of ["2021-01", "9999-12"])
    assert.equal(listPoints([group("2001-01"), group(last)], true), undefined);
});
