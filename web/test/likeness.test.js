// SPDX-License-Identifier: Apache-2.0
import assert from "node:assert/strict";
import {test} from "node:test";
import {planSearches, rankLookAlikes} from "../src/inbox/likeness";

const KINDS = {id: "key", name: "title", first: "title", born: "date"};
const BORN = "1951-02-02";

const listAnswers = (values) =>
  Object.entries(values).map(([name, text]) => ({
    name,
    text,
    label: name,
    kind: KINDS[name] ?? "text",
  }));

/** Returns the indexes of the listed records. */
function rank(sent, ...records) {
  const rows = records.map((value, key) => ({key, value}));
  return rankLookAlikes(listAnswers(sent), rows).map(({row}) => row.key);
}

test("a word of the name and the birthday suffice only together", () => {
  const sent = {name: "Anna Schmitt", born: BORN};
  const others = [{name: "Anna Berg"}, {name: "Tom Lind", born: BORN}];
  assert.deepEqual(rank(sent, ...others, {name: "Anna Schmidt", born: BORN}, sent), [3, 2]);
});

test("a postcode or a department does not suffice", () => {
  for (const sent of [{postcode: "SW1A 1AA"}, {department: "Mechanical Engineering"}])
    assert.deepEqual(rank(sent, sent), []);
});

test("a title, a key, an e-mail address or a phone number suffices in its own column", () => {
  for (const sent of [{name: "Li"}, {id: "H7"}, {email: "a@b.de"}, {phone: "555 01007"}])
    assert.deepEqual(rank(sent, {notes: Object.values(sent)[0]}, sent), [1]);
  assert.deepEqual(rank({name: "mueller, zoe"}, {name: "Zoë Müller"}, {name: [{}]}), [0]);
});

test("a common town and a common first name do not suffice", () => {
  const crowd = Array.from({length: 11}, () => ({first: "Anna", name: "Berg", town: "Kiel"}));
  assert.deepEqual(rank({first: "Anna", name: "Lind", town: "Kiel"}, ...crowd), []);
  assert.equal(rank(crowd[0], ...crowd).length, 10);
});

test("a long form makes 16 searches, with those for the name and the date", () => {
  const texts = Object.fromEntries(Array.from({length: 50}, (_, n) => [`c${n}`, `text ${n}`]));
  const searches = planSearches(listAnswers({...texts, name: "Anna Schmitt", born: BORN}));
  assert.equal(searches.length, 16);
  assert.deepEqual(
    searches.slice(0, 4).map(({q, where}) => q ?? where),
    ['"Anna Schmitt"', '"Anna"', '"Schmitt"', {born: BORN}],
  );
});
