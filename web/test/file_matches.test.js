// SPDX-License-Identifier: Apache-2.0
import assert from "node:assert/strict";
import {test} from "node:test";
import {NameIndex} from "../src/table/folder/file_matches";

test("the name of a file mentions whole values", () => {
  const texts = ["P-7", "P-71", "Berg", "Anna Berg", "Jörg Müller", "12", "scan.pdf"];
  const index = new NameIndex(texts, (text) => [text]);
  const cases = {
    "p7.pdf": ["P-7"],
    "Proof_P-071 final.PDF": ["P-71"],
    "anna_berg.pdf": ["Anna Berg"],
    "Joerg Mueller.pdf": ["Jörg Müller"],
    "Jo\u0308rg Mu\u0308ller.pdf": ["Jörg Müller"],
    "0012.png": ["12"],
    "scan.pdf": ["scan.pdf"],
    "Berg 12.pdf": ["Berg", "12"],
    "Bergmann 120.pdf": [],
    ".": [],
  };
  for (const [name, found] of Object.entries(cases))
    assert.deepEqual(index.find(name), found, name);
});
