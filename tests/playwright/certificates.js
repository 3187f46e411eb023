// SPDX-License-Identifier: Apache-2.0
// The steps from a table to its issued certificates.
import {once} from "node:events";
import {existsSync, readFileSync} from "node:fs";
import {createServer} from "node:http";
import {expect} from "@playwright/test";
import {openTable, takePicture} from "./grid.js";

export const NO_END = "It does not expire";

const click = (within, name) => within.getByRole("button", {name, exact: true}).click();

async function closeDialog(page) {
  await click(page.locator("dialog footer"), "Close");
  await expect(page.getByRole("dialog")).toBeHidden();
}

/** Serves what `jotchain site` writes, and returns its address. */
export async function serveFolder(folder) {
  const server = createServer(({url}, response) => {
    const path = folder + (url === "/" ? "/index.html" : url);
    if (existsSync(path)) response.end(readFileSync(path));
    else response.writeHead(404).end();
  });
  await once(server.listen(0, "127.0.0.1").unref(), "listening");
  return `http://127.0.0.1:${server.address().port}`;
}

/** `verb` is "Add a" or "Change the". */
export async function openCertificateDialog(page, table, verb = "Add a") {
  await openTable(page, table);
  await click(page.locator("main"), "More");
  await page.locator(":popover-open").getByRole("link", {name: "Change the register"}).click();
  await click(page, `${verb} certificate: ${table}`);
  return page.getByRole("dialog");
}

/**
 * An admin does this.  `columns` are labels as the dialog has them: "Holder → Name (private)".
 * `end` is the label of a private or derived date, or else the answer for a table that has dates.
 */
export async function addCertificate(page, table, title, columns, end) {
  const dialog = await openCertificateDialog(page, table);
  await dialog.getByLabel("Title", {exact: true}).fill(title);
  for (const name of columns) await dialog.getByRole("checkbox", {name, exact: true}).check();
  if (end) await dialog.getByLabel("Last day").selectOption(end);
  await expect(dialog.locator(".sentences[aria-live] li")).toHaveText([
    /The certificate of .* is new/,
    ...(end && end !== NO_END ? [/ends on the day in .*, which is not private/] : []),
    /Certify/,
  ]);
  await expect(dialog.getByRole("button", {name: "Apply the change"})).toBeEnabled();
  await takePicture(page, "certificate_dialog");
  await click(dialog, "Apply the change");
  await expect(dialog.locator("[role=status] .note[data-kind=good]").first()).toBeVisible();
  await closeDialog(page);
}

/** An admin does this once.  `collection` is the name of the table in addresses. */
export async function setCertificateSite(page, collection, url = "https://town.example/check") {
  await page.goto(new URL(`#certified/${collection}`, page.url()).href);
  await click(page, "Set the address");
  await page.getByLabel("Address", {exact: true}).fill(url);
  await click(page.getByRole("dialog"), "Save");
  await expect(page.locator("main")).toContainText(url);
}

/** Issues certificates for the ticked rows of the open table, of which `count` need one. */
export async function issueTicked(page, count, ...sentences) {
  const dialog = page.getByRole("dialog");
  await click(page.locator(".bulk"), "More actions");
  await click(page, "Issue certificates");
  await expect(dialog.locator("dd").first()).toHaveText(String(count));
  for (const sentence of sentences) await expect(dialog).toContainText(sentence);
  await takePicture(page, "certificates_ticked");
  await click(dialog, "Issue");
  await expect(dialog).toContainText(`Certificates issued: ${count}`);
  await closeDialog(page);
}

/** Shows the paper of a record's certificate, and returns the address in its QR code. */
export async function copyCertificateLink(page, collection, key) {
  await page.goto(new URL(`#certified/${collection}/new/${key}`, page.url()).href);
  await page.getByRole("link", {name: "Show", exact: true}).click();
  await expect(page.getByRole("img", {name: "QR code"})).toBeVisible();
  await click(page.locator("main"), "Copy");
  return page.evaluate(() => navigator.clipboard.readText());
}
