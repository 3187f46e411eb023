// SPDX-License-Identifier: Apache-2.0
// What a clerk does with buttons, on a page of Playwright.  Tables have their names in the source.
import {expect} from "@playwright/test";
import {goTo} from "./document_steps.js";

export const click = (within, name) => within.getByRole("button", {name, exact: true}).click();

/** The admin registers the contract.  One who belongs to no organisation can then define buttons. */
export async function setUpButtons(page, table) {
  await goTo(page, `buttons/${table}`);
  await click(page, "Set up buttons");
  await page.getByRole("button", {name: "Who may define"}).waitFor();
}

async function fillFormulas(page, group, formulas) {
  await group.waitFor();
  for (const [label, formula] of Object.entries(formulas)) {
    const field = group.getByRole("textbox", {name: label, exact: true});
    if ((await field.count()) === 0) {
      await click(group, "Set a column");
      await click(page.locator(":popover-open"), label);
      await expect(field).toBeFocused();
    }
    await field.fill(formula);
  }
}

/** Leaves the open table for its buttons, so that a new one proposes the table's condition. */
export async function openButtons(page) {
  await click(page.locator(".head"), "More");
  await click(page.locator(":popover-open"), "Buttons");
  await page.getByRole("link", {name: "New button"}).waitFor();
}

/**
 * Leaves the editor open.  `set` has the formulas by the labels of their columns, and `add` has such
 * formulas under the label of each link, such as "Fees (Licence)".  `letter` names a wording.
 */
export async function defineButton(page, table, {name, set = {}, add = {}, certificate, letter}) {
  await goTo(page, `buttons/${table}`);
  await page.getByRole("link", {name: "New button"}).click();
  await page.getByLabel("Name of the button").fill(name);
  await fillFormulas(page, page.getByRole("group", {name: "Changes of the record"}), set);
  for (const [at, [link, formulas]] of Object.entries(add).entries()) {
    await click(page, "Add a linked record");
    await click(page.locator(":popover-open"), link);
    await fillFormulas(page, page.getByRole("group", {name: /^New: /}).nth(at), formulas);
  }
  if (certificate) await page.getByLabel("Issue the certificate again").check();
  if (letter) await page.getByLabel("Open a letter").selectOption({label: letter});
}

export async function saveButton(page) {
  await click(page, "Save");
  await page.getByRole("link", {name: "New button"}).waitFor();
}

/** The lines of the preview, in the dialog of a button. */
export const findChanges = (page) => page.locator(".button-run tbody tr");

/** Confirms the preview as soon as it is there. */
export async function confirmButton(page, name) {
  await findChanges(page).first().waitFor();
  await click(page.locator("dialog footer"), name);
}

/** Includes the records that have a row like those of the button already. */
export async function includeRecent(page) {
  await click(page.getByRole("dialog"), "Tick all");
  await click(page.getByRole("dialog"), "Include the ticked records");
}
