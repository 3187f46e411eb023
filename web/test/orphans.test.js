// SPDX-License-Identifier: Apache-2.0
import assert from "node:assert/strict";
import {test} from "node:test";
import {listOffered} from "../src/records/erasure/orphan_choice";

const CANDIDATES = [
  {id: "holders/1", needs: ["licences/1", "licences/2"]},
  {id: "holders/2", needs: []},
  {id: "addresses/1", needs: ["holders/1"]},
];
const offer = (erased, ...ticked) =>
  listOffered(CANDIDATES, erased, new Set(ticked)).map(({id}) => id);

test("a record is offered only while all that refer to it are ticked or erased already", () => {
  assert.deepEqual(offer(["licences/1"]), ["holders/2"]);
  assert.deepEqual(offer(["licences/1", "licences/2"]), ["holders/1", "holders/2"]);
});

test("the tick of an offered record leads on, and that of a withdrawn offer does not", () => {
  assert.ok(offer(["licences/1", "licences/2"], "holders/1").includes("addresses/1"));
  assert.deepEqual(offer(["licences/1"], "holders/1", "addresses/1"), ["holders/2"]);
});
