// SPDX-License-Identifier: Apache-2.0
// One term at a faculty, without a line of source.  Each person works in a browser of their own.
import {expect} from "@playwright/test";
import {STEPS} from "./faculty_steps.js";
import {test} from "./fixtures.js";

test.use({nodeScript: "faculty_office.py"});

test("a term at the faculty", async ({office, browser, usualRegister}) => {
  test.slow();
  const errors = [];
  const openPage = async (options) =>
    (await browser.newPage(options)).on("pageerror", (error) => errors.push(error));
  const term = {admin: office, openPage, node: usualRegister};
  for (const [title, step] of Object.entries(STEPS)) await test.step(title, () => step(term));
  expect(errors).toEqual([]);
});
