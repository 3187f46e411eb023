// SPDX-License-Identifier: Apache-2.0
// Each person in a licensing office sees and changes only what their job needs.  The register comes
// from a workbook, with the defaults and without a line of source.
import {readFile} from "node:fs/promises";
import {expect} from "@playwright/test";
import {signIn, test} from "./fixtures.js";
import {expectCell, findCell, openTable, paste, takePicture, typeInto} from "./grid.js";
import {giveRole, setUpCashier, setUpInspector, setUpSteps, setUpTrainee} from "./rights.js";

test.use({nodeScript: "licensing_office.py"});

const [ADMIN, CASHIER, TRAINEE, INSPECTOR] = [
  "Anna Lindqvist",
  "Ivo Petrov",
  "Ines Duarte",
  "Wen Tanaka",
];
const ADVICE = `An admin can give it to you: ${ADMIN}.`;

const button = (within, name) => within.getByRole("button", {name, exact: true});
const click = (within, name) => button(within, name).click();
const headings = (page) => page.locator("[role=grid] thead th:not(.tick)");
const tick = (page, key) => page.locator("tr.record", {hasText: key}).getByRole("checkbox").check();

/** Runs the work in a tab of that person. */
async function workAs(name, context, node, work) {
  const page = await context.newPage();
  await signIn(page, {...node, walletFile: `${node.folder}/${name}.jwe`});
  await test.step(name, () => work(page, node));
  expect(await page.pageErrors()).toEqual([]);
  await page.close();
}

async function checkImport(page, node, action, text) {
  await page.goto(`${node.url}/#import/${action}`);
  await page
    .locator("input[type=file]")
    .setInputFiles({name: "rows.csv", mimeType: "text/csv", buffer: Buffer.from(text)});
  await click(page, "Check the rows");
  page.on("dialog", (question) => question.accept());
}

async function takeSteps(page, node) {
  const dialog = page.getByRole("dialog");
  await openTable(page, "Licences");
  await (await findCell(page, "L010", "Status")).click();
  await page.keyboard.type("G");
  await expect(page.locator(".bubble")).toContainText("Status changes only by its steps.");

  await click(page, "Add licence");
  await expect(dialog).toContainText("A new record begins with Status “Applied”.");
  await dialog.getByLabel("Licence no.").fill("L000");
  await dialog.getByRole("combobox", {name: "Holder"}).fill("H003");
  await dialog.getByLabel("Trade").selectOption("Taxi");
  await dialog.getByRole("textbox", {name: "Issued"}).fill("2025-03-01");
  await click(dialog, "Save");
  await expectCell(page, "L000", "Status", "Applied");

  const bar = page.locator(".bulk");
  for (const key of ["L000", "L009", "L010"]) await tick(page, key);
  await expect(button(bar, "Suspend")).toBeHidden();
  await click(bar, "Grant");
  await expect(dialog).toContainText("The step does not fit 1 selected record");
  await takePicture(page, "step_of_selection");
  await click(dialog, "Grant");
  for (const key of ["L000", "L010"]) await expectCell(page, key, "Status", "Granted");
  await expectCell(page, "L009", "Status", "Refused");

  await page.goto(`${node.url}/#records/licences/L010`);
  await click(page, "Suspend");
  await click(dialog, "Suspend");
  await expect(dialog.getByLabel("Reason")).toHaveAttribute("aria-invalid", "true");
  await dialog.getByLabel("Reason").fill("Failed inspection");
  await click(dialog, "Suspend");
  await expect(page.locator(".history")).toContainText(/Granted to Suspended.*Failed inspection/);
  await expect(button(page, "Lift the suspension")).toBeVisible();
  await expect(button(page, /^(Grant|Suspend)$/)).toHaveCount(0);
  await expect(page.locator(".history .action").first()).toHaveText("Suspend");
  await takePicture(page, "step_of_record");

  await checkImport(
    page,
    node,
    "create_licence",
    "Licence no.,Holder,Trade,Status,Issued\nL900,H003,Taxi,Granted,2025-03-01\n",
  );
  await expect(page.locator("main")).toContainText(
    "A new record begins with Status “Applied”. The tick “Imports and restores”",
  );
}

async function takePayments(page, node) {
  const dialog = page.getByRole("dialog");
  await openTable(page, "Invoices");
  await expect(button(page, "Add invoice")).toBeHidden();
  await (await findCell(page, "L005", "Amount")).click();
  await page.keyboard.type("1");
  await expect(page.locator(".bubble")).toHaveText(
    `Changing Amount needs the role clerk. ${ADVICE}`,
  );
  await takePicture(page, "cashier_refusal");
  await paste(page, "1\t150.75");
  await expect(dialog).toContainText("Changing Amount needs the role clerk.");
  await click(dialog, "Save 1 row");
  await expectCell(page, "L005", "Balance", "0.00");
  await expect(dialog).toBeHidden();

  await tick(page, "L005");
  await click(page.locator(".bulk"), "Correct");
  await expect(dialog.getByLabel("Column").getByRole("option")).toHaveText(["Paid", "Method"]);
  await click(dialog, "Cancel");

  await openTable(page, "Licences");
  await expect(headings(page)).toHaveText(["Licence no.", "Holder", "Status", "Issued", "Expires"]);
  const before = await node.get("/v1/state/licences/L010");
  await typeInto(page, "L010", "Issued", "2025-01-05");
  await expectCell(page, "L010", "Issued", "5 Jan 2025");
  await click(page, /^Undo./);
  await expectCell(page, "L010", "Issued", "11 Nov 2025");
  await (await findCell(page, "L010", "Status")).click();
  await paste(page, "Granted");
  await expect(dialog).toContainText("Status changes only by its steps. Your roles have none.");

  await checkImport(page, node, "update_licence", "Licence no.,Status\nL010,Granted\n");
  await expect(page.locator("main")).toContainText(
    `Changing Status from “Suspended” to “Granted” needs the role officer. ${ADVICE}`,
  );

  await page.goto(`${node.url}/#records/licences/L010`);
  await click(page, "Correct");
  await expect(dialog.getByLabel(/Trade|Status|Holder/)).toHaveCount(0);
  await dialog.getByRole("textbox", {name: "Issued"}).fill("2025-01-06");
  await expect(dialog).toContainText("Your roles do not open reasons");
  await takePicture(page, "cashier_form");
  await click(dialog, "Save");
  await expect(page.locator(".members")).toContainText("6 Jan 2025");
  await page.getByText("Actions that are not possible now").click();
  await expect(page.locator(".reasons")).toContainText(
    `“Lift the suspension” needs the role officer. ${ADVICE}`,
  );
  await expect(button(page, "Lift the suspension")).toBeHidden();
  await expect(page.locator("main")).not.toContainText(/Market stall|Failed inspection/);
  await takePicture(page, "cashier_record");
  const after = await node.get("/v1/state/licences/L010");
  expect(after).toEqual({...before, issued: after.issued, revision: before.revision + 3});
}

async function lookUpNames(page, office) {
  const search = page.locator("main").getByRole("searchbox");
  await openTable(page, "Holders");
  await expect(headings(page)).toHaveText(["Holder ID"]);
  await giveRole(office, "trainee", TRAINEE);
  await expect(headings(page)).toHaveText(["Holder ID", "Name"]);
  await expectCell(page, "H003", "Name", "Tom O'Neill");
  await expect(page.locator("main .note")).toHaveCount(0);
  await expect(page.locator("nav.side").getByRole("link", {name: "Import"})).toBeHidden();
  await takePicture(page, "trainee");

  await click(page, "Filter");
  await expect(page.getByRole("dialog").getByLabel("Column").getByRole("option")).toHaveText([
    "Holder ID",
    "Name",
  ]);
  await click(page.getByRole("dialog"), "Cancel");
  await search.fill("holder56@example.org");
  await expect(page.getByText("Nothing found")).toBeVisible();
  await expect(
    page.getByText("Records with hidden or missing values that were not searched"),
  ).toBeVisible();
  await search.fill("Omar Okafor");
  await expect(page.locator("tr.record th a")).toHaveText(["H056"]);
  await click(page.locator(".head"), "More");
  const [file] = await Promise.all([page.waitForEvent("download"), click(page, "Export")]);
  const exported = await readFile(await file.path(), "utf8");
  expect(exported).toContain("H056,Omar Okafor");
  expect(exported).not.toMatch(/email|district/i);

  await openTable(page, "Licences");
  await expect(headings(page)).toHaveText(["Licence no.", "Holder", "Status"]);
  await expectCell(page, "L003", "Holder", /Tom O'Neill/);

  await giveRole(office, "clerk", TRAINEE, INSPECTOR);
  await openTable(page, "Holders");
  await page.evaluate(() => (location.hash = "records/holders/H003"));
  await click(page, "Correct");
  await expect(page.getByRole("dialog").getByLabel("Email")).toHaveAccessibleDescription(
    /hidden from you, and an entry replaces it/,
  );
}

async function inspectNorth(page, node) {
  await expect(page.locator(".tables li").first()).toHaveText("Holders 33");
  await openTable(page, "Holders");
  await expect(page.locator(".pages")).toContainText("of 33");
  await expect(page.locator("main .note")).toHaveCount(0);
  await expectCell(page, "H003", "Email", "holder3@example.org");
  await takePicture(page, "inspector");
  await page.goto(`${node.url}/#records/holders/H004`);
  await expect(page.locator(".members .sealed")).toHaveText(["hidden", "hidden", "hidden"]);
  await expect(page.locator(".reasons")).toContainText(/Correct.*not open this record.*Delete/);
  await expect(button(page, "Correct")).toBeHidden();
  await page.goto(`${node.url}/#records/holders/H003`);
  await expect(button(page, "Correct")).toBeVisible();
  await page.goto(`${node.url}/#change-log/holders`);
  await expect(page.locator("table.log")).toContainText("Eva Lind");
  await expect(page.locator("table.log")).not.toContainText("Raj Lind");
  await addOutsideNorth(page);
}

async function addOutsideNorth(page) {
  const dialog = page.getByRole("dialog");
  await openTable(page, "Holders");
  for (const [key, district] of [
    ["H900", "North"],
    ["H901", "Harbour"],
  ]) {
    await click(page, "Add holder");
    await dialog.getByLabel("Holder ID").fill(key);
    await dialog.getByLabel("Name").fill(`Pia ${district}`);
    await dialog.getByLabel("Email").fill(`${key}@example.org`);
    await dialog.getByLabel("District").selectOption(district);
    await click(dialog, "Save");
    await expect(dialog).toBeHidden();
  }
  await expect(page.getByText("H901 is saved, but your roles do not open it.")).toBeVisible();
  await expect(page.getByText("H900 is saved, but")).toBeHidden();
}

test("each person sees and changes what their job needs", async ({
  office,
  context,
  usualRegister: node,
}) => {
  await test.step("an admin makes the register and its rights", async () => {
    await office.locator("nav.side").getByRole("link", {name: "New register"}).click();
    await office.locator("input[type=file]").setInputFiles(`${node.folder}/Licensing.xlsx`);
    // This office types its keys, so the contract does not continue them.
    for (const [table, key] of [
      ["Holders", "Holder ID"],
      ["Licences", "Licence no."],
    ]) {
      await click(office, `Adjust: ${table}`);
      await office.getByLabel(`Type: ${key}`).selectOption("string");
    }
    await expect(office.locator(".table-preview", {hasText: /Holder ID\s*Text/})).toBeVisible();
    await office.getByLabel("will never be private").check();
    await click(office, "Create and import");
    await expect(office.getByText("The register is ready.")).toBeVisible();
    for (const setUp of [setUpCashier, setUpTrainee, setUpInspector, setUpSteps])
      await setUp(office);
    await giveRole(office, "officer", ADMIN);
    await giveRole(office, "cashier", CASHIER);
    await giveRole(office, "inspector", INSPECTOR);
  });

  await test.step("a licence is applied for, granted and suspended", () => takeSteps(office, node));
  await office.goto(`${node.url}/#guide`);
  await workAs(CASHIER, context, node, takePayments);
  await workAs(TRAINEE, context, node, (page) => lookUpNames(page, office));
  await workAs(INSPECTOR, context, node, inspectNorth);

  await test.step("a citizen learns who has read their record", async () => {
    await node.cli("totals", "holders", "--group", "district");
    await office.goto(`${node.url}/#records/holders/H003`);
    await office.getByRole("link", {name: "Who has read this?"}).click();
    const readsOf = (name) => office.locator("table.log tbody tr", {hasText: name});
    await expect(readsOf(INSPECTOR).filter({hasText: "Email"}).first()).toBeVisible();
    await expect(readsOf(TRAINEE).first()).toContainText("Name");
    await expect(readsOf(TRAINEE).filter({hasText: "Email"})).toHaveCount(0);
    await expect(readsOf(CASHIER)).toHaveCount(0);
    await expect(readsOf("Totals or groups").first()).toContainText("may have included any record");
    await takePicture(office, "citizen");
  });
});
