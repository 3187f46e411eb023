// SPDX-License-Identifier: Apache-2.0
import assert from "node:assert/strict";
import {test} from "node:test";
import {toRoleName} from "../src/members/role_name";
import {planRoleEdits, toRoleChoices} from "../src/rights/role_choices";
import {findSelfGrants} from "../src/rights/self_grants";

const NORTH = {where: [{member: "district", op: "eq", value: "North"}], condition: "north"};
const RIGHTS = {
  read: [NORTH],
  update: [{columns: ["fee"]}],
  create: [{}],
  create_any: [{columns: ["status"]}],
  delete: [],
  erase: [],
  steps: [],
};
const BEFORE = toRoleChoices(RIGHTS);
const plan = (changed) => planRoleEdits("t", "r", BEFORE, {...BEFORE, ...changed});
const listVerbs = (changed) => plan(changed).map(({verb, right}) => `${verb} ${right}`);

test("only what the user has changed gets an edit", () => {
  assert.deepEqual(listVerbs({}), []);
  assert.deepEqual(listVerbs({delete: true}), ["give_right delete"]);
  assert.deepEqual(listVerbs({anyState: []}), ["take_right create_any", "give_right create"]);
});

test("no tick takes a right away, and does not mean all columns", () => {
  assert.deepEqual(listVerbs({update: [], read: [{columns: [], where: []}]}), [
    "take_right read",
    "take_right update",
  ]);
});

test("a rule with other columns keeps its condition", () => {
  const [, given] = plan({read: [{...BEFORE.read[0], columns: ["name"]}]});
  assert.deepEqual(given.where, [{member: "district", op: "eq", values: ["North"]}]);
});

test("a limit follows the reading condition", () => {
  const before = toRoleChoices({...RIGHTS, update: [NORTH]});
  const read = [{columns: "all", where: [{member: "district", op: "eq", values: ["South"]}]}];
  assert.deepEqual(
    planRoleEdits("t", "r", before, {...before, read}).map(({verb, right}) => `${verb} ${right}`),
    ["take_right limit", "take_right read", "give_right read", "give_right limit"],
  );
});

test("a typed name becomes that of a role", () => {
  assert.equal(toRoleName(" Prüfer Süd-Ost "), "pruefer_sued_ost");
});

test("who changes the column of a condition can open records to themselves", () => {
  const find = (changed, formulas = [], fixed = []) =>
    findSelfGrants(changed.read ?? RIGHTS.read, () => ({
      ...RIGHTS,
      ...changed,
      formulas: new Map(formulas),
      fixed,
    })).join();
  assert.equal(find({}), "");
  assert.equal(find({update: [{}]}), "district");
  assert.equal(find({}, [["district", "fee * 2"]]), "district");
  const move = (from, to) =>
    find({steps: [{column: "district", from: [from], to}]}, [], ["district"]);
  assert.equal(move("South", "North"), "district");
  assert.equal(move("North", "South"), "");
  assert.equal(find({update: [{}]}, [], ["district"]), "");
  assert.equal(find({update: [NORTH]}), "");
  assert.equal(find({update: [{}], read: [NORTH, {where: []}]}), "");
});

test("each column on a path can open a record", () => {
  const read = [{where: [{...NORTH.where[0], member: "holder.district"}], condition: "x"}];
  const find = (updates) =>
    findSelfGrants(read, (path) => ({
      update: updates[path] ?? [],
      steps: [],
      formulas: new Map(),
      fixed: [],
    })).join();
  assert.equal(find({holder: [{}], "holder.district": [{}]}), "holder,holder.district");
  assert.equal(find({holder: read, "holder.district": [NORTH, {columns: ["name"]}]}), "");
});
