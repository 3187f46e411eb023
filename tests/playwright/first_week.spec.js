// SPDX-License-Identifier: Apache-2.0
// The first week of a licensing office, with the defaults and without a line of source.
import {readFile} from "node:fs/promises";
import {expect} from "@playwright/test";
import {applyChange, chooseInHeading} from "./columns.js";
import {test} from "./fixtures.js";
import {expectCell, followUnderMore, openTable, takePicture, typeInto} from "./grid.js";

test.use({nodeScript: "licensing_office.py"});

const click = (within, name) => within.getByRole("button", {name, exact: true}).click();

test("the register does all that the workbook did", async ({office, usualRegister: node}) => {
  const dialog = office.getByRole("dialog");
  const keys = office.locator("tr.record th a");

  await test.step("the workbook becomes a register", async () => {
    await office.locator("nav.side").getByRole("link", {name: "New register"}).click();
    await office.locator("input[type=file]").setInputFiles(`${node.folder}/Licensing.xlsx`);
    const published = office.locator("section", {hasText: "What is not private"});
    for (const choice of ["Harbour", "Market stall", "Expired", "Transfer", "Failed"])
      await expect(published).toContainText(choice);
    await click(office, "Adjust: Rights and history");
    await office.getByText("Different roles for some tables").click();
    await office.getByLabel("Role for Invoices").fill("cashier");
    await expect(office.getByLabel("Writes (cashier)").and(office.locator(":checked"))).toHaveCount(
      1,
    );
    await office.getByLabel("will never be private").check();
    await click(office, "Create and import");
    await expect(office.getByText("The register is ready.")).toBeVisible();
    for (const saved of ["Holders: 100", "Licences: 200", "Invoices: 150", "Inspections: 50"])
      await expect(office.locator("main")).toContainText(`${saved} rows are saved.`);
    await expect(office.locator("nav.side")).toContainText(
      /Holders.*Licences.*Invoices.*Inspections/,
    );
    expect((await node.get("/v1/functions/update_invoice")).roles).toEqual(["cashier"]);
    expect((await node.get("/v1/functions/update_licence")).roles).toEqual(["clerk"]);
    expect(JSON.stringify(await node.get("/v1/state/licences/L001"))).not.toMatch(/Granted|2025-/);
  });

  await test.step("a status must be one of the drop-down", async () => {
    await openTable(office, "Licences");
    await expectCell(office, "L001", "Expires", "2 Feb 2026");
    await typeInto(office, "L010", "Status", "Grnated");
    await expect(office.locator(".bubble.bad")).toBeVisible();
    await click(office, "Discard");
    await expectCell(office, "L010", "Status", "Applied");
  });

  await test.step("a choice is added in the heading", async () => {
    await chooseInHeading(office, "Status", "Edit the choices");
    await dialog.getByLabel("New choices").fill("Revoked");
    await applyChange(office, "Status in Licences gets the choice Revoked.");
    await typeInto(office, "L002", "Status", "Revoked");
    await expectCell(office, "L002", "Status", "Revoked");
  });

  await test.step("a search finds the holder's name", async () => {
    await office.locator("main").getByRole("searchbox").fill("Omar Okafor");
    await expect(keys).toHaveText(["L056", "L156"]);
    await office.locator("main").getByRole("searchbox").clear();
  });

  await test.step("a paid invoice loses its balance", async () => {
    await openTable(office, "Invoices");
    await expectCell(office, "L005", "Balance", "150.75");
    await typeInto(office, "L005", "Paid", "150.75");
    await expectCell(office, "L005", "Balance", "0.00");
  });

  await test.step("a licence gets a second invoice", async () => {
    await office.goto(`${node.url}/#records/licences/L005`);
    await office.getByRole("button", {name: /^Add invoice/}).click();
    await dialog.getByRole("textbox", {name: "Due"}).fill("2026-01-15");
    await dialog.getByLabel("Amount").fill("999");
    await dialog.locator("button.main").click();
    const invoices = office.locator("section", {hasText: /^Invoices/}).locator("tbody tr");
    await expect(invoices).toHaveCount(2);
    await expect(invoices.filter({hasText: /999.00.*999.00/})).toBeVisible();
  });

  await test.step("open balances need attention", async () => {
    await openTable(office, "Invoices");
    await click(office.locator(".head"), "More");
    await office.getByRole("link", {name: "Change the register"}).click();
    await click(office, "Add a view: Invoices");
    await office.getByLabel("Name of the view").fill("Unpaid");
    await office.getByLabel("Its records need attention").check();
    await office.getByLabel("Column", {exact: true}).selectOption("Balance");
    await click(office, "Add a sign-off: Invoices");
    await office.getByLabel("Role of those who sign").fill("clerk");
    await office.getByLabel("The signer must not").uncheck();
    await click(office, "Apply the change");
    await expect(office.getByText("The register is changed.")).toBeVisible();
    await office.goto(`${node.url}/#home`);
    await expect(office.locator("section", {hasText: "Needs attention"})).toContainText(
      /Unpaid.*30|30.*Unpaid/,
    );
  });

  await test.step("a sign-off says that it covers only the inputs", async () => {
    await office.goto(`${node.url}/#records/invoices/5`);
    await office.locator("main").getByRole("button", {name: /^Sign/}).click();
    await expect(dialog).toContainText("not what is calculated from them: Balance.");
    await click(dialog, "Cancel");
  });

  await test.step("the balances are sorted, grouped and drawn", async () => {
    await openTable(office, "Invoices");
    await click(office, "Balance");
    await click(office, /^Balance/);
    await expect(keys.first()).toHaveText("151");
    await expect(office.locator("tfoot")).toContainText("5,824.50");
    await click(office, "Group by");
    await click(office, "Due (year)");
    await click(office, "Chart");
    await expect(office.locator(".ct-bar")).toHaveCount(2);
  });

  await test.step("the export and the printout have the balances", async () => {
    await click(office.locator(".head"), "More");
    const [file] = await Promise.all([office.waitForEvent("download"), click(office, "Export")]);
    const lines = (await readFile(await file.path(), "utf8")).trim().split("\n");
    expect(lines).toHaveLength(152);
    expect(lines[1]).toMatch(/999.00.*999.00/);
    await office.evaluate(() => (window.print = () => {}));
    await office.keyboard.press("Control+p");
    await expect(office.locator(".printout [data-name=Balance]").last()).toHaveText("Sum 5,824.50");
  });

  await test.step("all of it outlasts a restart", async () => {
    await node.restart();
    await openTable(office, "Licences");
    await expectCell(office, "L002", "Status", "Revoked");
    await office.goto(`${node.url}/#views/invoices/Unpaid`);
    await expect(office.locator(".pages")).toContainText("of 30");
    await expect(office.locator("tfoot")).toContainText("5,824.50");
  });

  await test.step("a web address is a link in its record", async () => {
    const address = "https://example.org/contact";
    await openTable(office, "Holders");
    await typeInto(office, "H005", "Email", address);
    await expectCell(office, "H005", "Email", address);
    await office.goto(`${node.url}/#records/holders/H005`);
    await expect(office.locator(`a[href="${address}"]`)).toHaveAttribute(
      "rel",
      "noopener noreferrer",
    );
    await takePicture(office, "link");
  });

  await test.step("an erasure warns of the totals, and is then counted apart", async () => {
    await followUnderMore(office, "All data");
    await click(office, "Erase…");
    await expect(dialog).toContainText(/changes totals and balances.*Invoices \(Amount, Paid\)/);
    await takePicture(office, "erasure");
    await click(dialog, "Erase the data");
    await expect(dialog).toBeHidden();
    await office.goto(`${node.url}/#home`);
    await expect(office.locator(".tables .view")).toHaveText("Unpaid 28");
    await expect(office.locator(".todo")).toContainText("28 records are waiting.");
    await expect(office.locator("nav.side .count")).toHaveText(["28", "28"]);
    await office.locator(".tables .view").click();
    await expect(office.getByText("Erased records that are not counted here: 3.")).toBeVisible();
    await takePicture(office, "partial_count");
    await office.goto(`${node.url}/#home`);
  });

  await test.step("values that cannot be read give no number", async () => {
    const {wallet} = await node.get("/v1/status");
    const change = {action: "set_roles", wallet, give: [], take: ["reads_invoices"]};
    await node.cli("submit", "--final", JSON.stringify(change));
    await expect(office.locator(".tables .view")).toHaveText("Unpaid");
    await office.locator(".tables .view").click();
    await expect(office.getByText("depends on values that you cannot see")).toBeVisible();
    await expect(office.locator(".pages")).not.toContainText("0 records");
    await openTable(office, "Invoices");
    await expect(office.locator("tfoot")).toContainText("Sum – hidden from you");
    await takePicture(office, "hidden_total");
  });
});
