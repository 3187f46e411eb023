// SPDX-License-Identifier: Apache-2.0
import assert from "node:assert/strict";
import {test} from "node:test";
import {findRasterType} from "../src/files/pictures";

const findType = (start) => findRasterType(Buffer.from(start, "latin1"));

test("a picture is recognised by its first bytes", () => {
  assert.equal(findType("\x89PNG\r\n\x1a\n\0\0\0\rIHDR"), "image/png");
  assert.equal(findType("\xff\xd8\xff\xe0"), "image/jpeg");
  assert.equal(findType("RIFF\n\0\0\0WEBPVP8 "), "image/webp");
});

test("no other file is", () => {
  for (const start of ["", "\x89PNG", "<svg/>", "GIF89a", "%PDF-1.7", "RIFF\0\0\0\0WAVE"])
    assert.equal(findType(start), undefined, start);
});
