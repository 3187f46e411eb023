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

export async function takePicture(page, name) {
  const folder = process.env.PAGE_SCREENSHOTS;
  if (folder) await page.screenshot({path: `${folder}/${name}.png`});
}

export const paste = (page, plain, html = "") =>
  page.evaluate(
    (flavours) => {
      const clipboardData = new DataTransfer();
      for (const [type, text] of Object.entries(flavours))
        clipboardData.setData(`text/${type}`, text);
      document.activeElement.dispatchEvent(
        new ClipboardEvent("paste", {clipboardData, bubbles: true}),
      );
    },
    {plain, html},
  );

/** Follows a link of the menu, also one in a group or under "Other pages". */
export async function follow(page, name, {exact = false} = {}) {
  const menu = page.locator("nav.side");
  const link = menu.getByRole("link", {name, exact, includeHidden: true});
  await expect(link).toBeAttached();
  if (await link.isHidden()) await link.locator("xpath=ancestor::details/summary").click();
  await link.click();
}

/** Follows a link under "More" on the page of a record. */
export async function followUnderMore(page, name) {
  const head = page.locator(".head");
  const link = head.getByRole("link", {name, exact: true, includeHidden: true});
  await expect(link).toBeAttached();
  await head.getByRole("button", {name: "More"}).click();
  await link.click();
}

/** Begins a row that refers to the open record.  A table without such rows is in the menu Add. */
export async function addLinked(page, name) {
  const parts = page.locator(".record-parts");
  const button = parts.getByRole("button", {name, exact: true, includeHidden: true});
  await expect(button).toBeAttached();
  if (await button.isHidden()) await parts.getByRole("button", {name: "Add", exact: true}).click();
  await button.click();
}

export async function openTable(page, name) {
  await follow(page, name, {exact: true});
  await expect(page.getByRole("grid", {name})).toBeVisible();
}

/** Rights and Change the register show one table at a time.  A register with one has no choice. */
export async function showTable(page, name) {
  const [field, heading] = [
    page.locator("main").getByLabel("Table", {exact: true}),
    page.locator("main :is(section > h2, thead th)").getByText(name, {exact: true}),
  ];
  await field.or(heading).first().waitFor();
  if (await field.isVisible()) await field.selectOption({label: name});
}

export async function typeInto(page, key, heading, text) {
  await (await findCell(page, key, heading)).click();
  await page.keyboard.type(text);
  await page.keyboard.press("Control+Enter");
}

export async function expectCell(page, key, heading, text) {
  await expect(page.locator("[data-entry]")).toHaveCount(0);
  await expect(await findCell(page, key, heading)).toHaveText(text);
}

export const waitUntilSaved = (page) =>
  expect(page.locator(".me .state")).toHaveAttribute("data-state", /final|alone/);
