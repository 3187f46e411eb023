// SPDX-License-Identifier: Apache-2.0
import assert from "node:assert/strict";
import {test} from "node:test";
import {listChangedTables} from "../src/members/changed_tables";

const BEFORE = {
  tables: [{name: "fees"}, {name: "holders"}, {name: "numbers", hidden: true}],
  actions: [{name: "create_fee", table: "fees"}],
  views: [],
  forms: [],
};
const listChanged = (part) => listChangedTables(BEFORE, {...BEFORE, ...part});

test("a new contract has all tables that are not hidden", () => {
  assert.deepEqual(listChangedTables(undefined, BEFORE), ["fees", "holders"]);
});

test("a new version has the tables that are added, removed or changed", () => {
  assert.deepEqual(listChanged({}), []);
  assert.deepEqual(listChanged({tables: [{name: "fees"}, {name: "keys"}]}), ["keys", "holders"]);
  assert.deepEqual(listChanged({tables: [{name: "fees", label: "Dues"}, {name: "holders"}]}), [
    "fees",
  ]);
});

test("a table changes with its actions, views and forms", () => {
  assert.deepEqual(listChanged({actions: []}), ["fees"]);
  assert.deepEqual(listChanged({views: [{table: "holders"}]}), ["holders"]);
  assert.deepEqual(listChanged({forms: [{table: "holders"}]}), ["holders"]);
});
