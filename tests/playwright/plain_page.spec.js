// SPDX-License-Identifier: Apache-2.0
// What the page leaves out is still within reach, and what it says once is said where it matters.
import {expect} from "@playwright/test";
import {click} from "./button_steps.js";
import {changeSource, goTo} from "./document_steps.js";
import {signIn, test} from "./fixtures.js";
import {follow, openTable} from "./grid.js";

test.use({nodeScript: "licence_register.py"});

const PERMANENT = "All colleagues can read what is not private, and nobody can erase it.";

async function readRoles(node, name) {
  const wallets = Object.values(await node.get("/v1/state/wallets"));
  return wallets.find((one) => one.name === name)?.roles;
}

test("roles take one tick", async ({office, browser, usualRegister: node}) => {
  const dialog = office.getByRole("dialog");
  const box = (name) => dialog.getByRole("checkbox", {name});
  await follow(office, "People and roles");

  await test.step("a person who is there gains only what is ticked", async () => {
    await click(office, "Change: Ines Duarte");
    await box(/^clerk/).check();
    await expect(box(/^Fees/)).not.toBeChecked();
    await box(/^clerk/).uncheck();
    await box("All tables").check();
    await click(dialog, "Save");
    await expect
      .poll(() => readRoles(node, "Ines Duarte"))
      .toEqual(["reads_fees", "reads_holders", "reads_licences", "trainee"]);
  });

  await test.step("the folded roles of the server stay", async () => {
    await click(office, "Change: Anna Lindqvist");
    await expect(dialog.getByText("Miner")).toBeHidden();
    await box(/^Fees/).uncheck();
    await expect(dialog).toContainText(/Nobody could then see the private values.*Fees/);
    await box(/^Fees/).check();
    await box(/^officer/).uncheck();
    await click(dialog, "Save");
    await expect.poll(() => readRoles(node, "Anna Lindqvist")).not.toContain("officer");
    expect(await readRoles(node, "Anna Lindqvist")).toEqual(
      expect.arrayContaining(["admin", "miner", "witness"]),
    );
  });

  await test.step("a new clerk reads her tables, but none with reading rights", async () => {
    const visitor = await browser.newPage();
    await visitor.goto(`${node.url}/#welcome/join`);
    await visitor.getByLabel("Your name").fill("Nora Quill");
    for (const field of ["passphrase", "again"])
      await visitor.locator(`input[name=${field}]`).fill("a passphrase of my own");
    await click(visitor, "Make it and save the file");
    await click(office, "It is the same");
    await box(/^Licences/).check();
    await box(/^clerk/).check();
    await expect(box(/^Fees/)).toBeChecked();
    await box(/^clerk/).uncheck();
    await expect(box(/^Fees/)).not.toBeChecked();
    await expect(box(/^Licences/)).toBeChecked();
    await box(/^clerk/).check();
    await click(dialog, "Let in");
    await expect
      .poll(() => readRoles(node, "Nora Quill"))
      .toEqual(["clerk", "reads_fees", "reads_licences"]);
  });
});

test("a record and its forms", async ({office, browser, usualRegister: node}) => {
  const [main, dialog] = [office.locator("main"), office.getByRole("dialog")];

  await test.step("a correction warns only once a permanent value changes", async () => {
    await goTo(office, "records/licences/L002");
    await click(office.locator(".head"), "Correct");
    await dialog.getByLabel("Issued", {exact: true}).fill("2013-04-01");
    await expect(dialog).not.toContainText(PERMANENT);
    await dialog.getByLabel("Trade").selectOption("Taxi");
    await expect(dialog.getByText(PERMANENT)).toBeInViewport();
    await expect(dialog.getByLabel("Trade")).toHaveAccessibleDescription(/required, not private/);
    await click(dialog, "Cancel");
  });

  await test.step("a linked table without rows is in the menu Add", async () => {
    await goTo(office, "records/holders/H100");
    await click(main, "Add");
    await expect(main.getByRole("heading", {name: "Licences"})).toHaveCount(0);
    await click(office.locator(":popover-open"), "Add licence");
    await dialog.getByLabel("Licence no.").fill("L100");
    await dialog.getByLabel("Trade").selectOption("Taxi");
    await click(dialog, "Save");
    await expect(main.locator(".linked tbody tr")).toHaveText([/L100/]);
    await expect(main.getByRole("button", {name: "Add", exact: true})).toHaveCount(0);
  });

  await test.step("the history has its blocks under Details", async () => {
    const block = main.getByRole("link", {name: /^block \d+$/});
    await expect(main.locator(".history")).toContainText("added this record");
    await expect(block).toHaveCount(0);
    await click(main, "Details");
    await expect(block).toHaveCount(1);
  });

  await test.step("others see neither an empty table on Home, nor a hidden column", async () => {
    const table =
      "collection doors { key id: string(1..9); note?: private string(1..9); create by clerk; update by trainee; }";
    await changeSource(node, "collection fees", `${table}\ncollection fees`);
    await follow(office, "Home");
    await expect(main.locator(".tables")).toContainText("Doors");
    const ines = await browser.newPage();
    await signIn(ines, {...node, walletFile: `${node.folder}/Ines Duarte.jwe`});
    await expect(ines.locator("nav.side > ul", {hasText: "Holders"})).toContainText("Doors");
    await expect(ines.locator(".tables b")).toHaveText(["Holders"]);
    await goTo(ines, "records/holders/H001");
    await expect(ines.locator(".linked th[scope=col], .linked thead th")).toHaveText([
      "Licence no.",
      "Trade",
    ]);
  });

  await test.step("the grid warns of a text that is not private", async () => {
    await openTable(office, "Doors");
    await main.locator("tr.new [data-column='0']").click();
    await office.keyboard.type("D1");
    await expect(main).toContainText(PERMANENT);
    await office.keyboard.press("Escape");
  });

  await test.step("a page for one table begins with the one from which she came", async () => {
    await openTable(office, "Licences");
    await follow(office, "Rights", {exact: true});
    await expect(main.locator("thead th")).toHaveText(["Role", "Licences"]);
    await click(main, "New role");
    await expect(dialog.getByLabel("Table for its first rights")).toHaveValue("licences");
    await click(dialog, "Cancel");
  });

  await test.step("Settings has the backups, and leads to further sites", async () => {
    await expect(office.locator("nav.side [href='#network']")).toHaveCount(0);
    await goTo(office, "settings");
    await expect(main.getByRole("heading", {name: "Backups"})).toBeVisible();
    await main.getByRole("link", {name: "Show how"}).click();
    await expect(main.locator(".survival")).toContainText("/#welcome/organisation/");
  });
});
