// SPDX-License-Identifier: Apache-2.0
// An office corrects the columns of its register, keeps a period of retention, and retires tables.
import {writeFileSync} from "node:fs";
import {expect} from "@playwright/test";
import {applyChange, chooseInHeading} from "./columns.js";
import {addRetentionView, startErasure} from "./erasure_steps.js";
import {signIn, test} from "./fixtures.js";
import {openTable, showTable, takePicture, typeInto} from "./grid.js";

test.use({nodeScript: "licence_register.py"});

const VISITS = `contract inspections version 1;
collection visits {
    key no: number;
    guest?: private string(1..100);
    create, update, delete by clerk with reason;
    sign checked "Checked" by clerk, locks;
}
collection rooms { key id: string(1..9); create by clerk; }
`;

const click = (within, name) => within.getByRole("button", {name, exact: true}).click();

async function openAs(browser, node, name) {
  const page = await browser.newPage();
  await signIn(page, {...node, walletFile: `${node.folder}/${name}.jwe`});
  return page;
}

async function listUnerased(node, table, query = "") {
  const {records, next} = await node.get(`/v1/unerased/${table}${query}`);
  const rest = next ? await listUnerased(node, table, `?after=${next}`) : [];
  return [...records.map(({key}) => key), ...rest];
}

async function listFates(node, record) {
  const {versions} = await node.get(`/v1/history/${record}`);
  return [...new Set(versions.flatMap(({fates = []}) => fates.map(({fate}) => fate)))];
}

async function confirm(page, action) {
  await page.getByLabel("I know that the erasure cannot be undone").check();
  await click(page.getByRole("dialog"), action);
}

/** The page loses its connection after the first transaction, and is closed. */
async function interrupt(page, start, countLeft) {
  const before = await countLeft();
  let sent = 0;
  await page.route(/\/v1\/(batches|tokens)/, async (route) => {
    const body = route.request().postData();
    const first = body.startsWith("{")
      ? {transactions: JSON.parse(body).transactions.slice(0, 1)}
      : body;
    if (sent++ === 0) await route.fetch({postData: first});
    await route.abort();
  });
  await start();
  await expect.poll(countLeft).toBeLessThan(before);
  await page.close();
}

test("a column's menu requires, sorts, filters and colours", async ({
  office,
  browser,
  usualRegister: node,
}) => {
  const dialog = office.getByRole("dialog");
  await openTable(office, "Holders");

  await test.step("Required is switched both ways", async () => {
    await chooseInHeading(office, "Email", "Required");
    await expect(dialog).toContainText("Records with an empty cell: 20.");
    await expect(dialog).toContainText("gets the check");
    await takePicture(office, "required");
    await applyChange(office, /Email is filled in/);
    await chooseInHeading(office, "Email", "Rename");
    await dialog.getByLabel("Name of the column").fill("Mail");
    await applyChange(office, "Email in Holders is renamed to Mail.");
    await chooseInHeading(office, "Mail", "Filter by this column");
    await dialog.getByLabel("Condition").selectOption("empty");
    await click(dialog, "Apply");
    await expect(office.locator("tr.record").first()).toContainText("H025");
    await typeInto(office, "H025", "Phone", "12");
    await expect(office.getByText("Mail is missing.").first()).toBeVisible();
    await takePicture(office, "required_refusal");
    await typeInto(office, "H025", "Mail", "mei@example.org");
    await expect.poll(async () => (await node.get("/v1/state/holders/H025")).revision).toBe(2);
    await chooseInHeading(office, "Postcode", "Change the type");
    await dialog.getByLabel("New type").selectOption("Choice");
    await expect(dialog).toContainText("Records that cannot be saved as they are: 19.");
    await expect(dialog).toContainText("H050, H075, H100 and 16 more: Mail is missing.");
    await takePicture(office, "conversion_refused");
    await click(dialog.locator("footer"), "Close");
    await click(office, "Options: Mail");
    await expect(office.getByRole("button", {name: "Required", pressed: true})).toBeVisible();
    await takePicture(office, "column_menu");
    await click(office, "Required");
    await applyChange(office, /loses the check/);
    await chooseInHeading(office, "Name", "Required");
    await applyChange(office, "Name in Holders becomes optional.");
    await node.cli("submit", "create_holder", "id=H600");
  });

  await test.step("a colour follows the renamed choice and column", async () => {
    await chooseInHeading(office, "District", "Edit the choices");
    await dialog.getByLabel("Colour: North").selectOption("Green");
    await dialog.getByLabel("Choice: North").fill("Uptown");
    await expect(dialog).toContainText("gets the colour");
    await takePicture(office, "colours");
    await applyChange(office, /renamed to Uptown/, /gets the colour “Green”/);
    await chooseInHeading(office, "District", "Rename");
    await dialog.getByLabel("Name of the column").fill("Area");
    await applyChange(office, "District in Holders is renamed to Area.");
  });

  await test.step("a trainee sees the colour, sorts and filters, and changes nothing", async () => {
    const page = await openAs(browser, node, "Ines Duarte");
    await openTable(page, "Holders");
    await expect(page.locator("[data-colour=green]").first()).toHaveText("Uptown");
    await click(page, "Options: Area");
    await expect(page.locator(":popover-open button")).toHaveText([
      /ascending/,
      /descending/,
      /Filter/,
      /Hide/,
    ]);
    await takePicture(page, "column_menu_trainee");
    await click(page, "Filter by this column");
    await page.getByRole("dialog").getByLabel("Uptown").check();
    await click(page, "Apply");
    await chooseInHeading(page, "Holder ID", "Sort descending");
    await expect(page.locator("tr.record").first()).toContainText("H498");
    await page.close();
  });
});

test("the records of a view are erased with all that refers to them", async ({
  office,
  browser,
  usualRegister: node,
}) => {
  const dialog = office.getByRole("dialog");
  await addRetentionView(office, "Holders", "Ended");

  await test.step("a trainee learns which role she lacks", async () => {
    const page = await openAs(browser, node, "Ines Duarte");
    await openTable(page, "Holders");
    await startErasure(page, "H002");
    await expect(page.getByRole("dialog")).toContainText(/F002.*Erasing needs the role officer/);
    await expect(page.getByRole("button", {name: "Erase the data"})).toBeHidden();
    await takePicture(page, "erase_trainee");
    await page.close();
  });

  await startErasure(office);
  await expect(dialog.locator(".counts li")).toHaveText([
    "Holders: 50 records",
    "Licences: 6 records",
    "Fees: 7 records",
  ]);
  await takePicture(office, "erase_ticked");

  await test.step("a second run takes what the first one has left", async () => {
    await dialog.getByLabel(/holder.*H010/).uncheck();
    await dialog.getByLabel("F061").uncheck();
    await click(dialog, "Erase the data");
    await expect(office.locator("tr.record")).toHaveText([/H010/]);
    await startErasure(office);
    await expect(dialog.locator(".counts li")).toHaveText(["Holders: 1 record", "Fees: 1 record"]);
    await click(dialog, "Erase the data");
    await expect(office.locator("tr.record")).toHaveCount(0);
    await takePicture(office, "erase_done");
  });
  for (const record of ["holders/H010", "holders/H500", "licences/L060", "fees/F010", "fees/F061"])
    expect(await listFates(node, record)).toEqual(["erased"]);
  expect(await listUnerased(node, "holders")).toHaveLength(451);
  expect(await listUnerased(node, "fees")).toHaveLength(54);

  await test.step("an interrupted erasure is finished", async () => {
    const page = await browser.newPage();
    await signIn(page, node);
    await openTable(page, "Licences");
    await startErasure(page);
    await interrupt(
      page,
      () => click(page, "Erase the data"),
      async () => (await listUnerased(node, "fees")).length,
    );
    expect(await listUnerased(node, "licences")).not.toEqual([]);
    await openTable(office, "Licences");
    await startErasure(office);
    await click(dialog, "Erase the data");
    await expect.poll(() => listUnerased(node, "licences")).toEqual([]);
    expect(await listUnerased(node, "fees")).toEqual([]);
  });
});

test("a table and then the register are retired", async ({
  office,
  browser,
  usualRegister: node,
}) => {
  const dialog = office.getByRole("dialog");
  writeFileSync(`${node.folder}/receipt.txt`, "Paid by Quentin");
  await node.cli("submit", "update_fee", "id=F007", "receipt=@receipt.txt");
  await office.goto(`${node.url}/#design/licensing`);

  await test.step("a table to which another one refers is refused", async () => {
    await showTable(office, "Licences");
    await click(office, "Retire the table: Licences");
    await expect(dialog).toContainText("Fees refers to this table.");
    await expect(dialog.getByRole("button", {name: "Erase and retire"})).toBeHidden();
    await takePicture(office, "retire_refused");
    await office.keyboard.press("Escape");
  });

  await test.step("the only admin retires a table at once", async () => {
    await showTable(office, "Fees");
    await click(office, "Retire the table: Fees");
    await expect(dialog).toContainText("Fees: 61 records");
    await expect(dialog).toContainText("What is not private in Fees: Fee no. and Licence");
    await takePicture(office, "retire_table");
    await confirm(office, "Erase and retire");
    await expect(dialog).toContainText("The retirement is complete.");
    await expect(dialog).toContainText("Only retired tables needed these roles: reads_fees.");
    await click(dialog, "Take the roles away");
    await expect(dialog).toContainText("Ivo Petrov");
    await takePicture(office, "retire_roles");
    await click(dialog, "Take the roles away");
    await expect
      .poll(async () => JSON.stringify(await node.get("/v1/state/wallets")))
      .not.toContain("reads_fees");
    await expect(office.locator("nav.side")).not.toContainText("Fees");
    for (const key of ["F007", "F010", "F061"])
      expect(await listFates(node, `fees/${key}`)).toEqual(["erased"]);
  });

  await test.step("a lock stops both kinds of erasure, and the table can be opened again", async () => {
    writeFileSync(`${node.folder}/inspections.jot`, VISITS);
    await node.cli("contract", "register", "inspections.jot");
    await node.cli("submit", "create_visit", "guest=Quentin");
    await node.cli("submit", "sign_visit_checked", "no=1", "revision=1");
    await openTable(office, "Visits");
    await startErasure(office);
    await expect(dialog).toContainText(/Visits 1.*lock/);
    await office.goto(`${node.url}/#design/inspections`);
    await click(office, "Retire the register");
    await dialog.getByLabel("Ground").selectOption("It was entered by mistake");
    await confirm(office, "Erase and retire");
    await expect(dialog).toContainText(/Visits 1.*lock/);
    await takePicture(office, "retire_locked");
    await node.cli("submit", "unsign_visit_checked", "no=1", "revision=2", "reason=A mistake");
    await click(dialog, "Open it again instead");
    await expect(dialog).toBeHidden();
    await node.cli("submit", "create_visit", "guest=Zoë");
    await click(office, "Retire the register");
    await dialog.getByLabel("Ground").selectOption("It was entered by mistake");
    await confirm(office, "Erase and retire");
    await expect(dialog).toContainText("The retirement is complete.");
  });

  await node.cli("roles", "Ivo Petrov", "--give", "admin");
  const ivo = await openAs(browser, node, "Ivo Petrov");
  async function propose() {
    await confirm(ivo, "Propose the change");
    await expect(ivo.getByRole("dialog")).toContainText("after the approval");
    await takePicture(ivo, "retire_waits");
    await ivo.keyboard.press("Escape");
    const {changes} = await node.get("/v1/attention");
    await node.cli("approve", changes[0].id);
  }
  async function approveAsIvo() {
    await expect(office.getByRole("link", {name: "Show the proposal"})).toBeVisible();
    const {changes} = await node.get("/v1/attention");
    await ivo.goto(`${node.url}/#approvals/${changes[0].id}`);
    await ivo.getByRole("button", {name: /^Approve/}).click();
  }
  async function resume(page) {
    await page.goto(`${node.url}/#records/holders`);
    await click(page, "Continue the retirement");
  }
  const countLeft = async () => (await listUnerased(node, "holders")).length;

  await test.step("two admins close the register before anything is erased", async () => {
    await ivo.goto(`${node.url}/#design/licensing`);
    await click(ivo, "Retire the register");
    await expect(ivo.getByRole("dialog")).toContainText("Erasing needs the role officer.");
    await propose();
    expect(await countLeft()).toBe(501);
  });

  await test.step("an officer who may read only a part is interrupted", async () => {
    await node.cli("roles", "Ines Duarte", "--give", "officer");
    const page = await openAs(browser, node, "Ines Duarte");
    await resume(page);
    await expect(page.getByRole("dialog")).toContainText("Holders: 501 records");
    await takePicture(page, "retire_continue");
    await interrupt(page, () => confirm(page, "Erase the data"), countLeft);
    expect(await countLeft()).toBeGreaterThan(0);
    expect(await listUnerased(node, "licences")).toHaveLength(60);
  });

  await test.step("an admin finishes it in another browser", async () => {
    await resume(office);
    await confirm(office, "Erase and retire");
    await expect(dialog).toContainText("after the approval");
    await approveAsIvo();
    await expect(dialog).toContainText("The retirement is complete.");
    await expect(dialog).toContainText("roles: clerk, officer, reads_holders");
    await takePicture(office, "retire_done");
    await ivo.goto(`${node.url}/#rights`);
    await expect(ivo.locator("main")).toContainText("roles: reads_holders");
    await expect(office.locator("nav.side")).not.toContainText("Holders");
    for (const record of ["holders/H001", "holders/H010", "holders/H501", "licences/L001"])
      expect(await listFates(node, record)).toEqual(["erased"]);
  });

  await test.step("a workbook with the same names becomes a new register", async () => {
    await office.goto(`${node.url}/#design`);
    await office.locator("main input[type=file]").setInputFiles(`${node.folder}/Licensing.xlsx`);
    await office.getByLabel("will never be private").check();
    await office.getByRole("button", {name: /^Propose/}).click();
    await approveAsIvo();
    await expect(office.getByText("The register is ready.")).toBeVisible();
    await openTable(office, "Holders");
    await expect(office.getByRole("button", {name: "Add holder", exact: true})).toBeVisible();
    await takePicture(office, "retire_created_again");
    expect((await node.get("/v1/records/holders_2")).total).toBe(100);
    expect((await node.get("/v1/contracts/licensing_2")).source).toContain("ref holders_2");
  });
  await ivo.close();
});
