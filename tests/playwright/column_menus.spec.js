// SPDX-License-Identifier: Apache-2.0
// An admin changes the columns of the usual register in their headings, and stays on the table.
import {writeFileSync} from "node:fs";
import {expect} from "@playwright/test";
import {applyChange, chooseInHeading, chooseType} from "./columns.js";
import {test} from "./fixtures.js";
import {findCell} from "./grid.js";

test.use({hasTouch: true});

test("an admin changes columns in their headings", async ({office, usualRegister: node}) => {
  const {keyboard} = office;
  const dialog = office.getByRole("dialog");
  const heading = (name) => office.getByRole("columnheader", {name, exact: true});
  const owed = (key) => findCell(office, key, "Owed");
  await office.goto(`${node.url}/#records/members`);

  await test.step("the keyboard renames a column", async () => {
    await (await findCell(office, "M001", "Street")).click();
    await keyboard.press("ArrowUp");
    await keyboard.press("Alt+ArrowDown");
    await expect(office.getByRole("button", {name: "Rename"})).toBeFocused();
    await keyboard.press("Enter");
    await dialog.getByLabel("Name of the column").fill("Address");
    await applyChange(office, "Street in Members is renamed to Address.");
    await expect(heading("Address")).toBeFocused();
    await expect(await findCell(office, "M001", "Address")).toHaveText("1 Harbour Road");
  });

  await test.step("a finger hides a column", async () => {
    await heading("Phone").getByRole("button", {name: "Options"}).tap();
    await office.getByRole("button", {name: "Hide the column"}).tap();
    await expect(heading("Phone")).toBeHidden();
  });

  await test.step("choices are renamed, retired and added", async () => {
    await chooseInHeading(office, "Section", "Edit the choices");
    await dialog.getByLabel("Choice: Chess").fill("Board games");
    await dialog.getByLabel("Offered: Tennis").uncheck();
    await dialog.getByLabel("New choices").fill("Sailing\n");
    await applyChange(
      office,
      "Section in Members gets the choice Sailing.",
      "Section in Members no longer offers the choice Tennis. Records that have it keep it.",
      "The choice Chess of Section in Members is renamed to Board games.",
    );
    await expect(await findCell(office, "M001", "Section")).toHaveText("Board games");
  });

  await test.step("a text can grow at once, and shrink after a check", async () => {
    await chooseInHeading(office, "City", "Change the length");
    await dialog.getByLabel("Most characters").fill("500");
    await expect(dialog).toContainText("City in Members takes up to 500 characters instead of");
    await dialog.getByLabel("Most characters").fill("4");
    await dialog.getByRole("button", {name: "Continue"}).click();
    await expect(dialog.getByLabel("New value: Porto")).toHaveAttribute("aria-invalid", "true");
    await keyboard.press("Escape");
    await chooseInHeading(office, "City", "Change the type");
    await expect(dialog.locator("option:checked")).toHaveText("Text (as now)");
    await keyboard.press("Escape");
  });

  await test.step("a decimal number is offered more decimals", async () => {
    await chooseInHeading(office, "Fee", "Change the type");
    await expect(dialog.locator("option")).toHaveText([
      "Decimal number (as now)",
      "Decimal number with more decimals",
      "Decimal number, but not private",
    ]);
    await keyboard.press("Escape");
  });

  await test.step("an e-mail column gets only the changes that the node accepts", async () => {
    await office.getByRole("button", {name: "Add a column"}).click();
    await dialog.getByLabel("Name of the column").fill("Contact");
    await dialog.getByLabel("Type").selectOption("E-mail address");
    await applyChange(office, /^Contact in Members /, "Contact has the type “E-mail address”.");
    await chooseInHeading(office, "Contact", "Change the type");
    await expect(dialog.locator("option")).toHaveText([
      "E-mail address (as now)",
      /^E-mail address.* not private/,
    ]);
    await keyboard.press("Escape");
  });

  await test.step("a formula follows the linked records", async () => {
    await office.getByRole("button", {name: "Add a column"}).click();
    await dialog.getByLabel("Name of the column").fill("Owed");
    await dialog.getByLabel("Type").selectOption("Formula");
    await dialog.getByRole("textbox", {name: "Formula"}).fill("Fee / Children - ");
    await dialog.getByText("Payments", {exact: true}).click();
    await dialog.getByRole("button", {name: "Sum of Amount"}).click();
    await dialog.getByLabel("Decimals").selectOption("2");
    await applyChange(office, /^Owed in Members .*Fee \/ Children - SUM\(Payments.Amount/);
    await expect(await owed("M005")).toHaveText("31.25");
    await expect(await owed("M004")).toHaveText("division by zero");
    const column = await heading("Owed").getAttribute("data-column");
    const total = office.locator(`tfoot [data-column="${column}"]`);
    await total.getByText("Total", {exact: true}).click(); // A quotient gets no sum by itself.
    await total.getByRole("button", {name: "Sum", exact: true}).click();
    await expect(total).toContainText("incomplete");
    const before = await total.textContent();
    await node.cli(
      "submit",
      "create_payment",
      "member=M005",
      "paid=2025-03-17T08:00:00Z",
      "amount=30",
    );
    await expect(await owed("M005")).toHaveText("1.25");
    await expect(total).not.toHaveText(before);
  });

  await test.step("a result can be copied, but not changed", async () => {
    await (await owed("M005")).click();
    await keyboard.press("7");
    await expect(office.locator(".bubble")).toContainText("This is computed as Fee / Children");
    await keyboard.press("Control+c");
    await expect.poll(() => office.evaluate(() => navigator.clipboard.readText())).toMatch(/^1.25/);
    await keyboard.press("Shift+ArrowDown");
    for (const key of ["Control+d", "Control+v"]) {
      await keyboard.press(key);
      await expect(dialog.getByRole("alert")).toBeVisible();
      await keyboard.press("Escape");
    }
    expect((await node.get("/v1/state/members/M006")).revision).toBe(1);
  });

  await test.step("the formula comes back as it was written", async () => {
    await chooseInHeading(office, "Owed", "Edit the formula");
    const formula = dialog.getByRole("textbox", {name: "Formula"});
    await expect(formula).toHaveValue("Fee / Children - SUM(Payments.Amount)");
    await formula.fill("Fea * 2");
    await expect(dialog.getByRole("alert")).toContainText("Fea");
    await formula.fill('Section = "Bored games"');
    await expect(dialog.getByRole("alert")).toContainText(/"Bored games" is not .*"Board games"/);
    await dialog.getByRole("button", {name: "Cancel"}).click();
  });

  await test.step("the record shows the result, and a statement leaves it out", async () => {
    await office.locator(".head").getByRole("button", {name: "More"}).click();
    await office.getByRole("button", {name: /statement/i}).click();
    await expect(dialog).toContainText("not what is calculated from them: Owed.");
    await office.goto(`${node.url}/#records/members/M005`);
    await expect(office.locator(".facts.members")).toContainText("Owed1.25");
  });

  await test.step("a view for everyone can limit a private number, but not name a private text", async () => {
    async function shareLimit(column) {
      await office.goto(`${node.url}/#records/members?sort=key`);
      await office.getByRole("button", {name: "Filter", exact: true}).click();
      await dialog.getByLabel("Column").selectOption(column);
      await dialog.getByLabel(/^From/).fill("30");
      await dialog.getByRole("button", {name: "Apply"}).click();
      await office.getByRole("button", {name: "Save as view"}).click();
      await dialog.getByLabel("Name").fill(`High ${column}`);
      await dialog.getByLabel("Everyone").check();
      await dialog.getByRole("button", {name: "Save", exact: true}).click();
      await dialog.getByRole("button", {name: "Apply the change"}).click();
      await office
        .locator("nav")
        .getByRole("link", {name: `High ${column}`})
        .click();
      await expect(office.locator("h1")).toHaveText(`High ${column}`);
      await expect(office.locator("tr.record").first()).toBeVisible();
    }
    await shareLimit("Owed");
    await expect(office.getByRole("link", {name: "M005"})).toBeHidden();
    await shareLimit("Fee");
    await office.goto(`${node.url}/#records/members?sort=key`);
    await office.getByRole("button", {name: "Filter", exact: true}).click();
    await dialog.getByLabel("Column").selectOption("Name");
    await dialog.getByRole("checkbox").first().check();
    await dialog.getByRole("button", {name: "Apply"}).click();
    await office.getByRole("button", {name: "Save as view"}).click();
    await expect(dialog.getByLabel("Name")).toBeVisible();
    await expect(dialog.getByLabel("Everyone")).toBeHidden();
  });
});

test.describe(() => {
  test.use({nodeScript: "licensing_office.py"});

  test("filters and changes of type follow what a column holds", async ({
    office,
    usualRegister: node,
  }) => {
    const dialog = office.getByRole("dialog");
    writeFileSync(
      `${node.folder}/store.jot`,
      `contract store version 1;
    collection rooms title "{name}" { key id: string(1..9); name: string(1..60); create by admin; }
    collection items keep history {
        key id: string(1..9); room: ref rooms; notes?: private text(1..200); price?: private int;
        create, update, erase by admin;
    }`,
    );
    await node.cli("contract", "register", "store.jot");
    await node.cli("roles", "Anna Lindqvist", "--give", "reads_items");
    await node.cli("submit", "create_room", "id=R1", "name=Workshop");
    await node.cli("submit", "create_item", "id=I1", "room=R1", "notes=Oil it\nweekly", "price=5");
    await office.goto(`${node.url}/#records/items`);

    await test.step("a filter takes a typed name, and does not mislabel a private column", async () => {
      await chooseInHeading(office, "Price", "Filter by this column");
      await expect(dialog.getByLabel("From")).toBeVisible();
      await expect(dialog).not.toContainText("not private");
      await dialog.getByLabel("Column").selectOption("Room");
      await dialog.getByRole("combobox", {name: "Record"}).fill("Workshop");
      await office.keyboard.press("Tab");
      await dialog.getByRole("button", {name: "Apply"}).click();
      await expect(office).toHaveURL(/refers\.room=R1/);
    });

    await test.step("a line break does not fit a type with one line", async () => {
      await chooseType(office, "Notes", "Number of the office");
      await expect(dialog.getByLabel(/^New value: Oil it/)).toHaveAttribute("aria-invalid", "true");
    });
  });
});
