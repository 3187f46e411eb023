// SPDX-License-Identifier: Apache-2.0
import assert from "node:assert/strict";
import {test} from "node:test";
import {readEntryNumber} from "../src/inbox/entry_number";

test("only the whole number of an entry is one, in any case and with any dashes", () => {
  for (const text of ["7K2M-9XQ4-ABCD", " 7k2m9xq4abcd ", "7k2m-9xq4abcd"])
    assert.equal(readEntryNumber(text), "7K2M9XQ4ABCD");
  for (const text of ["", "7K2M-9XQ4", "7K2M-9XQ4-ABCDE", "Liliana Olsu", "Montgomeryon"])
    assert.equal(readEntryNumber(text), "");
});
