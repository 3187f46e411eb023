// SPDX-License-Identifier: Apache-2.0
// A button on 500 records is interrupted by a kill of the node, and continued.
import {expect} from "@playwright/test";
import {checkAccessibility} from "./accessibility.js";
import {
  click,
  confirmButton,
  defineButton,
  findChanges,
  saveButton,
  setUpButtons,
} from "./button_steps.js";
import {changeSource, goTo} from "./document_steps.js";
import {signIn, test} from "./fixtures.js";
import {takePicture} from "./grid.js";

test.use({nodeScript: "licence_register.py"});

const HOLDERS = 500;
const INVOICES = `collection invoices {
    key no: number;
    holder: ref holders;
    amount: private decimal(2);
    create by clerk;
}`;

const readAll = async (node, table) => (await node.get(`/v1/records/${table}?limit=1000`)).records;

async function pressForAll(page) {
  await page.getByRole("checkbox", {name: "Select all that match"}).click();
  await expect(page.locator(".bulk")).toContainText(`${HOLDERS} selected`);
  await click(page.locator(".bulk"), "Renew");
}

/** Three transactions reach a block.  The node dies just after it has accepted three more. */
async function crashWhileSaving(page, node) {
  const batch = new Promise((resolve) => page.route("**/v1/batches", resolve));
  await confirmButton(page, "Renew");
  const route = await batch;
  const {transactions} = route.request().postDataJSON();
  const send = (from, to) => route.fetch({postData: {transactions: transactions.slice(from, to)}});
  await expect(await send(0, 3)).toBeOK();
  await expect.poll(async () => (await readAll(node, "invoices")).length).toBeGreaterThan(0);
  await expect(await send(3, 6)).toBeOK();
  await node.crash();
}

test("each of 500 records has one new invoice", async ({office, context, usualRegister: node}) => {
  test.slow();
  await changeSource(node, /(notes\?: [^;]*;)(.*)/s, `$1 renewals?: int;$2${INVOICES}`);
  await setUpButtons(office, "holders");
  await defineButton(office, "holders", {
    name: "Renew",
    set: {Renewals: "Renewals + 1"},
    add: {"Invoices (Holder)": {Amount: "Deposit * 2"}},
  });
  await saveButton(office);
  await goTo(office, "records/holders");
  await pressForAll(office);
  await expect(findChanges(office)).toHaveCount(HOLDERS);
  await crashWhileSaving(office, node);
  await office.close();

  const page = await context.newPage();
  await signIn(page, node);
  const task = page.locator(".todo li", {hasText: "“Renew” for 500 records is not finished."});
  await task.getByRole("link").click();
  await expect(page.locator("main .note")).toContainText(
    "“Renew” for 500 records is not finished.",
  );
  await checkAccessibility(page, "button_unfinished");
  const readRuns = () =>
    page.evaluate(() => Object.entries(localStorage).filter(([name]) => name.startsWith("button")));
  expect((await readRuns())[0][1]).toMatch(/^\[(\["H\d+",\d\],?){500}\]$/);

  await pressForAll(page);
  await expect(findChanges(page).first()).toBeVisible();
  const done = (await readAll(node, "invoices")).length;
  await expect(page.getByRole("dialog")).toContainText(`has already changed ${done} records`);
  await expect(findChanges(page)).toHaveCount(HOLDERS - done);
  await takePicture(page, "button_continued");
  await confirmButton(page, "Renew");
  await expect(page.getByRole("dialog")).toContainText("Changed: 500 records.");

  const holders = await readAll(node, "holders");
  const invoiced = (await readAll(node, "invoices")).map(({value}) => value.holder);
  expect(invoiced.toSorted()).toEqual(holders.map(({key}) => key));
  expect(holders.map(({value}) => value.renewals)).toEqual(Array(HOLDERS).fill(1));
  expect(await readRuns()).toEqual([]);

  await click(page.locator("dialog footer"), "Close");
  await pressForAll(page);
  await expect(page.getByRole("dialog")).toContainText("have their rows already: 500 records");
  await expect(findChanges(page)).toHaveCount(0);
  expect(await readAll(node, "button_runs")).toHaveLength(HOLDERS);
});
