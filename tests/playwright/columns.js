// SPDX-License-Identifier: Apache-2.0
import {expect} from "@playwright/test";

/** Chooses an item in the menu of a column. */
export async function chooseInHeading(page, column, item) {
  await page.getByRole("button", {name: `Options: ${column}`, exact: true}).click();
  await page.locator(":popover-open").getByRole("button", {name: item}).click();
}

/** Expects exactly these sentences in the open dialog, and applies the change. */
export async function applyChange(page, ...sentences) {
  const dialog = page.getByRole("dialog");
  await expect(dialog.locator(".sentences[aria-live] li")).toHaveText(sentences);
  await dialog.getByRole("button", {name: "Apply the change"}).click();
  await expect(dialog).toBeHidden();
}

export async function chooseType(page, column, type) {
  await chooseInHeading(page, column, "Change the type");
  await page.getByLabel("New type").selectOption(type);
}

export async function finishConversion(page) {
  const dialog = page.getByRole("dialog");
  const begin = dialog.getByRole("button", {name: "Change the type", exact: true});
  await expect(dialog).toContainText("Programs and SQL queries must use");
  await expect(begin).toBeDisabled();
  await dialog.getByLabel("I have read this").check();
  await expect(begin).toBeEnabled();
  await begin.click();
  await expect(dialog).toContainText("The type is changed.");
  await dialog.locator("footer").getByRole("button", {name: "Close", exact: true}).click();
}
