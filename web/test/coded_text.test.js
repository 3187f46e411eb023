// SPDX-License-Identifier: Apache-2.0
import assert from "node:assert/strict";
import {test} from "node:test";
import documents from "../src/documents/texts_de";
import {asEnglish, joinTexts, translateText} from "../src/texts/coded_text";
import german from "../src/texts/de/sentences";

const makeText = (code, ...values) => ({code, text: "In English.", values});

test("a value can be a sentence itself", () => {
  const text = makeText("member.removed", makeText("subject.member", "fee", "lots"));
  assert.equal(translateText(text, german).join(""), "Die Spalte fee von lots entfällt.");
});

test("the text of a user stays as it is", () => {
  for (const name of ["$1 $& {}", "view.order", "A. The labels change.", "x".repeat(1000)])
    assert.equal(
      translateText(makeText("view.new", name), german).join(""),
      `Die Ansicht ${name} ist neu.`,
    );
});

test("an unknown code is marked as English", () => {
  for (const code of ["view.unknown", "constructor"])
    assert.deepEqual(translateText(makeText(code, "a"), german), [{english: "In English."}]);
});

test("each sentence of a sequence has its own language", () => {
  const text = joinTexts([makeText("role.no_holders"), asEnglish("Ask.")]);
  assert.equal(text.text, "In English. Ask.");
  assert.deepEqual(translateText(text, german), [
    german["role.no_holders"],
    " ",
    {english: "Ask."},
  ]);
});

test("German has one word for a certificate, and one for a record", () => {
  assert.doesNotMatch(JSON.stringify([german, documents]), /Bescheinigung|Datens[aä]tz/);
});
