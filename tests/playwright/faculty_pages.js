// SPDX-License-Identifier: Apache-2.0
// How the people of a faculty use its pages.
import {expect} from "@playwright/test";
import {signIn} from "./fixtures.js";
import {waitUntilSaved} from "./grid.js";

export const button = (within, name) => within.getByRole("button", {name, exact: true});
export const click = (within, name) => button(within, name).click();
export const dialogOf = (page) => page.getByRole("dialog");
export const see = (page, text) => expect(page.locator("main")).toContainText(text);
export const go = (page, address) => page.goto(new URL(`#${address}`, page.url()).href);
export const linked = (page, name) =>
  page.locator("section", {has: page.getByRole("heading", {name, level: 2})}).locator("tbody tr");
export const fact = (page, label) =>
  page.locator(".facts.members > div", {has: page.getByText(label, {exact: true})}).locator("dd");
export const resultOf = (...key) => `records/results/${encodeURIComponent(JSON.stringify(key))}`;
export const expectMenu = (page, names) => expect(page.locator(".side > ul a")).toHaveText(names);

export async function openTab({openPage, node}, name, time) {
  const page = await openPage();
  if (time) await page.clock.setSystemTime(time);
  await signIn(page, {...node, walletFile: `${node.folder}/${name}.jwe`});
  return page;
}

/** Fills in the open form by its labels, and sends it.  A refused form is closed. */
/** The page can propose a person's own record between selecting the old text and typing. */
const fillText = (field, text) =>
  expect(async () => {
    await field.fill(text);
    const found = await field.inputValue();
    expect(found === text || !found.endsWith(text)).toBe(true);
  }).toPass();

export async function submit(page, values = {}, refusal = "") {
  const dialog = dialogOf(page);
  for (const [label, value] of Object.entries(values)) {
    const field = dialog
      .getByLabel(label, {exact: true})
      .and(page.locator("input, select, textarea"));
    const type = await field.evaluate((element) => element.type);
    if (type === "select-one") await field.selectOption({label: value});
    else if (type === "file") await field.setInputFiles(value);
    else await fillText(field, value);
  }
  await dialog.locator("footer button:not([type=button])").click();
  if (refusal) {
    await expect(dialog).toContainText(refusal);
    await click(dialog, "Cancel");
  }
  await expect(dialog).toBeHidden();
  await waitUntilSaved(page);
}

export async function act(page, address, label, values, refusal) {
  await go(page, address);
  await click(page.locator("main"), label);
  await submit(page, values, refusal);
}
