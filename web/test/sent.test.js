// SPDX-License-Identifier: Apache-2.0
import assert from "node:assert/strict";
import {test} from "node:test";
import {findPictureType, nameFile, readEntryNumber} from "../src/inbox/sent";

const typeOf = (text) => findPictureType(Buffer.from(text, "latin1"));

test("only the bytes of a JPEG or a PNG are a picture", () => {
  assert.equal(typeOf("\xff\xd8\xff\xe0"), "image/jpeg");
  assert.equal(typeOf("\x89PNG\r\n\x1a\n…"), "image/png");
  for (const text of ["", "\x89PNG", "<svg/>", "%PDF-1.7"]) assert.equal(typeOf(text), undefined);
});

test("the name of a file ends as its type does", () => {
  assert.equal(nameFile({name: "Scan.PDF", type: "application/pdf"}), "Scan.PDF");
  assert.equal(nameFile({name: "me.jpeg", type: "image/jpeg"}), "me.jpeg");
  assert.equal(nameFile({name: "a.pdf.html", type: "application/pdf"}), "a.pdf.html.pdf");
  assert.equal(nameFile({name: "a.svg", type: "constructor"}), "a.svg.bin");
});

test("only the whole number of an entry is one, in any case and with any dashes", () => {
  for (const text of ["7K2M-9XQ4-ABCD", " 7k2m9xq4abcd ", "7k2m-9xq4abcd"])
    assert.equal(readEntryNumber(text), "7K2M9XQ4ABCD");
  for (const text of ["", "7K2M-9XQ4", "7K2M-9XQ4-ABCDE", "Liliana Olsu", "Montgomeryon"])
    assert.equal(readEntryNumber(text), "");
});
