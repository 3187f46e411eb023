// SPDX-License-Identifier: Apache-2.0
// An office lets a program use its register, and publishes a list, without a line of source.
import {execFile} from "node:child_process";
import {writeFile} from "node:fs/promises";
import {promisify} from "node:util";
import {expect} from "@playwright/test";
import {chooseInHeading} from "./columns.js";
import {signIn, test} from "./fixtures.js";
import {follow, openTable, takePicture} from "./grid.js";

const SHOP = "<b>Shop</b> 'n' more";
const TRADE = `<i>Inn</i> 'n' "$(echo bar)"`;
const HARBOUR = `contract harbour version 1;
collection boats { key id: string(1..20); seats: int; note?: string(1..40); check seats > 3; create; update; }`;

const click = (within, name) => within.getByRole("button", {name, exact: true}).click();
const runShell = async (command) => (await promisify(execFile)("sh", ["-c", command])).stdout;
const runJson = async (command) => JSON.parse(await runShell(command));

async function copy(page, name) {
  const group = page.getByRole("group", {name, exact: true});
  await group.getByRole("button").click();
  const readClipboard = () => page.evaluate(() => navigator.clipboard.readText());
  await expect.poll(readClipboard).toBe(await group.locator("code").textContent());
  return readClipboard();
}

async function chooseInMenu(page, item) {
  await click(page.locator("main"), "More");
  await click(page.locator(":popover-open"), item);
}

async function finishDialog(page, button) {
  await click(page.locator("dialog footer"), button);
  await expect(page.getByRole("dialog")).toBeHidden();
}

/** Returns the key, and the request that the dialog shows with it. */
async function takeKey(page) {
  const key = await copy(page, "API key");
  const request = await copy(page, "Try it in a terminal");
  await takePicture(page, "sharing_key");
  await finishDialog(page, "Close");
  const stored = await page.evaluate(() =>
    JSON.stringify([localStorage, sessionStorage, document.cookie]),
  );
  expect(page.url() + stored + (await page.content())).not.toContain(key);
  return {key, request};
}

async function createAccount(page) {
  await click(page, "New service account");
  await click(page, "Create and show the key");
  await expect(page.getByRole("dialog")).toContainText("Enter the name of the program.");
  await page.getByLabel("Name of the program").fill(SHOP);
  const roles = page.getByRole("dialog").getByRole("checkbox");
  await expect(page.getByRole("dialog").getByRole("checkbox", {checked: true})).toHaveCount(0);
  for (const role of await roles.all()) if (await role.isVisible()) await role.check();
  await takePicture(page, "sharing_new_account");
  await click(page, "Create and show the key");
  return takeKey(page);
}

/** Runs the four requests of a table.  Returns the record that they add and change. */
async function runRequests(page, table, key, {isNumbered = false} = {}) {
  await openTable(page, table);
  await chooseInMenu(page, "Use from a program");
  await page.getByLabel("API key").fill(key);
  const {total} = await runJson(await copy(page, "Read the records"));
  const added = await runJson(await copy(page, "Add a record"));
  expect(added).toHaveProperty("_key");
  await expect(page.locator("dialog .note")).toHaveCount(0);
  if (isNumbered) await page.getByLabel("Key of the record").fill(added._key);
  const changed = await runJson(await copy(page, "Change a record"));
  expect(changed).toMatchObject({_key: added._key, revision: added.revision + 1});
  expect((await runJson(await copy(page, "Read the records"))).total).toBe(total + 1);
  const csv = await runShell(await copy(page, "Get the whole table as CSV"));
  expect(csv).toContain(added._key);
  expect(csv).not.toContain("#withheld");
  await takePicture(page, `sharing_requests_${table}`);
  await finishDialog(page, "Close");
  return changed;
}

test("the usual register is shared", async ({office, usualRegister: node}) => {
  const dialog = office.getByRole("dialog");
  await follow(office, "Service accounts");
  const {key} = await createAccount(office);
  await runRequests(office, "Members", key);

  await test.step("the filter of a list becomes the condition", async () => {
    await click(office, "Filter");
    await dialog.getByLabel("Column").selectOption("Section");
    await dialog.getByLabel("Rowing").check();
    await finishDialog(office, "Apply");
    await chooseInMenu(office, "Publish");
    await dialog.getByLabel("Name (private)", {exact: true}).check();
    await takePicture(office, "sharing_filter");
    await finishDialog(office, "Apply the change");
    await expect(office.locator("main")).toContainText("which has 65 records");
  });

  await test.step("an example passes the checks of its table, or says that it fails", async () => {
    await writeFile(`${node.folder}/harbour.jot`, HARBOUR);
    await node.cli("contract", "register", `${node.folder}/harbour.jot`);
    await openTable(office, "Boats");
    await chooseInMenu(office, "Use from a program");
    await expect(dialog).toContainText("Adapt the values first");
    await finishDialog(office, "Close");
    await node.cli("submit", "create_boat", "record.id=B1", "record.seats=4", "--final");
    await runRequests(office, "Boats", key);
  });
});

test.describe("an office from setup", () => {
  test.use({nodeScript: "sharing_office.py"});

  test("serves a program and strangers", async ({office, browser, usualRegister: node}) => {
    const dialog = office.getByRole("dialog");
    const main = office.locator("main");
    const keyRows = office.getByRole("region", {name: SHOP}).locator("tbody tr");
    const preview = office.getByRole("region", {name: "What strangers see"});
    const link = `${node.url}/published/licences/List%20of%20Licences`;
    const readStatus = async () => (await fetch(link)).status;
    const addresses = [];
    office.on("request", (request) => addresses.push(request.url()));

    await test.step("the workbook becomes a register", async () => {
      await follow(office, "New register");
      await office.locator("input[type=file]").setInputFiles(`${node.folder}/Licensing.xlsx`);
      await office.getByLabel("will never be private").check();
      await click(office, "Create and import");
      await expect(office.getByText("The register is ready.")).toBeVisible();
    });

    const first = await test.step("a new account reads private values", async () => {
      await follow(office, "Service accounts");
      await click(office, "Prepare service accounts");
      const made = await createAccount(office);
      expect(await runShell(made.request)).toContain("holder1@example.org");
      return made;
    });

    await test.step("the preview comes first, and equals the page of a stranger", async () => {
      await openTable(office, "Licences");
      await chooseInMenu(office, "Publish");
      await click(dialog, "Add a condition");
      await dialog.getByLabel("Column", {exact: true}).selectOption("Status");
      await dialog.getByLabel("Value", {exact: true}).selectOption("Granted");
      await dialog.getByLabel("Trade (private)").check();
      await expect(dialog).toContainText("This publishes the private columns Trade");
      await takePicture(office, "sharing_publish");
      await finishDialog(office, "Apply the change");
      await expect(preview).toContainText("which has 160 records");
      await expect(preview.locator("thead th")).toHaveText(["Licence no.", "Holder", "Trade"]);
      await takePicture(office, "sharing_preview");
      expect(await readStatus()).toBe(404);
      const cells = await preview.locator("tbody tr > *").allTextContents();

      await click(office, "Switch on");
      expect(await copy(office, "Web page")).toBe(link);
      await takePicture(office, "sharing_links");
      const stranger = await browser.newPage({javaScriptEnabled: false});
      await stranger.goto(link);
      const shown = await stranger.locator("tbody tr > *").allTextContents();
      expect(shown.slice(0, cells.length)).toEqual(cells);
      await takePicture(stranger, "sharing_stranger");
      await stranger.close();
      const download = async (label) => (await fetch(await copy(office, label))).text();
      expect(await download("CSV for spreadsheets")).toContain("L001,H001,Market stall");
      expect(JSON.parse(await download("JSON for programs")).total).toBe(160);
    });

    await test.step("a change of the register asks to switch it on again", async () => {
      await openTable(office, "Licences");
      await chooseInHeading(office, "Trade", "Edit the choices");
      await dialog.getByLabel("New choices").fill(TRADE);
      await expect(dialog).toContainText("switches the published view");
      await click(dialog, "Apply the change");
      await expect(dialog.getByRole("button", {name: "Keep it on"})).toBeVisible();
      await takePicture(office, "sharing_keep_on");
      await finishDialog(office, "Close");
      await expect(main).toContainText("is no longer published");
      await takePicture(office, "sharing_prompt");
      expect(await readStatus()).toBe(404);
      await follow(office, "Home");
      await office.locator(".prompts").getByRole("link", {name: "Look and switch on"}).click();
      await click(office, "Switch on");
      await expect(main).toContainText("Switched on by");
      expect(await readStatus()).toBe(200);
    });

    await test.step("the requests work as copied, and the history names the account", async () => {
      await runRequests(office, "Invoices", first.key, {isNumbered: true});
      const licence = await runRequests(office, "Licences", first.key, {isNumbered: true});
      expect(licence.trade).toBe(TRADE);
      await office.goto(`${node.url}/#records/licences/${licence._key}`);
      await expect(office.locator(".history li", {hasText: SHOP})).toContainText([
        "service account",
        "service account",
      ]);
      await takePicture(office, "sharing_history");
      await follow(office, "People and roles");
      await expect(main.locator("tr", {hasText: SHOP})).toContainText("service account");
    });

    await test.step("the view is switched off, and withdrawn", async () => {
      await follow(office, "Published views");
      await click(office, "Switch off");
      await expect(main).toContainText("Switched off");
      expect(await readStatus()).toBe(404);
      await chooseInMenu(office, "Withdraw");
      await finishDialog(office, "Apply the change");
      await expect(main).toContainText("Nothing is published.");
    });

    await test.step("an existing view gets a calculated column", async () => {
      await openTable(office, "List of Licences");
      await chooseInMenu(office, "Publish");
      await dialog.getByLabel("Holder", {exact: true}).uncheck();
      await dialog.getByLabel("Expires (private)").check();
      await finishDialog(office, "Apply the change");
      await expect(preview.locator("thead th")).toHaveText(["Licence no.", "Expires"]);
      await expect(preview.locator("tbody td").first()).toContainText("2026");
    });

    const second = await test.step("a second key replaces the first", async () => {
      await follow(office, "Service accounts");
      await click(office, "Add a key");
      await dialog.getByLabel("Valid until").fill("2001-01-01");
      await click(dialog, "Add a key");
      await expect(dialog).toContainText("not in the past");
      const year = new Date(node.timeMs).getFullYear() + 1;
      await dialog.getByLabel("Valid until").fill(`${year}-06-30`);
      await click(dialog, "Add a key");
      const made = await takeKey(office);
      await expect(keyRows).toContainText([/No end.*\d:\d\d/, `30 June ${year}No use recorded`]);
      await takePicture(office, "sharing_accounts");
      await keyRows.first().getByRole("button").click();
      await finishDialog(office, "Revoke");
      expect(await runJson(first.request)).toMatchObject({status: 401});
      expect(await runJson(made.request)).toMatchObject({total: 100});
      return made;
    });

    await test.step("after a restore, the key waits for the manager", async () => {
      await office.goto("about:blank");
      await node.cli("backup", `${node.folder}/backup`);
      await node.restore(`${node.folder}/backup`);
      expect(await runJson(second.request)).toMatchObject({status: 403});
      await signIn(office, node);
      await office.locator(".prompts").getByRole("link", {name: "Service accounts"}).click();
      await expect(keyRows).toContainText("Not confirmed");
      await takePicture(office, "sharing_restored");
      await click(office, "Confirm the keys");
      await expect(keyRows).not.toContainText("Not confirmed");
      expect(await runJson(second.request)).toMatchObject({total: 100});
    });

    await test.step("the account is removed, in German", async () => {
      await follow(office, "Settings");
      await click(office, "Deutsch");
      await follow(office, "Dienstkonten");
      await click(office, "Entfernen");
      await takePicture(office, "sharing_german");
      await finishDialog(office, "Entfernen");
      await expect(main).toContainText("Es gibt noch kein Dienstkonto.");
      expect(await runJson(second.request)).toMatchObject({status: 401});
    });

    expect(addresses.join()).not.toContain("jotkey_");
  });
});
