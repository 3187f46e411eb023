// SPDX-License-Identifier: Apache-2.0
// What a clerk does with the entries of a form.
import {expect} from "@playwright/test";

/** Sends answers by column as a stranger, without the page of the form.  Returns the number. */
export async function sendEntry(node, path, answers) {
  const response = await fetch(node.url + path, {
    method: "POST",
    body: new URLSearchParams(answers),
  });
  expect(response.status).toBe(200);
  return /id="number">([^<]+)/.exec(await response.text())[1];
}

/** Follows "Needs attention" on the home page. */
export async function openInbox(page) {
  await page.goto(new URL("#settings", page.url()).href);
  await page.locator('.side ul a[href="#home"]').click();
  await page.locator('.todo a[href^="#inbox"]').first().click();
}

export async function openEntry(page, number) {
  await openInbox(page);
  await page.getByRole("link", {name: number}).click();
  await expect(page.locator("h1")).toContainText(number);
}

export async function fillFields(dialog, values) {
  for (const [label, value] of Object.entries(values)) {
    const field = dialog
      .getByLabel(label, {exact: true})
      .and(dialog.page().locator("input, select, textarea"));
    const isChoice = await field.evaluate((element) => element.type === "select-one");
    await (isChoice ? field.selectOption({label: value}) : field.fill(value));
  }
}

/** Opens the form of the shown entry, and enters values by their labels.  Returns the dialog. */
export async function fillEntry(page, values = {}) {
  await page.getByRole("button", {name: "Accept…"}).click();
  const dialog = page.getByRole("dialog");
  await fillFields(dialog, values);
  return dialog;
}

/** Confirms the open dialog.  Returns when the record is final, and the entry is deleted. */
export async function confirmEntry(page, number) {
  await page.getByRole("dialog").getByRole("button", {name: "Accept", exact: true}).click();
  await expect(page.locator("h1")).toHaveText("Inbox");
  await expect(page.locator("main").locator("table, .none")).not.toContainText(number);
}

export async function acceptEntry(page, number, values) {
  await openEntry(page, number);
  await fillEntry(page, values);
  await confirmEntry(page, number);
}

/** Types into the search on Home, and returns what it finds by the number of a receipt. */
export async function searchReceipt(page, text) {
  await page.locator('.side ul a[href="#home"]').click();
  // The new page closes a search that was opened before it was drawn.
  await page.evaluate(async () => {
    for (let frame = 0; frame < 3; frame++) await new Promise(requestAnimationFrame);
  });
  await page.keyboard.press("Control+k");
  await page.getByRole("combobox").fill(text);
  return page.getByRole("group", {name: "Inbox"}).getByRole("option");
}
