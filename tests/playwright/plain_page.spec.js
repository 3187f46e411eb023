// SPDX-License-Identifier: Apache-2.0
// What the page leaves out is still within reach, and what it says once is said where it matters.
import {expect} from "@playwright/test";
import {expectToFit} from "./budgets.js";
import {click, defineButton, saveButton, setUpButtons} from "./button_steps.js";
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

  await test.step("Home has its warnings first, and then the tables in their groups", async () => {
    const groups = 'labels "x-group" { licences: "Permits"; fees: "Permits"; }';
    await changeSource(node, /$/, groups);
    await follow(office, "Home");
    await main.locator("summary", {hasText: "Permits"}).click();
    await expect(main.locator("details .tables b")).toHaveText(["Fees", "Licences"]);
    await expect(main.locator(".problems, .tables").first()).toContainText(/backup/i);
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

test("what cannot work says so at once, in her words", async ({office, usualRegister: node}) => {
  const [main, dialog] = [office.locator("main"), office.getByRole("dialog")];

  await test.step("the only admin is not offered to revoke herself", async () => {
    await goTo(office, "members");
    await click(office, "Change: Anna Lindqvist");
    await expect(dialog.getByRole("button", {name: /…$/})).toHaveText(["Replace a lost key…"]);
  });

  await test.step("a bad name of a role gets the rule", async () => {
    await dialog.getByLabel("Another role").fill("Bad role!");
    await click(dialog, "Save");
    await expect(dialog).toContainText("Use up to 64 Latin letters, digits and spaces for a role");
    await click(dialog, "Cancel");
  });

  await test.step("a record that is referred to cannot be deleted", async () => {
    await goTo(office, "records/holders/H010");
    await click(main.locator(".head"), "More");
    await click(office.locator(":popover-open"), "Delete");
    await expect(dialog).toContainText("cannot be deleted while a record in Licences refers");
    await expect(dialog.getByRole("button", {name: /^Delete/})).toHaveCount(0);
    await office.keyboard.press("Escape");
  });

  await test.step("a button names the column that its formula cannot fill", async () => {
    await node.cli("submit", "create_holder", "id=H600", "name=Ada Quill");
    await node.cli("submit", "create_licence", "id=L600", "holder=H600", "trade=Taxi");
    await setUpButtons(office, "licences");
    const add = {"Fees (Licence)": {Amount: "Holder.Deposit"}};
    await defineButton(office, "licences", {name: "Charge", add});
    await saveButton(office);
    await goTo(office, "records/licences/L600");
    await click(main, "Charge");
    await expect(dialog.getByText("Amount is missing.", {exact: true})).toBeVisible();
    await expect(dialog.locator("footer .main")).not.toHaveCSS("opacity", "1");
    await click(dialog, "Cancel");
  });

  await test.step("Home does not call an erasure a change", async () => {
    await node.cli("submit", "erase_holder", "id=H600", 'erased=["name"]');
    await goTo(office, "home");
    await expect(main.locator(".feed .details").first()).toHaveText("H600");
  });

  await test.step("a revocation has its own words, and names no block", async () => {
    await node.cli("revoke", "Ines Duarte");
    await expect(main.locator(".feed li").first()).toContainText("revoked a person");
    await goTo(office, "change-log");
    const row = main.locator("tbody tr", {hasText: "Revoked a person"});
    await expect(row).toContainText(/Ines Duarte.*set revoked to Yes/i);
  });

  await test.step("the last witness is not offered for revoking either", async () => {
    await goTo(office, "members");
    await node.cli("roles", "Ivo Petrov", "--give", "admin");
    await expect(main.locator("tr", {hasText: "Ivo Petrov"})).toContainText("Admin");
    await click(office, "Change: Anna Lindqvist");
    await expect(dialog.getByRole("button", {name: /…$/})).toHaveText(["Replace a lost key…"]);
    await click(dialog, "Cancel");
  });
});

test("neither a linked table nor a preview hides a value", async ({
  office,
  usualRegister: node,
}) => {
  const columns = Array.from({length: 12}, (_, index) => `reading_${index + 1}`);
  const declare = (name, rest) => `collection ${name} {
    key id: string(1..9); holder: ref holders; ${rest} create by clerk;
  }`;
  const tables = [
    declare("calls", "note: text(1..5000);"),
    declare("visits", `note: text(1..5000); ${columns.map((name) => `${name}: int;`).join(" ")}`),
  ];
  const view = `view "Visits" = visits publish id, note, ${columns.join(", ")};`;
  await changeSource(node, /$/, [...tables, view].join("\n"));
  const note = "She will bring the missing papers on Monday.\nShe asks for a letter to her bank.";
  const add = (action, ...values) => node.cli("submit", action, "id=A1", "holder=H001", ...values);
  const numbers = columns.map((name) => `${name}=1234567`);
  await add("create_call", `note=${note}`);
  await add("create_visit", `note=${note}`, ...numbers);
  await goTo(office, "records/holders/H001");
  await expect(office.locator(".linked")).toHaveCount(3);
  await expect(office.locator(".facts.members, .linked").first()).toContainText("Quay Street");

  for (const width of [390, 1366]) {
    await office.setViewportSize({width, height: 1400});
    await expectToFit(office, `linked_${width}`);
    expect(await office.locator(".linked .prose .cell").allInnerTexts()).toEqual([note, note]);
  }
  await office.emulateMedia({media: "print"});
  await office.setViewportSize({width: 680, height: 1400}); // A4 without its margins
  await expectToFit(office, "linked_printed");

  await office.emulateMedia({media: "screen"});
  await goTo(office, "published/visits/Visits");
  await expect(office.getByRole("region", {name: "What strangers see"})).toContainText("Monday");
  await expectToFit(office, "published_preview");
});
