// SPDX-License-Identifier: Apache-2.0
// The page continues the run of a button that the page of a release has left unfinished.
import {readFileSync} from "node:fs";
import {expect} from "@playwright/test";
import {click, confirmButton, findChanges} from "./button_steps.js";
import {signIn, test} from "./fixtures.js";

test.use({nodeScript: "released_office.py"});

const PERMITS = 80;

test("each permit is renewed once", async ({page, usualRegister: node}) => {
  const readAll = async (table) =>
    Object.values(JSON.parse(await node.cli("state", table, "--json")));
  const listRenewals = async () => (await readAll("invoices")).filter(({permit}) => permit);
  const {storage} = JSON.parse(readFileSync(`${node.folder}/facts.json`, "utf8"));
  await page.addInitScript((items) => Object.assign(localStorage, items), storage);
  const done = (await listRenewals()).length;

  await signIn(page, node, "records/permits");
  const note = page.locator("main .note", {
    hasText: `“Renew” for ${PERMITS} records is not finished.`,
  });
  await click(note, "Continue");
  await expect(page.getByRole("dialog")).toContainText(`has already changed ${done} records`);
  await expect(findChanges(page)).toHaveCount(PERMITS - done);
  await confirmButton(page, "Renew");
  await expect(page.getByRole("dialog")).toContainText(`Changed: ${PERMITS} records.`);

  const permits = await readAll("permits");
  expect(permits).toMatchObject(Array(PERMITS).fill({renewals: 1, valid_until: "2031-01-31"}));
  const invoices = (await listRenewals()).toSorted((one, other) => one.permit - other.permit);
  expect(invoices.map(({amount}) => amount)).toEqual(permits.map(({no}) => `${2 * no + 1}.00`));
  expect(new Set(invoices.map((one) => one.invoice_2))).toEqual(
    new Set(permits.map(({no}) => `INV-${1160 + no}`)),
  );
});
