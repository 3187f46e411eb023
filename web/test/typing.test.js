// SPDX-License-Identifier: Apache-2.0
import assert from "node:assert/strict";
import {test} from "node:test";
import {findTypedOption} from "../src/forms/options";
import {isWebAddress} from "../src/records/web_address";
import {isComposing, readShortcut} from "../src/ui/keyboard";

const OPTIONS = ["race", "race day", "Tränke", "A10", "-1", "B"].map((title) => ({title}));
const find = (text) => findTypedOption(OPTIONS, text)?.title;

test("a text means the option with that title, or the only one that begins so", () => {
  assert.deepEqual(["RACE ", "race d", "tra", "a10"].map(find), [
    "race",
    "race day",
    "Tränke",
    "A10",
  ]);
});

test("a name finds the record whose title begins with its key", () => {
  const record = {key: "P15", title: "P15 Tom Lind"};
  assert.equal(findTypedOption([record], "Tom Lind"), record);
  assert.equal(findTypedOption([record], "P1"), undefined);
});

test("any other text means no option", () => {
  for (const text of ["repair", "ra", "day", "A1", "1", "B-", ""])
    assert.equal(find(text), undefined, text);
});

test("only a plain http or https address is a link", () => {
  for (const text of ["https://example.org/@a?b#c", "HTTP://example.org"])
    assert.ok(isWebAddress(text), text);
  for (const text of [
    "javascript:f()//https://example.org",
    "data:,a",
    "//example.org",
    "https://",
    "https://a@example.org",
    "https://example.org/ b",
    "https://example.org/\u202Eb",
  ])
    assert.ok(!isWebAddress(text), text);
});

test("a shortcut follows a Latin letter, and otherwise the place of the key", () => {
  for (const key of ["ζ", "Я", "ㅋ", "Z"]) assert.equal(readShortcut({key, code: "KeyZ"}), "z");
  for (const key of ["y", ";", "à"]) assert.equal(readShortcut({key, code: "KeyZ"}), key);
});

test("the Enter with which Safari ends a composition belongs to it", () => {
  assert.ok(isComposing({isComposing: false, keyCode: 229}));
  assert.ok(!isComposing({isComposing: false, keyCode: 13}));
});
