// SPDX-License-Identifier: Apache-2.0
// node record_button.js LOGIN: the part of record_office.py that needs the page of the release.  It
// defines a button, lets only the first transaction of a run pass, and prints the browser's storage.
import {chromium, expect} from "@playwright/test";
import {click, confirmButton, defineButton, saveButton, setUpButtons} from "./button_steps.js";
import {goTo} from "./document_steps.js";
import {signIn} from "./fixtures.js";
import config from "./playwright.config.js";

const browser = await chromium.launch(config.use.launchOptions);
const page = await browser.newPage({locale: "en-GB"});
await signIn(page, JSON.parse(process.argv[2]));
await setUpButtons(page, "permits");
await defineButton(page, "permits", {
  name: "Renew",
  set: {Renewals: "Renewals + 1", "Valid until": "EDATE([Valid until], 12)"},
  add: {"Invoices (Permit)": {Amount: "Amount * 2"}},
});
await saveButton(page);
await goTo(page, "records/permits");
await page.getByRole("checkbox", {name: "Select all that match"}).click();
await expect(page.locator(".bulk")).toContainText("80 selected");
await click(page.locator(".bulk"), "Renew");

const batch = new Promise((resolve) => page.route("**/v1/batches", resolve));
await confirmButton(page, "Renew");
const route = await batch;
const [first] = route.request().postDataJSON().transactions;
await expect(await route.fetch({postData: {transactions: [first]}})).toBeOK();
console.log(await page.evaluate(() => JSON.stringify(localStorage)));
await browser.close();
