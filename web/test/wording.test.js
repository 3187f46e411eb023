// SPDX-License-Identifier: Apache-2.0
import assert from "node:assert/strict";
import {test} from "node:test";
import {listFields, parseLines, parseWording, writeLines} from "../src/documents/wording";

const parse = (wording, others) =>
  parseWording({name: "A", locale: "de", letterhead: "", addressee: "", wording, ...others});

test("a wording is written as it was read", () => {
  const text = "# No. {id}\n\nDear *Ms {holder.name}*, {note?}\n{fees.licence:id,kind.name?}{@qr}";
  assert.equal(writeLines(parseLines(text)), text);
  assert.deepEqual(
    listFields(parse(text)).map(({kind}) => kind),
    ["column", "column", "column", "rows", "qr"],
  );
});

test("typed text never becomes a field, a heading or bold", () => {
  const characters = [..."#*{}\\ a\u2028"];
  const extend = (texts) => texts.flatMap((text) => characters.map((one) => text + one));
  for (const content of extend(extend(extend(characters))))
    for (const isBold of [false, true]) {
      const lines = [{isHeading: false, pieces: [{content, isBold}]}];
      assert.deepEqual(parseLines(writeLines(lines)), lines);
    }
});

test("anything unknown is refused", () => {
  const fields = [
    "{}",
    "{@now}",
    "{<b>}",
    "{a.b.c.d}",
    "{a:b}",
    "{a.b:}",
    "{a.b:a,b,c,d,e,f,g,h,i}",
  ];
  for (const text of ["{", "}", "*a", "*a\nb*", "\\", "\\n", "{{a}}", ...fields])
    assert.equal(parse(text), "unreadable", text);
  assert.equal(parse("a", {locale: "constructor"}), "unreadable");
  assert.equal(parse("a", {addressee: "{a.b:c}"}), "misplacedTable");
});

test("each limit is exact", () => {
  for (const [text, max, fault] of [
    ["{a}", 100, "tooManyFields"],
    ["{a.b:c}", 4, "tooManyFields"],
    ["\n", 299, "tooLong"],
    ["ع", 4999, "tooLong"],
  ]) {
    assert.equal(typeof parse(text.repeat(max)), "object");
    assert.equal(parse(text.repeat(max + 1)), fault);
  }
});
