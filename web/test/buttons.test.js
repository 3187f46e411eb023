// SPDX-License-Identifier: Apache-2.0
import assert from "node:assert/strict";
import {test} from "node:test";
import {findChanged} from "../src/buttons/progress";
import {NO_STEPS, listAssignments, parseSteps, withFormulas} from "../src/buttons/steps";

const INVOICE = {table: "fees", reference: "licence", set: [{column: "amount", formula: "40"}]};
const RENEW = {...NO_STEPS, set: [{column: "until", formula: "today"}], add: [INVOICE]};
const parse = (steps) => parseSteps(JSON.stringify(steps));

test("the stored form is read back, and its formulas keep their order", () => {
  assert.deepEqual(parse(RENEW), RENEW);
  const when = {view: "Due", filters: [{member: "state", oneOf: ["active"]}]};
  assert.deepEqual(parse({...RENEW, when, only_added: true}), {...RENEW, when, only_added: true});
  assert.deepEqual(listAssignments("licences", withFormulas(RENEW, ["a", "b"])), [
    {table: "licences", column: "until", formula: "a"},
    {table: "fees", column: "amount", formula: "b"},
  ]);
});

test("any other text is refused", () => {
  for (const text of ["", "{", "null", "[]", "7", '{"__proto__":{}}', "[".repeat(9000)])
    assert.equal(parseSteps(text), "unreadable", text);
  for (const part of [
    {other: 1},
    {set: {}},
    {set: [null]},
    {set: [{column: "a.b", formula: ""}]},
    {set: [{column: "a", formula: 1}]},
    {set: [...RENEW.set, ...RENEW.set]},
    {add: [{...INVOICE, table: "../x"}]},
    {add: [{table: "fees", set: []}]},
    {certificate: "yes"},
    {wording: null},
    {only_added: false},
    {when: {}},
    {when: {view: "Due", filters: [], other: 1}},
    {when: {view: "", filters: [{member: "state"}]}},
    {when: {view: "", filters: [{member: "state", oneOf: []}]}},
    {when: {view: "", filters: [{member: "state", like: "a"}]}},
    {
      when: {
        view: "",
        filters: [
          {member: "fee", from: 1},
          {member: "fee", to: 2},
        ],
      },
    },
  ])
    assert.equal(parse({...RENEW, ...part}), "unreadable", JSON.stringify(part));
  assert.equal(parse({...NO_STEPS, certificate: true}), "noChange");
});

test("a button has up to 64 formulas, 8 linked records and 10,000 bytes", () => {
  const makeSet = (length) => Array.from({length}, (_, at) => ({column: `c${at}`, formula: "1"}));
  const makeAdd = (length) => Array.from({length}, () => INVOICE);
  assert.equal(typeof parse({...RENEW, set: makeSet(56), add: makeAdd(8)}), "object");
  assert.equal(parse({...RENEW, set: makeSet(64)}), "tooLong");
  assert.equal(parse({...RENEW, add: makeAdd(9)}), "tooLong");
  assert.equal(parse({...RENEW, set: [{column: "a", formula: "ä".repeat(5000)}]}), "tooLong");
});

const update = (key, transaction, more) => ({
  collection: "licences",
  key,
  transaction,
  wallet: "anna",
  before: {revision: 3},
  changed: ["until", "revision"],
  ...more,
});
const invoice = (licence, transaction) => ({
  collection: "fees",
  key: `F${licence}`,
  transaction,
  after: {licence},
});

/** Each page has one change.  Returns the keys, and the number of pages that were read. */
async function search(steps, keys, log) {
  let pages = 0;
  const run = {
    table: "licences",
    wallet: "anna",
    steps,
    seen: new Map(keys.map((key) => [key, 3])),
    isEntered: (column) => column !== "revision",
  };
  const found = await findChanged(run, async (after = 0) => {
    pages++;
    return {changes: [log[after]], next: after + 1 < log.length ? after + 1 : undefined};
  });
  return [[...found.keys()], pages];
}

test("a record is done only if the user's transaction has added its invoice", async () => {
  const log = [
    update("later", "t6", {before: {revision: 4}}),
    update("corrected", "t5"),
    invoice("other", "t5"),
    update("colleague", "t4", {wallet: "ivo"}),
    invoice("colleague", "t4"),
    update("later", "t3"),
    invoice("later", "t3"),
    update("old", "t2"),
    update("older", "t1"),
  ];
  assert.deepEqual(await search(RENEW, ["later", "corrected", "colleague"], log), [["later"], 8]);
  assert.deepEqual(await search(RENEW, [], log), [[], 0]);
  assert.deepEqual(await search(RENEW, ["unknown"], log), [[], 9]);
});

test("without linked records, the changed columns decide", async () => {
  const log = [update("renewed", "t2"), update("corrected", "t1", {changed: ["name", "until"]})];
  const [found] = await search({...RENEW, add: []}, ["renewed", "corrected"], log);
  assert.deepEqual(found, ["renewed"]);
});
