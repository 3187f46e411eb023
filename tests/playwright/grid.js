// SPDX-License-Identifier: Apache-2.0
import {expect} from "@playwright/test";

export async function findCell(page, key, heading) {
  const grid = page.getByRole("grid");
  const column = await grid.locator("thead th", {hasText: heading}).getAttribute("data-column");
  return grid.locator("tr.record", {hasText: key}).locator(`[data-column="${column}"]`);
}

export async function saveWithReason(page, reason) {
  const dialog = page.getByRole("dialog");
  await dialog.getByLabel("Reason").fill(reason);
  await dialog.getByRole("button", {name: /^Save/}).click();
  await expect(dialog).toBeHidden();
}
