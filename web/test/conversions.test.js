// SPDX-License-Identifier: Apache-2.0
import assert from "node:assert/strict";
import {test} from "node:test";
import {listConverted} from "../src/registers/served_columns";
import {contracts} from "../src/state/descriptions";

// `memo` was renamed to `note`, which then changed its type twice.
const predecessors = ["note_2", "note", "memo"];
const lineage = {column: "note_3", predecessors, stored_names: ["note_3", ...predecessors]};
contracts.value = [{name: "c", tables: [{name: "items", removed: [], lineages: [lineage]}]}];

test("a history names each change of type, but no renaming", () => {
  const list = (from, to) => listConverted("items", {[from]: "a"}, {[to]: "a"});
  assert.deepEqual(list("note_2", "note_3"), ["note_3"]);
  assert.deepEqual(list("note", "note_2"), ["note_3"]);
  assert.deepEqual(list("memo", "note"), []);
  assert.deepEqual(list("note_2", "note_2"), []);
});
