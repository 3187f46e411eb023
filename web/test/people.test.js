// SPDX-License-Identifier: Apache-2.0
import assert from "node:assert/strict";
import {test} from "node:test";
import {isNodeWallet, listNeededRoles} from "../src/registers/people";

const isCaller = (member) => ({member, op: "eq", variable: "caller"});
const makeTables = (table, roles, where) =>
  [
    {name: "rooms", columns: [{name: "keeper", target: ""}]},
    {name: "visits", columns: [{name: "room", target: "rooms"}]},
    {name: "guests", columns: []},
  ].map((one) => (one.name === table ? {...one, rights: {read: [{roles, where}]}} : one));
const needs = (...right) => listNeededRoles(makeTables(...right), ["rooms.keeper"]);

test("a column needs the roles whose rights compare it with the caller", () => {
  assert.deepEqual(needs("rooms", ["warden"], [isCaller("keeper")]), ["warden"]);
  assert.deepEqual(needs("visits", ["warden"], [isCaller("room.keeper")]), ["warden"]);
  const search = {op: "some", collection: "visits", where: [isCaller("room.keeper")]};
  assert.deepEqual(needs("guests", ["warden"], [search]), ["warden"]);
});

test("other rights, and rights for everyone, need no role", () => {
  assert.deepEqual(needs("visits", ["warden"], [isCaller("keeper")]), []);
  assert.deepEqual(needs("rooms", ["warden"], [{...isCaller("keeper"), op: "ne"}]), []);
  assert.deepEqual(needs("rooms", [], [isCaller("keeper")]), []);
});

test("a founder who shares the wallet of a node is a person", () => {
  assert.ok(isNodeWallet({id: "a", roles: []}, "a"));
  assert.ok(isNodeWallet({id: "b", roles: ["witness"]}, "a"));
  assert.ok(!isNodeWallet({id: "b", roles: ["warden"]}, "a"));
  assert.ok(!isNodeWallet({id: "a", roles: ["admin", "miner"]}, "a"));
});
