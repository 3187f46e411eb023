// SPDX-License-Identifier: Apache-2.0
// What a clerk does with documents, on a page of Playwright.  Tables have their names in the source.
import {readFileSync, writeFileSync} from "node:fs";
import {followUnderMore} from "./grid.js";
const click = (within, name) => within.getByRole("button", {name, exact: true}).click();

export const goTo = (page, address) => page.goto(new URL(`#${address}`, page.url()).href);

/** Registers the next version of the contract of licence_register.py. */
export async function changeSource(node, old, next) {
  const path = `${node.folder}/licensing.jot`;
  const source = readFileSync(path, "utf8").replace(/(?<=version )\d+/, (last) => Number(last) + 1);
  writeFileSync(path, source.replace(old, next));
  await node.cli("contract", "register", path);
}

/** The admin registers the contract.  One who belongs to no organisation can then write. */
export async function setUpDocuments(page, table) {
  await goTo(page, `documents/${table}`);
  await click(page, "Set up documents");
  await page.getByRole("button", {name: "Who may write"}).waitFor();
}

export async function allowWriting(page, table, person) {
  await goTo(page, `documents/${table}`);
  await click(page, "Who may write");
  await page.getByRole("dialog").getByLabel(person).check();
  await submitDialog(page, "Save");
}

async function submitDialog(page, action) {
  await click(page.getByRole("dialog"), action);
  await page.getByRole("dialog").waitFor({state: "hidden"});
}

async function insertTable(page, group, {table, columns}) {
  await click(group, "Table");
  const dialog = page.getByRole("dialog");
  await dialog.getByLabel("Linked rows").selectOption({label: table});
  for (const column of columns) await dialog.getByLabel(column, {exact: true}).check();
  await submitDialog(page, "Insert");
}

/**
 * Adds to the part Letterhead, Address or Text.  An item is a text, `{field}` or `{optional}` with
 * the label of a field, `{press}` with Bold or Heading, or `{table, columns}`.
 */
export async function writePart(page, name, items) {
  const group = page.getByRole("group", {name, exact: true});
  await group.getByRole("textbox").press("Control+End");
  for (const item of items) {
    if (typeof item === "string") await page.keyboard.type(item);
    else if (item.press) await click(group, item.press);
    else if (item.table) await insertTable(page, group, item);
    else {
      await click(group, item.field ? "Field" : "Optional field");
      await click(page.locator(":popover-open"), item.field ?? item.optional);
    }
  }
}

/** Leaves the editor open.  `parts` has the items of `writePart` under the name of each part. */
export async function writeWording(page, table, {name, locale = "en-GB", ...parts}) {
  await goTo(page, `documents/${table}`);
  await page.getByRole("link", {name: "New wording"}).click();
  await page.getByLabel("Name of the wording").fill(name);
  await page.getByLabel("Language of the document").selectOption(locale);
  for (const [part, items] of Object.entries(parts)) await writePart(page, part, items);
}

export async function saveWording(page, action = "Save") {
  await click(page, action);
  await page.getByRole("link", {name: "New wording"}).waitFor();
}

export async function chooseLogo(page, text) {
  const svg = `<svg xmlns="http://www.w3.org/2000/svg" width="180" height="60">
    <circle cx="30" cy="30" r="26" fill="teal"/><text x="66" y="40" font-size="28">${text}</text></svg>`;
  await click(page, "Change the logo");
  const dialog = page.getByRole("dialog");
  const file = {name: "logo.svg", mimeType: "image/svg+xml", buffer: Buffer.from(svg)};
  await dialog.locator("input[type=file]").setInputFiles(file);
  await dialog.locator("img").waitFor();
  await submitDialog(page, "Save");
}

export const findDocuments = (page) => page.locator("article.document");

/** Goes from a record to its document, and returns that. */
export async function openDocument(page, table, key, wording) {
  await goTo(page, `records/${table}/${encodeURIComponent(key)}`);
  await page.locator(".record-page").waitFor();
  await followUnderMore(page, "Documents");
  await page.getByLabel("Wording", {exact: true}).selectOption({label: wording});
  return findDocuments(page);
}

/** Ticks all rows of the open list, and asks for their documents. */
export async function openAllDocuments(page) {
  await page.getByRole("checkbox", {name: "Select all that match"}).click();
  await click(page.locator(".bulk"), "Documents");
}

/** Returns the number of pages.  The file stays in the folder PAGE_SCREENSHOTS, if that is set. */
export async function printToPdf(page, name) {
  const folder = process.env.PAGE_SCREENSHOTS;
  const path = folder && `${folder}/${name}.pdf`;
  const pdf = await page.pdf({preferCSSPageSize: true, displayHeaderFooter: true, path});
  return pdf.toString("latin1").match(/\/Type \/Page\b/g).length;
}
