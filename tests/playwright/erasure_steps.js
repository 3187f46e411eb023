// SPDX-License-Identifier: Apache-2.0
// The steps with which an office keeps a period of retention.
import {expect} from "@playwright/test";
import {click} from "./button_steps.js";
import {goTo} from "./document_steps.js";
import {follow, showTable, takePicture} from "./grid.js";

const VIEW = "Ended six years ago";

/** An admin adds the view "Ended six years ago" to the register `licensing`, and opens it. */
export async function addRetentionView(page, table, column) {
  await goTo(page, "design/licensing");
  await showTable(page, table);
  await click(page, `Add a view: ${table}`);
  await page.getByLabel("Name of the view").fill(VIEW);
  await page.getByLabel("Column", {exact: true}).selectOption(column);
  await page.getByLabel("Or years ago").fill("6");
  await expect(page.getByLabel("Plus days")).toHaveValue("-2192");
  await expect(page.locator(".sentences").first()).toContainText(VIEW);
  await takePicture(page, "retention_view");
  await click(page, "Apply the change");
  await expect(page.getByText("The register is changed.")).toBeVisible();
  await follow(page, VIEW);
}

/** Opens the dialog for one row of the open table, or for all. */
export async function startErasure(page, key) {
  if (key) await page.locator("tr.record", {hasText: key}).getByRole("checkbox").check();
  else await page.getByRole("checkbox", {name: "Select all that match"}).click();
  await click(page, "More actions");
  await click(page, "Erase with all linked records");
}
