// SPDX-License-Identifier: Apache-2.0
// The steps with which an admin sets up a form for outsiders, and a stranger sends it.
import {expect} from "@playwright/test";
import {openTable, takePicture} from "./grid.js";
import {fillFields} from "./inbox_steps.js";

const press = (within, name) => within.getByRole("button", {name, exact: true}).click();

/**
 * `columns` are labels as the dialog has them, such as "Name (private)".  `fields` has the values of
 * other fields by their labels.  It ends at the preview.
 */
export async function declareForm(admin, table, {title, introduction = "", fields, columns}) {
  const dialog = admin.getByRole("dialog");
  await openTable(admin, table);
  await press(admin.locator("main"), "More");
  await press(admin.locator(":popover-open"), "Form for outsiders");
  await dialog.getByLabel("Title of the form").fill(title);
  await dialog.getByLabel("Introduction").fill(introduction);
  await fillFields(dialog, fields ?? {});
  for (const column of columns) await dialog.getByLabel(column, {exact: true}).check();
  await expect(dialog).toContainText("anybody, without signing in, can send");
  await expect(dialog).toContainText("To make a field required");
  await takePicture(admin, "form_dialog");
  await press(dialog, "Apply the change");
  await expect(dialog).toBeHidden();
}

/** Begins at the preview, and returns the address of the form. */
export async function switchFormOn(manager) {
  await expect(manager.locator("main")).toContainText("Anybody will be able to send");
  await takePicture(manager, "form_preview");
  await press(manager, "Switch on");
  return manager.getByRole("link", {name: "Open the page"}).getAttribute("href");
}

/** Returns a page of the size of a phone, without scripts and without a login. */
export async function openAsStranger(browser, url) {
  const page = await browser.newPage({
    javaScriptEnabled: false,
    viewport: {width: 360, height: 800},
  });
  await page.goto(url);
  return page;
}

export const findField = (stranger, label) =>
  stranger
    .getByLabel(label, {exact: true})
    .or(stranger.getByLabel(`${label} (optional)`, {exact: true}));

/** `answers` has a text, or the label of a choice, by the label of each field. */
export async function sendForm(stranger, answers) {
  for (const [label, answer] of Object.entries(answers)) {
    const field = findField(stranger, label);
    if (await field.locator("option").count()) await field.selectOption({label: answer});
    else await field.fill(answer);
  }
  await press(stranger, "Send");
}

export const readEntryNumber = (stranger) => stranger.locator("#number").textContent();
