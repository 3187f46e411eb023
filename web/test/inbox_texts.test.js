// SPDX-License-Identifier: Apache-2.0
import assert from "node:assert/strict";
import {test} from "node:test";
import texts from "../src/texts/de/inbox";

test("the German inbox calls a record Eintrag, as the tables do", () => {
  assert.doesNotMatch(Object.values(texts.inbox).join(), /Datens/);
});
